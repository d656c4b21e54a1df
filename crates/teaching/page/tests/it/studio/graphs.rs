//! An engineer's questions, each answered from the opening design with the page's own controls.

use faultline_page::intent::Intent;
use faultline_page::studio::{Edit, StudioMessage, Zoom, calls, machine_faults, outages};
use faultline_studio::design::{Item, Kind};
use faultline_view::display::Size;

use super::open;
use crate::support::{Tab, assert_says};

fn call(tab: &Tab, from: &str, to: &str) -> usize {
    tab.studio()
        .design()
        .connection(tab.part(from), tab.part(to))
        .unwrap()
}

fn change(tab: &mut Tab, item: Item, name: &'static str, value: &str) {
    tab.send(Edit::Set(item, name, value.to_owned())).rest();
    assert_eq!(tab.state.status().invalid_parameter(), None);
}

/// The command of an item's first button with this label.
fn command(tab: &Tab, item: Item, label: &str) -> String {
    let rows = outages::of(tab.studio().design(), item, tab.session().lab(0), &[]);
    rows.into_iter()
        .flat_map(|row| row.faults)
        .find(|fault| fault.label == label)
        .expect(label)
        .command
}

fn inject_fault(tab: &mut Tab, item: Item, label: &str) {
    let text = command(tab.rest(), item, label);
    tab.send(Intent::Place {
        at: Some(1_000_000_000),
        text,
    });
    tab.seek(10_000).rest();
}

fn served_percent(tab: &Tab) -> f64 {
    tab.row("served_percent")
        .value
        .trim_matches(|c: char| !c.is_ascii_digit())
        .parse()
        .unwrap()
}

#[test]
fn a_slow_optional_call_takes_the_shop_down_until_it_is_limited() {
    let mut tab = open();
    tab.send(Edit::Add(Kind::Service, None));
    assert_says(tab.studio().remark().unwrap(), "Shop now calls Service too");
    tab.set("Shop", "waiting", "hold")
        .set("Shop", "workers", "10");
    let call = call(&tab, "Shop", "Service");
    let part = tab.part("Service");
    change(&mut tab, Item::Connection(call), "optional", "on");
    inject_fault(&mut tab, Item::Part(part), "40× slower");
    assert!(served_percent(&tab) < 30.0);
    assert_says(
        calls::advice(tab.studio().design(), call).unwrap(),
        "Shop still waits",
    );
    change(&mut tab, Item::Connection(call), "max_calls", "2");
    assert!(served_percent(&tab) > 95.0);
    assert_says(
        calls::advice(tab.studio().design(), call).unwrap(),
        "bulkhead allows 2 calls at once per instance of Shop",
    );
    assert_says(tab.studio().baseline_description().unwrap(), "no limit");
    tab.send(Edit::Rename(part, "Tips".to_owned())).rest();
    assert_eq!(tab.commands(), "slow-part Tips 40");
    assert_eq!(
        command(&tab, Item::Part(part), "Normal speed"),
        "slow-part Tips 1"
    );
}

#[test]
fn a_retry_charges_twice_until_the_key_is_passed_on() {
    let mut tab = open();
    tab.send(Edit::Add(Kind::Outside, None));
    assert_says(tab.studio().remark().unwrap(), "now 10% of the requests");
    let call = Item::Connection(call(&tab, "Shop", "Payment provider"));
    change(&mut tab, call, "retries", "1");
    inject_fault(&mut tab, call, "Lose the responses");
    assert!(tab.row("duplicate_writes").is_bad);
    change(&mut tab, call, "pass_key", "on");
    assert_eq!(tab.row("duplicate_writes").value, "0");
    assert_eq!(command(&tab, call, "Heal the network"), "heal");
}

#[test]
fn a_lost_zone_is_survived_only_with_a_second_balancer() {
    let mut tab = open();
    tab.set("Shop", "instances", "6");
    change(&mut tab, Item::Site, "zones", "3");
    assert_says(
        tab.studio().baseline_description().unwrap(),
        "Zones set to 1",
    );
    inject_fault(&mut tab, Item::Site, "Lose");
    assert!(served_percent(&tab) < 15.0);
    assert!(served_percent(tab.set("Load balancer", "instances", "2").rest()) > 60.0);
    tab.send(Edit::Rename(tab.part("A"), "a".to_owned()));
    tab.send(Edit::Rename(tab.part("a"), "b".to_owned())).rest();
    assert_eq!(command(&tab, Item::Site, "Restore"), "restore-zone a");
}

