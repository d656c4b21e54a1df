//! Seeking event by event until something notable happens or a condition holds.

use faultline_lesson::{Check, Found, Readings};
use faultline_sim::Time;
use faultline_systems::{LogEntry, PropertyReport, PropertyState};

use crate::Session;

/// The condition that ends a search.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchGoal {
    /// The next notable event: a note, a fault, a command or a change in a property. Sending or
    /// receiving a message is not notable.
    Notable,
    /// A moment at which this holds.
    Check(Check),
}

/// A search under way. It begins where the cursor stands and goes on with [`Session::search`].
pub struct Search {
    goal: SearchGoal,
    from: Time,
    /// For each pane: the last log entry examined, and the states of its properties.
    seen: Vec<(u64, Vec<PropertyReport>)>,
    has_started: bool,
}

/// A search's progress.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchResult {
    /// Not there yet: call again.
    Going,
    /// The cursor is at the match, which the text describes.
    Found(String),
    /// The timeline ended without a match. For a check, this holds the last measured value.
    Ended(Option<Found>),
}

impl Session {
    /// Begins a search at the cursor.
    pub fn search_for(&self, goal: SearchGoal) -> Search {
        let seen = self.panes.iter();
        Search {
            goal,
            from: self.now(),
            seen: seen
                .map(|pane| (pane.lab.last_entry(), pane.lab.properties()))
                .collect(),
            has_started: false,
        }
    }

    /// Continues a search for at most `max_events`. Changing the run invalidates the search, so
    /// begin another then.
    pub fn search(&mut self, search: &mut Search, max_events: u64) -> SearchResult {
        if !self.is_settled() {
            self.settle(max_events);
            return SearchResult::Going;
        }
        if let SearchGoal::Check(check) = &search.goal
            && !std::mem::replace(&mut search.has_started, true)
            && self.holds(check)
        {
            return SearchResult::Found("The condition already holds".to_owned());
        }
        let end = self.end();
        for _ in 0..max_events {
            if self.next_time().is_none_or(|next| next > end) || !self.step() {
                self.seek(end, max_events);
                return SearchResult::Ended(match &search.goal {
                    SearchGoal::Notable => None,
                    SearchGoal::Check(check) => self.found(check),
                });
            }
            match &search.goal {
                SearchGoal::Check(check) if self.holds(check) => {
                    let found = self.found(check).map(|found| found.to_string());
                    return SearchResult::Found(found.unwrap_or_else(|| "none".to_owned()));
                }
                SearchGoal::Check(_) => {}
                SearchGoal::Notable => {
                    if let Some(description) = self.notable(search) {
                        self.finish_instant();
                        return SearchResult::Found(description);
                    }
                }
            }
        }
        SearchResult::Going
    }

    /// Seeks back to the latest notable event before the cursor and describes it, or to the start
    /// if there is none.
    pub fn back_to_notable(&mut self) -> Option<String> {
        let now = self.target();
        let mut last: Option<(Time, String)> = None;
        let mut consider = |at: Time, description: String| {
            if at < now && last.as_ref().is_none_or(|(other, _)| *other < at) {
                last = Some((at, description));
            }
        };
        for pane in &self.panes {
            if let Some(entry) = pane.lab.notable_before(now) {
                consider(entry.at, describe_entry(&entry));
            }
            for report in pane.lab.properties() {
                if let Some(at) = state_since(&report) {
                    consider(at, describe_property(&report));
                }
            }
        }
        for placed in &self.placed {
            consider(placed.at, placed.text.clone());
        }
        let (at, description) = last.map_or((Time::ZERO, None), |(at, description)| {
            (at, Some(description))
        });
        self.return_to(at);
        description
    }

    /// Describes a notable event since the search's last poll, if there is one.
    fn notable(&self, search: &mut Search) -> Option<String> {
        let now = self.now();
        let mut description = None;
        for (pane, (last, properties)) in self.panes.iter().zip(&mut search.seen) {
            let before = *last;
            let lab = &pane.lab;
            *last = lab.last_entry();
            if *last != before
                && let Some(entry) = lab.notable_after(before)
            {
                description = description.or_else(|| Some(describe_entry(&entry)));
            }
            let current = lab.properties();
            let mut pairs = current.iter().zip(properties.iter());
            if let Some((new, _)) = pairs.find(|(new, old)| new.state != old.state) {
                description = description.or_else(|| Some(describe_property(new)));
                *properties = current;
            }
        }
        let mut placed = self.placed.iter();
        let command = placed.find(|placed| placed.at == now && placed.at > search.from);
        // A refused command leaves no log entry, so fall back to the command's text.
        description.or_else(|| command.map(|placed| placed.text.clone()))
    }

    /// Processes every remaining event that is due at the cursor's time.
    fn finish_instant(&mut self) {
        let now = self.now();
        while self.next_time() == Some(now) && self.step() {}
    }

    fn readings_of(&self, check: &Check) -> Option<Readings> {
        let pane = match check.pane.as_str() {
            "" => self.panes.first(),
            id => self.panes.iter().find(|pane| pane.pane.id == id),
        };
        pane.map(|pane| Readings::of(&pane.lab))
    }

    fn holds(&self, check: &Check) -> bool {
        self.readings_of(check)
            .is_some_and(|readings| readings.holds(check))
    }

    fn found(&self, check: &Check) -> Option<Found> {
        self.readings_of(check)?.find(&check.metric)
    }
}

/// A log entry as readable text, such as "Node 2: crashed" or "crash 2".
fn describe_entry(entry: &LogEntry) -> String {
    match (&entry.node, entry.label.is_empty()) {
        (Some(node), false) => format!("{node}: {}", entry.label),
        (Some(node), true) => format!("{node} {}", entry.kind),
        (None, _) => entry.label.to_string(),
    }
}

fn describe_property(report: &PropertyReport) -> String {
    let state = match report.state {
        PropertyState::Violated { .. } => "violated",
        PropertyState::Held { .. } => "seen",
        PropertyState::Open => "open",
    };
    format!("{}: {state}", report.text)
}

/// When a property entered its current state; none while it is open.
fn state_since(report: &PropertyReport) -> Option<Time> {
    match report.state {
        PropertyState::Open => None,
        PropertyState::Held { at } | PropertyState::Violated { at } => Some(at),
    }
}
