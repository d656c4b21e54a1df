//! Fuzzes link decoding. Each of thousands of inputs must give a run or a clear error, without a
//! panic and within the memory limit.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_run::{MAX_RUN_BYTES, Run, TimedCommand};
use faultline_script::memory;
use faultline_session::sharing::{Address, Story};
use faultline_testing::seeds;
use miniz_oxide::deflate::compress_to_vec_zlib;

use crate::fuzz::{Random, any_run};

/// The memory that one decoding may take: the unpacked text, its growth, and the resulting run.
const MAX_DECODE_BYTES: usize = 16 * MAX_RUN_BYTES;

#[test]
fn any_text_is_a_run_or_a_clear_error() {
    let valid = valid_codes();
    let mut tried = 0;
    let mut decoded = 0;
    let mut peak_bytes = 0;
    for seed in seeds(2_000, 120_000) {
        let input = input(seed, &mut Random::new(seed), &valid);
        let before = memory::taken();
        memory::reset_peak();
        let outcome = Run::from_link(&input);
        let used_bytes = usize::try_from(memory::peak() - before).unwrap_or(0);
        assert!(used_bytes <= MAX_DECODE_BYTES, "took {used_bytes} bytes");
        match outcome {
            Ok(run) => {
                decoded += 1;
                // An accepted run is within the limits, so it can be shared again.
                let again = run.to_link().expect("a run from a link fits in a link");
                assert_eq!(Run::from_link(&again), Ok(run));
            }
            Err(error) => {
                let line = error.to_string();
                assert!(!line.is_empty() && line.chars().count() < 400, "{line:?}");
                assert!(!line.contains(char::is_control), "{line:?}");
            }
        }
        if let Ok(address) = Address::parse(&input) {
            assert_eq!(Address::parse(&address.to_string()), Ok(address));
        }
        tried += 1;
        peak_bytes = used_bytes.max(peak_bytes);
    }
    println!("{tried} inputs, {decoded} of them runs, at most {peak_bytes} bytes taken");
    if tried > 1 {
        // The inputs must cover both extremes: accepted runs, and decompression bombs that reach
        // the limit.
        assert!(decoded > tried / 100, "only {decoded} inputs were runs");
        assert!(peak_bytes > MAX_RUN_BYTES, "no input unpacked to the limit");
    }
}

/// Zeros decode to the smallest entries of any list, so they need the most memory per byte.
#[test]
fn a_huge_list_anywhere_in_any_layout_stays_within_the_memory_bound() {
    // The 1 bytes in these prefixes lead the decoder into nested lists: a story's step, a pane, a
    // comparison.
    for prefix in [
        &[][..],
        &[0, 1],
        &[0, 0, 0, 0, 1],
        &[0, 0, 0, 0, 0, 0, 0, 1],
    ] {
        for zeros in 0..14 {
            let length = postcard::to_vec(&130_000_u32).unwrap();
            let mut bytes = [prefix, &vec![0; zeros], &length].concat();
            bytes.resize(MAX_RUN_BYTES, 0);
            let code = pack(&bytes);
            for version in ["1", "2", "3"] {
                let code = code.replacen('1', version, 1);
                let before = memory::taken();
                memory::reset_peak();
                assert!(Run::from_link(&code).is_err() && Story::from_link(&code).is_err());
                let used_bytes = usize::try_from(memory::peak() - before).unwrap();
                assert!(
                    used_bytes <= MAX_DECODE_BYTES,
                    "{prefix:?} {zeros}: {used_bytes}"
                );
            }
        }
    }
}

fn valid_codes() -> Vec<String> {
    let random = &mut Random::new(0);
    let runs = (0..20).map(|_| any_run(random));
    let old = include_str!("../../../../../tests/compat/4f50318/links.txt")
        .lines()
        .skip(1);
    runs.map(|run| run.to_link().expect("within the limits"))
        .chain(old.filter_map(|line| Some(line.split_once(' ')?.0.to_owned())))
        .collect()
}

/// Encodes these bytes as a link's code.
fn pack(bytes: &[u8]) -> String {
    let packed = URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(bytes, 1));
    format!("1.{packed}")
}

