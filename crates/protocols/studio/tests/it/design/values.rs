use faultline_runtime::text::grouped;
use faultline_runtime::{ParamSpec, Value};
use faultline_sim::Span;
use faultline_studio::design::Design;
use faultline_studio::design::value::{BareTime, read, time_text};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use crate::design::{SMALL, small};

const TIMEOUT: &str = "Shop.A.timeout";
const RATE: &str = "Users.rate";

fn spec(name: &str) -> &'static ParamSpec {
    let mut all = small().parameters().into_iter();
    all.find(|parameter| parameter.name == name).unwrap().spec
}

/// Parses a setting's text, and checks that a file and a parameter give the same result.
fn parse_setting(name: &str, text: &str) -> Result<String, String> {
    let (owner, key) = name.rsplit_once('.').unwrap();
    let line = match owner {
        "Shop.A" => "to = \"A\"".to_owned(),
        part => format!("name = \"{part}\""),
    };
    let file = SMALL.replace(&line, &format!("{line}\n{key} = \"{text}\""));
    let [from_file, from_parameter] = [
        Design::parse(&file),
        small().with_parameters(&[(name, text)]),
    ]
    .map(|design| design.map_err(|why| why.message));
    assert_eq!(from_file, from_parameter, "{text}");
    let mut all = from_parameter?.parameters().into_iter();
    Ok(all
        .find(|parameter| parameter.name == name)
        .unwrap()
        .value
        .to_string())
}

#[test]
fn a_value_is_understood_however_it_is_spelt() {
    for (name, value, spellings) in [
        (
            TIMEOUT,
            "250ms",
            "250 milliseconds|250 MS|0,25s|0,250 Sec.|,25 s|250,000 µs|+250msec",
        ),
        (
            TIMEOUT,
            "1m",
            "1 min|1 Minute|60 secs|60,000 ms|60\u{202f}000\u{a0}ms",
        ),
        (TIMEOUT, "1.5s", "1,5 seconds|1.500s|1.500,0 ms|1,500.0 ms"),
        ("Users.surge_at", "6m", "0.1 hours"),
        (
            RATE,
            "10000",
            "10,000|10 000|10'000|10_000|10K|1e4|10000.00|10.000,0",
        ),
        (
            RATE,
            "1500",
            "1,500 req/s|1500/s|1.5k RPS|1500 requests per second",
        ),
        ("Users.keys", "100000", "1,00,000|100,000 keys|MAX"),
        ("Shop.A.loss", "0.5", "0,5|0.5 %|.5 per cent|0,500%|5e-1%"),
        ("Users.surge", "2.5", "2,5x|2.5 times|2.5×"),
        ("A.replication", "sync", "SYNC|One replica has it too"),
        ("A.failover", "off", "Off|FALSE|No"),
    ] {
        for text in spellings.split('|') {
            assert_eq!(parse_setting(name, text).as_deref(), Ok(value), "{text}");
        }
    }
}

#[test]
fn a_refusal_names_its_cause() {
    for (name, text, cause) in [
        (
            TIMEOUT,
            "1,500 ms",
            "comma could mark thousands or decimals",
        ),
        ("Shop.A.latency", "1,500 ms", "as 1500 or 1.5"),
        (RATE, "10.000", "as 10000 or 10"),
        (RATE, "1 0", "not grouped in threes"),
        (RATE, "1,5", "a whole number"),
        (RATE, "60,000", "from 1 to 50,000 req/s"),
        (RATE, "600/min", "not measured in '/min'"),
        (RATE, "10%", "not measured in '%'"),
        (RATE, " ", "needs a value"),
        (TIMEOUT, "2 moons", "unit 'moons' is unknown"),
        (TIMEOUT, "2 min", "from 1 ms to 60 s"),
        (TIMEOUT, "-1s", "from 1 ms to 60 s"),
        (TIMEOUT, "0.3333333333 s", "finer than a nanosecond"),
    ] {
        let message = parse_setting(name, text).unwrap_err();
        assert!(message.contains(cause), "{message}");
    }
}

proptest! {
    #![proptest_config(Config {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..Config::default()
    })]

    #[test]
    fn what_the_page_shows_can_be_typed(rate in 1..=50_000_u32, nanos in 0..10_000_000_000_u64) {
        let typed = read(spec(RATE), &grouped(rate.into()), BareTime::Refused);
        prop_assert_eq!(typed, Ok(Value::Int(rate.into())));
        let span = Span::from_nanos(nanos);
        let (value, shown) = (Value::Span(span), time_text(span));
        for text in [shown.as_str(), shown.trim_end_matches(['m', 's'])] {
            let typed = read(spec("Shop.A.backoff"), text, BareTime::shown_for(value));
            prop_assert_eq!(typed, Ok(value));
        }
    }

    #[test]
    fn any_text_is_in_range_or_refused_and_none_changes_its_meaning(
        text in "[0-9.]{1,5}(|s|ms|m)|[0-9.,’ e+-]{0,8}(|s|ms|k|%)|.{0,12}",
    ) {
        for parameter in small().parameters() {
            let kind = parameter.spec.kind;
            let (typed, strict) = (read(parameter.spec, &text, BareTime::Seconds), kind.read(&text));
            match typed {
                Ok(value) => prop_assert_eq!(strict.or(kind.read(&value.to_string())), Some(value)),
                Err(why) => prop_assert!(strict.is_none(), "{}", why.about(&parameter.name)),
            }
        }
    }
}
