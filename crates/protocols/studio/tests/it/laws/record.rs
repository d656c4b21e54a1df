//! A run, with everything that its machines have reported.

use std::collections::{BTreeMap, BTreeSet};

use faultline_runtime::Lab;
use faultline_runtime::testing::run;
use faultline_sim::Time;
use faultline_studio::Studio;
use faultline_studio::design::Design;
use faultline_studio::event::Event;
use faultline_studio::message::{Request, RequestId};

use super::manual::store_of;

/// A design at time 0, with commands that are due at whole seconds.
pub(super) fn start(design: &Design, commands: &[(u64, String)], seed: u64) -> Lab {
    let text = design.to_toml();
    if std::env::var_os("FAULTLINE_SEED").is_some() {
        println!("{text}\n{commands:?}");
    }
    let mut lab = run::<Studio>(&[("design", &text)], &[], "0s", seed).untraced();
    for (second, command) in commands {
        lab.insert(Time::from_secs(*second), command).unwrap();
    }
    lab
}

pub(super) struct Record {
    pub lab: Lab,
    pub commands: Vec<(u64, String)>,
    /// The events, each with the part that reported it.
    events: Vec<(usize, Event)>,
}

impl Record {
    pub fn new(design: &Design, commands: Vec<(u64, String)>, seed: u64) -> Self {
        Self {
            lab: start(design, &commands, seed),
            commands,
            events: Vec::new(),
        }
    }

    /// A run whose clients stop after three seconds, and whose queues then have time to empty.
    pub fn drained(design: &Design, mut commands: Vec<(u64, String)>, seed: u64) -> Self {
        commands.push((3, "crash Users".to_owned()));
        let mut record = Self::new(design, commands, seed);
        record.run_until(10);
        record
    }

    pub fn run_until(&mut self, second: u64) {
        let lab = &mut self.lab;
        let until = Time::from_secs(second);
        while lab.next_time().is_some_and(|next| next <= until) {
            let seen = lab.scene::<Studio>().line_count();
            lab.step();
            let run = lab.scene::<Studio>();
            let reports = run.log_after(seen);
            self.events
                .extend(reports.map(|&(_, node, event)| (run.system.part_of(node), event)));
        }
        lab.seek(until, 1);
    }

    pub fn design(&self) -> &Design {
        self.lab.scene::<Studio>().system.design()
    }

    pub fn any(&self, predicate: impl Fn(usize, Event) -> bool) -> bool {
        self.events
            .iter()
            .any(|&(part, event)| predicate(part, event))
    }

    /// The writes and payments that clients were told had succeeded.
    pub fn confirmed(&self) -> Vec<Request> {
        let confirmed = |&(_, event): &(usize, Event)| match event {
            Event::Finished { request, answer } if answer.outcome.failure().is_none() => {
                Some(request).filter(|request| !request.is_read())
            }
            _ => None,
        };
        self.events.iter().filter_map(confirmed).collect()
    }

    /// For each write, the stores that applied it, and how often.
    pub fn contents(&self) -> BTreeMap<RequestId, BTreeMap<usize, u32>> {
        let mut contents = BTreeMap::<_, BTreeMap<_, _>>::new();
        for &(part, event) in &self.events {
            if let Event::Stored { id, .. } = event {
                let store = store_of(self.design(), part);
                *contents.entry(id).or_default().entry(store).or_default() += 1;
            }
        }
        contents
    }

    /// The requests for which an optional call failed.
    pub fn degraded(&self) -> BTreeSet<RequestId> {
        let connections = &self.design().connections;
        let degraded = |&(_, event): &(usize, Event)| match event {
            Event::Gathered {
                request,
                connection,
                answer,
                ..
            } if answer.outcome.failure().is_some() => {
                let call = &connections[usize::from(connection)];
                call.settings.bool("optional").then_some(request.id)
            }
            _ => None,
        };
        self.events.iter().filter_map(degraded).collect()
    }
}
