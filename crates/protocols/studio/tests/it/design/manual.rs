use faultline_runtime::text::grouped;
use faultline_studio::design::settings::{Link, Site};
use faultline_studio::design::{Design, Kind, limits};

const PAGE: &str = include_str!("../../../../../../docs/studio-reference.md");

#[test]
fn the_manual_lists_every_setting_and_limit() {
    for specs in Kind::ALL
        .into_iter()
        .map(Kind::specs)
        .chain([Link::PARAMS, Site::PARAMS])
    {
        let names: Vec<_> = specs.iter().map(|spec| spec.name).collect();
        let cell = format!("| `{}` |", names.join("`, `"));
        assert!(PAGE.contains(&cell), "the studio's reference lacks {cell}");
    }
    for (limit, unit) in [
        (limits::PARTS_MAX as u32, "parts"),
        (limits::MACHINES_MAX, "machines"),
        (limits::FILE_BYTES_MAX as u32 / 1024, "KiB"),
        (limits::RATE_MAX, "requests"),
        (limits::WRITES_MAX, "writes"),
        (limits::ATTEMPTS_MAX, "attempts"),
        (limits::CONNECTIONS_MAX as u32, "connections"),
        (limits::CALLS_MAX, "calls"),
        (limits::CALL_RATE_MAX, "calls"),
        (limits::STORED_MAX, "writes"),
    ] {
        assert!(
            PAGE.contains(&format!(" {} {unit}", grouped(limit.into()))),
            "{unit}"
        );
    }
}

#[test]
fn the_design_in_the_manual_has_the_names_that_it_says() {
    let text = PAGE
        .split("```")
        .find_map(|block| block.strip_prefix("toml"))
        .unwrap();
    let design = Design::parse(text).unwrap();
    assert_eq!(design.machine_names(), ["WebUsers", "A1", "A2"]);
    design
        .with_parameters(&[("WebUsers.A.timeout", "1s")])
        .unwrap();
}
