//! Changing settings in runs that use Python: scripted faults still hit the node with the intended
//! role, such as the leader, and rates can change in mid-run.

use faultline_page::intent::Intent;
use faultline_run::Panes;
use faultline_sim::Time;
use faultline_systems::Value;
use faultline_systems::testing::number;
use faultline_view::sentences;

use crate::support::Tab;

fn metric_at(tab: &mut Tab, metric: &str, second: u64) -> f64 {
    tab.send(Intent::Hold).rest();
    tab.send(Intent::Seek(Time::from_secs(second).as_nanos()))
        .rest();
    number(tab.session().lab(0), metric)
}

fn crashed(tab: &Tab) -> Vec<String> {
    let lab = tab.session().lab(0);
    let down = lab.kernel().ids().filter(|node| !lab.kernel().is_up(*node));
    down.map(|node| lab.node_names()[node.index()].to_string())
        .collect()
}

#[test]
fn a_protocols_rate_changes_from_now_on_and_survives_a_restart() {
    for (address, param, quiet, busy, node, metric) in [
        ("#/crdts", "rate", "0", "300", "A", "edits"),
        ("#/fsync", "rate", "0", "180", "Client", "acknowledged"),
        ("#/clock-skew", "gap", "60s", "1s", "C", "acknowledged"),
    ] {
        let mut tab = Tab::paused(address);
        let past = metric_at(&mut tab, metric, 4);
        tab.adjust_from_now(param, quiet);
        assert_eq!(metric_at(&mut tab, metric, 4), past, "{address}");
        let before = metric_at(&mut tab, metric, 9);
        for verb in ["crash", "restart"] {
            tab.send(Intent::Inject(format!("{verb} {node}")));
            metric_at(&mut tab, metric, 9);
        }
        assert_eq!(metric_at(&mut tab, metric, 18), before, "{address}");
        assert_eq!(
            tab.setting(param, Panes::All).since,
            Some(Time::from_secs(4))
        );
        tab.adjust_from_now(param, busy);
        assert!(metric_at(&mut tab, metric, 25) >= before + 4.0, "{address}");
    }
}

#[test]
fn a_copy_of_a_protocol_without_the_method_replays_instead() {
    let mut tab = Tab::paused("#/fsync");
    let source = tab.session().system().source();
    let older = source
        .replace("    @command(\"Set the write rate\")\n", "")
        .replace("on_rate_change(", "start_writing(");
    tab.send(Intent::Code(older)).rest();
    metric_at(&mut tab, "acknowledged", 4);
    let session = tab.adjust_from_now("rate", "180").rest().session();
    assert_eq!(session.lab(0).values().get("rate"), Some(Value::Int(180)));
}

#[test]
fn the_latency_control_follows_and_changes_a_scripted_latency() {
    let mut tab = Tab::paused("#/42-clock-skew");
    for text in ["100ms", "1500us", "2s"] {
        let span = text.parse().unwrap();
        tab.adjust("latency", text).rest();
        assert_eq!(tab.setting("latency", Panes::All).value, Value::Span(span));
        let link = tab.session().lab(0).kernel().network().default_link();
        assert_eq!(
            link.latency,
            faultline_sim::Latency::Uniform {
                min: span,
                max: span
            }
        );
    }
    tab.send(Intent::Inject("latency 20-80ms".into())).rest();
    let caveat = tab.setting("latency", Panes::All).caveat(tab.session());
    assert!(caveat.unwrap().contains("20 to 80 ms"));
}

#[test]
fn a_data_centres_traffic_changes_from_now_on_but_a_search_replays() {
    let mut tab = Tab::paused("#/datacenter");
    let before = metric_at(&mut tab, "requests_sent", 1);
    tab.adjust_from_now("rate", "5");
    let sent = metric_at(&mut tab, "requests_sent", 3) - before;
    assert!((5.0..20.0).contains(&sent), "{sent}");
    let session = tab.adjust_from_now("rate", "10000").session();
    assert_eq!(
        session.lab(0).values().get("rate"),
        Some(Value::Float(10_000.0))
    );
    assert!(session.edits().commands.is_empty());
}

#[test]
fn a_programs_leader_is_cut_off_in_any_cluster() {
    for nodes in ["3", "4", "8"] {
        let mut tab = Tab::paused("#/40-own-store?step=two-leaders");
        let view = tab.adjust("nodes", nodes).rest().session().lab(0).view();
        let leaders = view.cluster.nodes.iter().filter(|node| node.lead);
        assert_eq!(leaders.count(), 2, "{nodes} nodes");
    }
}

#[test]
fn the_crash_strikes_whoever_holds_the_lock() {
    let mut tab = Tab::paused("#/45-leases?step=stuck");
    assert_eq!(crashed(&tab), ["A"]);
    assert_eq!(crashed(tab.adjust("work", "4s").rest()), ["B"]);
}

#[test]
fn only_storage_that_fences_shows_a_fence() {
    let mut tab = Tab::paused("#/leases");
    for (fencing, is_shown) in [("false", false), ("true", true)] {
        metric_at(tab.adjust("fencing", fencing), "updates", 3);
        let description = sentences::mechanism(&tab.session().lab(0).view()).join(" ");
        assert_eq!(description.contains("fence"), is_shown, "{description}");
    }
}
