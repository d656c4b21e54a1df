//! The checker names the false claims that sentences about requests once made.

use faultline_experiments::{Claim, Side};
use faultline_run::{Panes, TimedCommand};
use faultline_session::playground;
use faultline_sim::Time;
use faultline_systems::{MetricValue, SystemInfo, rate_limit, service};

use crate::check::Checked;
use crate::draw::opened;

/// The result of the second setting in a playground, after the first and a command at 4 s.
fn checked(system: &SystemInfo, settings: [(&str, &str); 2], command: Option<&str>) -> Checked {
    let mut run = playground::opening(system);
    if let Some(command) = command {
        run.place(TimedCommand::new(Time::from_secs(4).as_nanos(), command));
    }
    let [before, after] = settings.map(|(name, value)| {
        run.set(Panes::All, &[(name.to_owned(), value.to_owned())]);
        opened(run.clone(), |_| {})
    });
    let checked = Checked::of([&before, &after]);
    assert_eq!(checked.faults(), Vec::<String>::new());
    checked
}

/// The faults of the result, once its sentence claims this value for a figure.
fn faults_with(
    checked: &mut Checked,
    name: &str,
    value: Option<MetricValue>,
    words: &str,
) -> String {
    let figures = checked.summary.figures(Side::After, 0).unwrap();
    let mut figure = figures.get(name).unwrap().clone();
    figure.value = value.unwrap_or(figure.value);
    checked.summary.sentence.claims.push(Claim {
        side: Side::After,
        pane: 0,
        figure,
        words: words.to_owned(),
    });
    let faults = checked.faults().join("\n");
    checked.summary.sentence.claims.pop();
    faults
}

#[test]
fn capacity_to_spare_is_false_of_a_hung_server() {
    let settings = [("health_check", "0s"), ("timeout", "30s")];
    let mut checked = checked(&service::INFO, settings, Some("pause 3"));
    let faults = faults_with(&mut checked, "unanswered", Some(0_u64.into()), "");
    assert!(
        faults.contains("unanswered is Int(0), but the trace gives"),
        "{faults}"
    );
    // The frozen server used to be counted in the capacity.
    let faults = faults_with(&mut checked, "capacity_per_s", Some(8.8.into()), "8.8");
    assert!(
        faults.contains("capacity_per_s is Float(8.8), but the trace gives Float(5.8"),
        "{faults}"
    );
}

#[test]
fn a_sustained_rate_is_not_its_setting() {
    let settings = [("algorithm", "sliding-counter"), ("refill", "10")];
    let mut checked = checked(&rate_limit::INFO, settings, None);
    let rate = "client.bad.sustained_per_s";
    let faults = faults_with(&mut checked, rate, Some(10.0.into()), "10");
    assert!(
        faults.contains("sustained_per_s is Float(10.0), but the trace gives"),
        "{faults}"
    );
    let faults = faults_with(&mut checked, rate, None, "10");
    assert!(faults.contains("but reads 10"), "{faults}");
}
