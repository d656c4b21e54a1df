use faultline_studio::design::limits::{FILE_BYTES_MAX, PARTS_MAX};
use faultline_studio::design::{Design, Kind};

use crate::design::{SMALL, small};

#[track_caller]
fn assert_refused(text: &str, line: usize, expected: &str) {
    let error = Design::parse(text).unwrap_err();
    assert!(
        error.line == Some(line) && error.message.contains(expected),
        "{error}"
    );
}

fn part(name: &str, kind: &str) -> String {
    format!("[[part]]\nname = {name:?}\nkind = {kind:?}\n")
}

fn link(from: &str, to: &str) -> String {
    format!("[[connection]]\nfrom = {from:?}\nto = {to:?}\n")
}

#[test]
fn a_bad_setting_names_its_part_and_line() {
    for (line, expected) in [
        (
            "replicas = 9",
            "Database A: replicas cannot be '9'. Use a whole number from 0 to 5.",
        ),
        (
            "replcas = 1",
            "Database A has no setting 'replcas'. Did you mean 'replicas'?",
        ),
        ("replication = \"synch\"", "Did you mean 'sync'?"),
        ("timeout = \"1s\"", "Set it on a connection"),
        (
            "read_time = 5",
            "Database A: read_time needs a unit, as in \"5ms\" or \"5s\".",
        ),
        ("read_time = 5ms", "put the value in double quotes"),
        ("queue = 1,000", "a comma needs double quotes"),
        ("queue = 1 000", "put the value in double quotes"),
        ("queue = 10,", "remove the punctuation"),
        ("read_time = \"0,5\"", "needs a unit"),
        ("replicas = [1]", "takes a single value"),
        ("replicas = nan", "cannot be 'nan'"),
        ("kind = \"cache\"", "already set above"),
    ] {
        assert_refused(
            &SMALL.replace("\"database\"", &format!("\"database\"\n{line}")),
            14,
            expected,
        );
    }
    assert_refused(&format!("{SMALL}loss = 101"), 22, "Shop → Database A: loss");
}

#[test]
fn a_typo_gets_a_suggestion() {
    for (right, wrong, line, expected) in [
        ("\"service\"", "\"servce\"", 9, "Did you mean 'service'?"),
        (
            "\"service\"",
            "\"balancer\"",
            9,
            "Did you mean 'load-balancer'?",
        ),
        ("to = \"Shop\"", "to = \"Shpo\"", 17, "Did you mean 'Shop'?"),
        ("from", "form", 16, "Did you mean 'from'?"),
        ("[[part]]", "[[parts]]", 3, "Did you mean 'part'?"),
        ("[[part]]", "[part]", 3, "double brackets"),
        ("6\n\n[[part]]", "6\n\n[ part ] # One", 3, "double brackets"),
        ("kind = \"service\"", "", 7, "'Shop' needs a line with kind"),
        ("format = 6", "format = 8", 1, "newer version"),
        ("format = 6", "format = 7\nzones = 9", 2, "from 1 to 5"),
        (
            "format = 6",
            "format = 7\nzone = 3",
            2,
            "Did you mean 'zones'?",
        ),
        ("format = 6", "", 1, "starts with format = 6"),
    ] {
        assert_refused(&SMALL.replace(right, wrong), line, expected);
    }
}

#[test]
fn a_bad_shape_names_its_part_and_line() {
    let bots = |kind| part("B", kind) + &part("Bots", "clients") + &link("Bots", "B");
    for (more, line, expected) in [
        (link("A", "Shop"), 22, "cycle: Shop → Database A → Shop."),
        (
            link("A", "Users"),
            22,
            "cycle: Users → Shop → Database A → Users.",
        ),
        (link("Shop", "Shop"), 22, "cycle: Shop → Shop."),
        (link("Shop", "A"), 22, "already connected"),
        (part("Memo", "cache"), 22, "Memo receives no requests"),
        (part("Bots", "clients"), 22, "Bots must be connected"),
        (part("Shop", "cache"), 23, "already a part called 'Shop'"),
        (part("A 2", "queue"), 23, "A2 could mean 'A' or 'A 2'"),
        (
            part("Memo", "cache") + &link("Users", "Memo"),
            25,
            "only a service",
        ),
        (
            part("B", "database") + &link("Users", "B"),
            25,
            "already go to Shop",
        ),
        (
            link("Shop", "Stock"),
            24,
            "no part called 'Stock', so 'Shop' cannot call 'Stock'",
        ),
        (bots("outside-service"), 28, "one of your own services"),
        (
            bots("shard-router") + &link("B", "A"),
            19,
            "only some of the keys",
        ),
    ] {
        assert_refused(&format!("{SMALL}{more}"), line, expected);
    }
}

#[test]
fn parameters_are_held_to_the_same_rules_and_limits() {
    let design = small()
        .add(Kind::Service)
        .unwrap()
        .0
        .add(Kind::Router)
        .unwrap()
        .0;
    let set = |text: &str| {
        let pairs: Vec<_> = text
            .split(' ')
            .filter_map(|pair| pair.split_once('='))
            .collect();
        design.with_parameters(&pairs)
    };
    let storm = "Users.rate=10000 Users.Shop.retries=10 Shop.Service.retries=10";
    for (text, expected) in [
        (
            "Shop.instances=100 Service.instances=100",
            "at most 200 machines",
        ),
        ("Users.rate=20000 Users.traffic=spike", "peak at 60,000"),
        (
            "Users.arrivals=closed Users.users=10000 Users.think_time=98ms",
            "peak at 100,000",
        ),
        (storm, "Shop → Service could carry 1,210,000"),
        (
            "Users.rate=10000 Users.payments=50",
            "6,000 writes and payments",
        ),
        ("Users.rate=50000 Users.read_back=100", "55,000 requests"),
        ("Users.payments=95", "at most 100%"),
        ("A.joins_at=5s B.joins_at=5s", "from the start"),
        ("Shp.workers=1", "Did you mean 'Shop.workers'?"),
    ] {
        let error = set(text).unwrap_err();
        assert!(error.message.contains(expected), "{error}");
    }
    set(&format!(
        "{storm} Users.Shop.retry_budget=on Shop.instances=100 Users.traffic=spike"
    ))
    .unwrap();
    set("Users.payments=100 Users.writes=0").unwrap();
}

#[test]
fn oversized_designs_and_files_are_refused() {
    let mut design = small();
    while design.parts.len() < PARTS_MAX {
        design = design.add(Kind::Clients).unwrap().0;
    }
    assert!(
        design
            .add(Kind::Cache)
            .unwrap_err()
            .message
            .contains("at most 64 parts")
    );
    let long = format!("{SMALL}{}", "#".repeat(FILE_BYTES_MAX));
    assert!(Design::parse(&long).unwrap_err().message.contains("64 KiB"));
    assert_refused(
        &format!("format = {}", "[".repeat(50_000)),
        1,
        "not valid TOML",
    );
}