fn input(seed: u64, random: &mut Random, valid: &[String]) -> String {
    match seed % 8 {
        // Decompression bombs are slow, so only one input in two thousand is one.
        0 if seed.is_multiple_of(2_000) => bomb(random),
        0 | 1 => {
            let bytes: Vec<u8> = (0..random.below(200))
                .map(|_| random.next() as u8)
                .collect();
            String::from_utf8_lossy(&bytes).into_owned()
        }
        2 => {
            let alphabet: Vec<char> = ('a'..='z')
                .chain('A'..='Z')
                .chain("019-_".chars())
                .collect();
            format!("1.{}", random.text(&alphabet, 200))
        }
        3 => {
            let alphabet: Vec<char> = "1.#/?&=runembed-<>%é\u{0}\u{2028}😀 ".chars().collect();
            random.text(&alphabet, 60)
        }
        // A valid link with some characters changed, cut, doubled or moved.
        4 => mutate_text(random, valid),
        // A damaged run with a valid zlib checksum, so that it reaches the deserialiser.
        5 => {
            let code = random.pick::<String>(valid);
            let mut bytes = unpack(code);
            mutate(random, &mut bytes);
            pack(&bytes).replacen('1', &code[..1], 1)
        }
        // A link whose zlib stream is corrupted.
        6 => {
            let code: &String = random.pick(valid);
            let mut bytes = URL_SAFE_NO_PAD.decode(&code[2..]).expect("our own code");
            mutate(random, &mut bytes);
            format!("{}{}", &code[..2], URL_SAFE_NO_PAD.encode(bytes))
        }
        _ => pack(&possibly_invalid_run(random)),
    }
}

fn unpack(code: &str) -> Vec<u8> {
    let packed = URL_SAFE_NO_PAD.decode(&code[2..]).expect("our own code");
    miniz_oxide::inflate::decompress_to_vec_zlib(&packed).expect("our own code")
}

fn bomb(random: &mut Random) -> String {
    let run = |change: fn(&mut Run)| {
        let mut run = Run::of_system("sharding", 1);
        change(&mut run);
        postcard::to_vec(&run).expect("plain data")
    };
    pack(&match random.below(4) {
        0 => vec![b' '; 20 * 1024 * 1024],
        1 => vec![0xff; MAX_RUN_BYTES],
        // The most values per byte.
        2 => run(|run| run.commands = vec![TimedCommand::default(); MAX_RUN_BYTES / 3 - 20]),
        _ => run(|run| run.code = "a".repeat(MAX_RUN_BYTES - 60)),
    })
}

fn mutate(random: &mut Random, bytes: &mut Vec<u8>) {
    for _ in 0..=random.below(3) {
        if bytes.is_empty() {
            return;
        }
        let at = random.below(bytes.len());
        match random.below(5) {
            0 => bytes[at] = random.next() as u8,
            1 => bytes[at] ^= 1 << random.below(8),
            2 => bytes.truncate(at),
            3 => bytes.insert(at, *random.pick(&[0, 1, 2, 64, 127, 128, 129, 255])),
            _ => {
                let copied = bytes[at..(at + random.below(20)).min(bytes.len())].to_vec();
                bytes.splice(at..at, copied);
            }
        }
    }
}

fn mutate_text(random: &mut Random, valid: &[String]) -> String {
    let mut bytes = random.pick::<String>(valid).clone().into_bytes();
    if random.below(4) > 0 {
        mutate(random, &mut bytes);
    }
    let code = String::from_utf8_lossy(&bytes).into_owned();
    match random.below(4) {
        0 => format!("https://example.org/#/05-sharding?run={code}"),
        1 => format!("#/x?embed&run={code}&"),
        2 => format!(" <{code}> "),
        _ => code,
    }
}

/// An encoded run, some of whose fields may be invalid.
fn possibly_invalid_run(random: &mut Random) -> Vec<u8> {
    let mut run = any_run(random);
    let texts = ["", "\0", "<b>", "a b", "x"].map(str::to_owned);
    for text in [
        &mut run.system,
        &mut run.lesson,
        &mut run.step,
        &mut run.code,
    ] {
        if random.below(6) == 0 {
            text.clone_from(random.pick(&texts));
        }
    }
    for number in [&mut run.at, &mut run.steps] {
        if random.below(6) == 0 {
            *number = *random.pick(&[0, 1, 1_000_001, u64::MAX]);
        }
    }
    if random.below(6) == 0 {
        run.commands.reverse();
    }
    if random.below(6) == 0 {
        run.panes.truncate(1);
    }
    postcard::to_vec(&run).expect("plain data")
}