#[test]
fn a_balancers_crash_survives_its_second_instance() {
    let mut tab = open();
    tab.send(Intent::Place {
        at: Some(1),
        text: "crash LoadBalancer".to_owned(),
    });
    assert_eq!(
        tab.set("Load balancer", "instances", "2").commands(),
        "crash LoadBalancer1"
    );
    assert_eq!(
        tab.set("Load balancer", "instances", "1").commands(),
        "crash LoadBalancer"
    );
}

#[test]
fn resizing_a_balancer_does_not_change_what_a_fault_strikes() {
    let mut tab = open();
    for (at, text, instances) in [
        (2_000_000_000, "power-cut LoadBalancer", "2"),
        (1, "crash LoadBalancer2", "1"),
    ] {
        tab.send(Intent::Place {
            at: Some(at),
            text: text.to_owned(),
        });
        assert!(tab.commands().contains(text));
        assert_eq!(
            tab.set("Load balancer", "instances", instances).commands(),
            "power-cut LoadBalancer"
        );
    }
}

#[test]
fn an_autoscalers_counts_stay_ordered_and_only_running_instances_can_crash() {
    let mut tab = open();
    tab.set("Shop", "instances", "12")
        .set("Shop", "autoscale", "on")
        .set("Shop", "instances", "1")
        .set("Shop", "min_instances", "3")
        .rest();
    let shop = &tab.studio().design().parts[tab.part("Shop")];
    assert_eq!(
        ["instances", "max_instances"].map(|name| shop.settings.int(name)),
        [3, 12]
    );
    assert_eq!(machine_faults(shop, tab.session().lab(0)).len(), 3);
}

#[test]
fn a_new_part_goes_behind_the_service_that_the_reader_chose() {
    let mut tab = open();
    let shop = Item::Part(tab.part("Shop"));
    tab.send(Edit::Add(Kind::Service, None))
        .send(StudioMessage::Select(Some(shop)))
        .send(Edit::Add(Kind::Service, None));
    let second = call(&tab, "Shop", "Service B");
    tab.send(StudioMessage::Select(Some(Item::Part(
        tab.part("Service B"),
    ))))
    .send(Edit::Add(Kind::Database, None));
    assert_eq!(call(&tab, "Service B", "B"), second + 1);
    tab.send(Edit::CallEarlier(second));
    assert_eq!(call(&tab, "Shop", "Service"), second);
    tab.send(Edit::Connect(tab.part("Service"), tab.part("B")));
    assert_eq!(
        tab.studio().selected(),
        Some(Item::Connection(call(&tab, "Service", "B")))
    );
}

#[test]
fn a_service_that_is_selected_because_it_is_new_gets_the_next_part() {
    for kind in [Kind::Outside, Kind::Database, Kind::Service, Kind::Queue] {
        let mut tab = open();
        tab.send(Edit::Add(Kind::Service, None));
        let service = tab.part("Service");
        let next = tab.studio().design().parts.len();
        assert_eq!(tab.studio().selected(), Some(Item::Part(service)));
        tab.send(Edit::Add(kind, None));
        let design = tab.studio().design();
        assert_eq!(design.parts[next].kind, kind);
        assert!(design.connection(service, next).is_some(), "{kind:?}");
    }
}

#[test]
fn a_large_design_zooms_between_fitting_and_twice_its_size() {
    let mut tab = open();
    tab.send(StudioMessage::Room(Size::new(390.0, 300.0)));
    let zooms = |tab: &Tab| {
        Some(
            tab.studio()
                .board()
                .zooms(tab.studio().design())?
                .map(|(_, is_enabled)| is_enabled),
        )
    };
    let overflow = |tab: &Tab| tab.studio().board().overflow(tab.studio().design());
    let fits = |tab: &Tab| tab.studio().board().fits_unzoomed(tab.studio().design());
    assert_eq!(zooms(&tab), None);
    let desktop = StudioMessage::Room(Size::new(1000.0, 450.0));
    assert!(fits(open().send(desktop)));
    let large = include_bytes!("../../../../../../tests/compat/01aeb788/designs/large.toml");
    let legible = overflow(tab.send(StudioMessage::Open(large.into())));
    assert_eq!(zooms(&tab), Some([true; 3]));
    assert!(!fits(&tab));
    assert!(overflow(tab.send(StudioMessage::Zoom(Zoom::In))) > legible);
    assert_eq!(overflow(tab.send(StudioMessage::Zoom(Zoom::Out))), legible);
    assert_eq!(
        overflow(tab.send(StudioMessage::Zoom(Zoom::Fit))),
        [None; 2]
    );
    assert_eq!(zooms(&tab), Some([false, true, false]));
    assert!(!fits(&tab));
    for _ in 0..10 {
        tab.send(StudioMessage::Zoom(Zoom::In));
    }
    assert_eq!(zooms(&tab), Some([true, false, true]));
}
