//! A seeded random number generator, and random runs built with it, for fuzz tests.

use faultline_run::{MAX_TIME_NS, Pane, Panes, Run, TimedCommand};

/// SplitMix64 (Steele, Lea, Flood 2014): small, and the same on every platform.
pub struct Random(u64);

impl Random {
    pub fn new(seed: u64) -> Self {
        Random(seed)
    }

    pub fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// From 0 up to, not including, `bound`.
    pub fn below(&mut self, bound: usize) -> usize {
        (self.next() % bound as u64) as usize
    }

    pub fn pick<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        &from[self.below(from.len())]
    }

    /// Up to `max_length` characters out of `alphabet`.
    pub fn text(&mut self, alphabet: &[char], max_length: usize) -> String {
        (0..self.below(max_length + 1))
            .map(|_| *self.pick(alphabet))
            .collect()
    }
}

fn letters(text: &str) -> Vec<char> {
    text.chars().collect()
}

fn any_params(random: &mut Random) -> Vec<(String, String)> {
    let name = letters("abcxyz019-_");
    let line = letters(LINE);
    // Numbered, so that no name comes twice.
    (0..random.below(6))
        .map(|index| {
            (
                format!("{}{index}", random.text(&name, 20)),
                random.text(&line, 30),
            )
        })
        .collect()
}

/// Characters for one-line texts: letters of many kinds, and everything that is special in JSON.
const LINE: &str = "abc XYZ 019 .,:|<>{}[]\"'\\/é日😀\u{a0}\u{2028}";

/// Any run that is within the limits of links.
#[allow(dead_code, reason = "not every test is of links")]
pub fn any_run(random: &mut Random) -> Run {
    let name = letters("abcdefghijklmnopqrstuvwxyz019-_");
    let line = letters(LINE);
    let program = letters("def pick(n):\n\treturn n % 3 # é \"\\");
    let panes: Vec<Pane> = (0..random.below(4))
        .map(|index| Pane {
            id: format!("p{index}"),
            title: random.text(&line, 20),
            term: random.text(&line, 10),
            set: any_params(random),
        })
        .collect();
    let mut times: Vec<u64> = (0..random.below(20))
        .map(|_| random.next() % (MAX_TIME_NS + 1))
        .collect();
    times.sort_unstable();
    let count = panes.len().max(1);
    let commands = times.into_iter().map(|at| TimedCommand {
        at,
        text: random.text(&line, 40),
        // A run with only one pane names no pane.
        panes: match random.below(2) {
            0 if count > 1 => Panes::Only(random.below(count)),
            _ => Panes::All,
        },
    });
    let commands = commands.collect();
    Run {
        system: format!("a{}", random.text(&name, 40)),
        lesson: random.text(&name, 40),
        seed: random.next() >> random.below(64),
        params: any_params(random),
        panes,
        code: random.text(&program, 400),
        commands,
        at: random.next() % (MAX_TIME_NS + 1),
        steps: match random.below(4) {
            0 => random.next() % 1_000_001,
            _ => 0,
        },
        step: random.text(&name, 20),
    }
}
