//! Faults that strike a whole part, connection or zone, as buttons that turn into their repairs.

use faultline_studio::Studio;
use faultline_studio::design::{Design, Item, Kind};
use faultline_studio::disruption::{Disruption, Target};
use faultline_studio::status::{Status, ZoneState};
use faultline_systems::text::capitalised;
use faultline_systems::{Lab, Scene};

use super::MachineFault;

/// How many times slower a part can be made: enough to notice, and enough to exhaust a pool.
const SLOWDOWN_FACTORS: [f64; 2] = [5.0, 40.0];

/// The fault buttons of one part, connection or zone, or of the whole site.
#[derive(Clone, PartialEq)]
pub struct Outages {
    /// If it is a zone, its name and a list of its machines.
    pub zone: Option<(String, String)>,
    /// Its buttons.
    pub faults: Vec<MachineFault>,
}

/// The faults available for an item at the cursor. `tested` has the faults of a brief's test, if
/// any.
pub fn of(design: &Design, item: Item, lab: &Lab, tested: &[Disruption]) -> Vec<Outages> {
    let buttons = Buttons {
        design,
        run: lab.scene(),
        tested,
    };
    let (mut all, faults) = match item {
        Item::Part(part) => (Vec::new(), buttons.part(part)),
        Item::Connection(call) => (Vec::new(), Vec::from_iter(buttons.responses(call))),
        Item::Site => (
            buttons.zones(),
            vec![buttons.power(Target::All, "Cut the power everywhere")],
        ),
    };
    all.push(Outages { zone: None, faults });
    all
}

struct Buttons<'a> {
    design: &'a Design,
    run: &'a Scene<Studio>,
    tested: &'a [Disruption],
}

impl Buttons<'_> {
    fn button(&self, label: &str, disruption: Disruption, is_down: bool) -> MachineFault {
        MachineFault {
            label: label.to_owned(),
            command: disruption.command(self.design),
            is_down,
        }
    }

    fn part(&self, part: usize) -> Vec<MachineFault> {
        let target = Target::Part(part);
        let kind = self.design.parts[part].kind;
        // Only these kinds of part have a processing time that can be slowed.
        if !matches!(kind, Kind::Service | Kind::Database | Kind::Outside) {
            return Vec::new();
        }
        let machines = target.machines(self.design).into_iter();
        let slowness = machines
            .map(|node| self.run.network().slowness(node))
            .fold(1.0, f64::max);
        let factors = self.slowdowns(part);
        // A typed command may have set any factor, so match it to one of the buttons.
        let nearest = factors
            .iter()
            .find(|factor| **factor >= slowness)
            .or(factors.last());
        let current = nearest.copied().filter(|_| slowness > 1.0);
        let mut faults = Vec::from_iter(factors.into_iter().map(|factor| {
            if current == Some(factor) {
                self.button("Normal speed", Disruption::Slow(part, 1.0), true)
            } else {
                self.button(
                    &format!("{factor}\u{d7} slower"),
                    Disruption::Slow(part, factor),
                    false,
                )
            }
        }));
        faults.extend((kind == Kind::Database).then(|| self.power(target, "Power cut")));
        faults
    }

    /// The factors that a brief tests, or else the usual ones, in ascending order.
    fn slowdowns(&self, part: usize) -> Vec<f64> {
        let mut factors: Vec<f64> = Vec::new();
        for &fault in self.tested {
            if let Disruption::Slow(slowed, factor) = fault
                && slowed == part
                && !factors.contains(&factor)
            {
                factors.insert(factors.partition_point(|other| *other < factor), factor);
            }
        }
        if factors.is_empty() {
            SLOWDOWN_FACTORS.into()
        } else {
            factors
        }
    }

    /// The button that loses a connection's responses, or heals it. Losing them is offered where
    /// that can lead to a duplicate.
    fn responses(&self, call: usize) -> Option<MachineFault> {
        let ends = &self.design.connections[call];
        let [from, to] =
            [ends.from, ends.to].map(|part| Target::Part(part).machines(self.design)[0]);
        let network = self.run.network();
        if network.is_cut(to, from) && !network.is_cut(from, to) {
            return Some(MachineFault {
                label: "Heal the network".to_owned(),
                command: "heal".to_owned(),
                is_down: true,
            });
        }
        (self.design.ends(call).1 == Kind::Outside
            || ends.settings.int("retries") > 0
            || self.tested.contains(&Disruption::LoseReplies(call)))
        .then(|| self.button("Lose the responses", Disruption::LoseReplies(call), false))
    }

    fn power(&self, target: Target, label: &str) -> MachineFault {
        let is_up = target
            .machines(self.design)
            .into_iter()
            .any(|node| self.run.is_up(node));
        if is_up {
            self.button(label, Disruption::PowerCut(target), false)
        } else {
            self.button("Power on", Disruption::PowerOn(target), true)
        }
    }

    fn zones(&self) -> Vec<Outages> {
        let names = self.design.machine_names();
        let row = |zone: u32, state: ZoneState| {
            let target = Target::Zone(zone);
            let mut machines = target.machines(self.design);
            machines.retain(|&node| self.run.system.is_in_service(node));
            let machines: Vec<_> = machines.iter().map(|node| &*names[node.index()]).collect();
            let faults = [
                (ZoneState::Lost, "Lose", Disruption::LoseZone(zone)),
                (ZoneState::CutOff, "Cut off", Disruption::IsolateZone(zone)),
                (
                    ZoneState::Unpowered,
                    "Power cut",
                    Disruption::PowerCut(target),
                ),
            ]
            .map(|(result, label, fault)| {
                if state == result {
                    self.button("Restore", Disruption::RestoreZone(zone), true)
                } else {
                    self.button(label, fault, false)
                }
            });
            let machines = if machines.is_empty() {
                "No machines yet".to_owned()
            } else {
                machines.join(", ")
            };
            Outages {
                zone: Some((capitalised(&target.called(self.design)), machines)),
                faults: faults.into(),
            }
        };
        (0..)
            .zip(Status::of(self.run).zones)
            .map(|(zone, status)| row(zone, status.state))
            .collect()
    }
}
