//! Whether the machines did what clients want, and what was wrong first.

use std::rc::Rc;

use faultline_linearizability::{Operation, Verdict};
use faultline_runtime::traffic::Latencies;
use faultline_sim::property::Goal;
use faultline_sim::{NodeId, Span, Time, World};
use faultline_view::Label;
use faultline_view::sorting::SmallSort;
use litemap::LiteMap;

use super::client::STARTS;
use super::finding::Finding;
use super::process::{Line, Node, Settings};
use super::workload::{Answer, Ask, Workload, echoed};

/// A value that was broadcast.
#[derive(Clone, Copy, Debug)]
pub struct Told {
    pub value: i64,
    /// Whom a client told.
    pub machine: NodeId,
    /// When that machine heard of it.
    pub taken: Time,
    /// Whether the client knows that the machine has it.
    pub is_confirmed: bool,
    /// When a machine was asked last that did not know it yet.
    pub missed: Option<Time>,
}

/// What came of the clients' questions.
#[derive(Clone, Debug)]
pub struct Judge {
    workload: Workload,
    /// How many were answered, refused, and never answered.
    pub answered: u64,
    pub refused: u64,
    pub unanswered: u64,
    /// What was wrong first.
    wrong: Option<Finding>,
    /// A machine that did not answer its last question.
    silent: Option<NodeId>,
    /// When a machine was off or cut off last.
    trouble: Time,
    /// How often machines have started again, perhaps without having been seen off.
    restarts: u32,
    /// How long answers took.
    latencies: Latencies,
    /// Values that machines were told.
    told: Vec<Told>,
    /// What each machine knew when it was asked last.
    pub known: Rc<LiteMap<u32, Vec<i64>>>,
    /// What was added for certain, and what at most.
    added: [i64; 2],
    /// Ids that were given, with who gave them.
    ids: Rc<LiteMap<String, NodeId>>,
    /// Those that were given twice.
    twice: Vec<Label>,
    /// Clients that have no more to ask.
    done: Vec<NodeId>,
    /// Whether an order explains all answers of the store, once that was looked at.
    verdict: Option<Verdict>,
    /// The first answer that no order explains: whose client's, and when it came.
    pub unexplained: Option<(NodeId, Time)>,
}

impl Judge {
    pub fn new(workload: Workload) -> Self {
        Self {
            workload,
            answered: 0,
            refused: 0,
            unanswered: 0,
            wrong: None,
            silent: None,
            trouble: Time::ZERO,
            restarts: 0,
            latencies: Latencies::new(Span::MAX),
            told: Vec::new(),
            known: Rc::default(),
            added: [0; 2],
            ids: Rc::default(),
            twice: Vec::new(),
            done: Vec::new(),
            verdict: None,
            unexplained: None,
        }
    }

    fn blame(&mut self, why: impl FnOnce() -> Finding) {
        self.wrong.get_or_insert_with(why);
    }

    /// Takes in what a client or a machine says.
    pub fn hear(&mut self, now: Time, node: NodeId, line: &Line, settings: &Settings) {
        match line {
            Line::Received(from, body)
                if from.0 >= settings.nodes && body.kind() == "broadcast" =>
            {
                if let Some(value) = body.number("message") {
                    self.told.push(Told {
                        value,
                        machine: node,
                        taken: now,
                        is_confirmed: false,
                        missed: None,
                    });
                }
            }
            Line::Flood => {
                let name = settings.name(node);
                self.blame(|| Finding::flood(&name));
            }
            Line::Answered {
                machine,
                ask,
                since,
                answer,
            } => {
                match answer {
                    Answer::Unknown => self.unanswered += 1,
                    Answer::Refused(_) => self.refused += 1,
                    _ => {
                        self.answered += 1;
                        self.latencies.record(now, now.since(*since));
                    }
                }
                // The machine heard the question about half-way.
                let heard = *since + now.since(*since).scaled(0.5);
                self.look(*machine, *ask, heard, answer, settings);
            }
            Line::LastRead { machine, answer } => {
                self.know(*machine, now, answer);
                if *answer == Answer::Unknown {
                    self.silent.get_or_insert(*machine);
                }
            }
            Line::Nonsense { machine, why } => {
                let name = settings.name(*machine);
                self.blame(|| Finding::malformed(&name, why));
            }
            Line::Done if !self.done.contains(&node) => self.done.push(node),
            // From now on it may count, also if its client never lives to hear of it.
            Line::Sent(_, body) if node.0 >= settings.nodes && body.kind() == "add" => {
                self.added[1] += body.number("delta").unwrap_or(0);
            }
            Line::Done | Line::Text(_) | Line::Sent(..) | Line::Received(..) => {}
        }
    }

    fn look(
        &mut self,
        machine: NodeId,
        ask: Ask,
        heard: Time,
        answer: &Answer,
        settings: &Settings,
    ) {
        let name = settings.name(machine);
        match (ask, answer) {
            (Ask::Echo(number), Answer::Same(said)) if *said != echoed(number) => {
                self.blame(|| Finding::wrong_echo(&name, &echoed(number), said));
            }
            (Ask::Generate, Answer::Id(id)) => {
                let before = Rc::make_mut(&mut self.ids).insert(id.clone(), machine);
                if let Some(before) = before {
                    let before = settings.name(before);
                    let id = id.trim_matches('"');
                    self.twice.push(id.into());
                    self.blame(|| Finding::duplicate_id(&before, &name, id));
                }
            }
            (Ask::Broadcast(value), Answer::Done) => {
                let told = self.told.iter_mut().filter(|told| told.value == value);
                told.for_each(|told| told.is_confirmed = true);
            }
            (Ask::Add(delta), Answer::Done) => self.added[0] += delta,
            (Ask::Add(delta), Answer::Refused(_)) => self.added[1] -= delta,
            (Ask::ReadAll, answer) => self.know(machine, heard, answer),
            _ => {}
        }
    }

    /// A machine was asked at a time what it knows.
    fn know(&mut self, machine: NodeId, asked: Time, answer: &Answer) {
        let known = match answer {
            Answer::Values(values) => values.clone(),
            Answer::Value(value) => value.iter().copied().collect(),
            _ => return,
        };
        let misses = self.told.iter_mut();
        let misses = misses.filter(|told| told.taken <= asked && !known.contains(&told.value));
        misses.for_each(|told| told.missed = Some(asked));
        Rc::make_mut(&mut self.known).insert(machine.0, known);
    }

    /// Whether all clients have all their answers.
    pub fn is_over(&self, settings: &Settings) -> bool {
        self.done.len() == settings.clients() as usize
    }

    /// Keeps the verdict on a store's answers, which is there once the clients are done.
    pub fn decide(&mut self, operations: &[Operation], verdict: &Verdict, settings: &Settings) {
        self.verdict = Some(verdict.clone());
        if let Verdict::NotLinearizable { operation, .. } = verdict {
            let operation = &operations[*operation];
            let end = Time::from_nanos(operation.end.unwrap_or(operation.start));
            self.unexplained = Some((NodeId(operation.client as u32), end));
            let client = settings.name(NodeId(operation.client as u32));
            self.blame(|| Finding::not_linearizable(&client, operation, end, operations));
        }
    }

    pub fn needs_verdict(&self, settings: &Settings) -> bool {
        self.workload == Workload::LinKv && self.verdict.is_none() && self.is_over(settings)
    }

    /// How long the questions took; a broadcast, until every machine that was asked knew of it.
    pub fn latency(&self, share: f64) -> Span {
        if self.workload == Workload::Broadcast {
            let spread = |told: &Told| told.missed.map_or(Span::ZERO, |at| at.since(told.taken));
            let mut spread: Vec<_> = self.confirmed().map(spread).collect();
            spread.small_sort();
            let place = (spread.len() as f64 * share) as usize;
            return spread
                .get(place.min(spread.len().saturating_sub(1)))
                .copied()
                .unwrap_or_default();
        }
        let percentiles = self.latencies.percentiles().unwrap_or_default();
        if share > 0.5 {
            percentiles.p95
        } else {
            percentiles.p50
        }
    }

    /// Whether the machines did what the clients want, and why they did or not.
    pub fn verdict(&self, settings: &Settings) -> (bool, Finding) {
        match self.fault(settings) {
            Some(why) => (false, why),
            None if self.is_undecided(settings) => (false, Finding::undecided()),
            None => (true, Finding::passed(self.workload, self.asked())),
        }
    }

    /// Whether the checker gave up on a run that has no other fault.
    pub fn is_undecided(&self, settings: &Settings) -> bool {
        self.verdict == Some(Verdict::Undecided) && self.fault(settings).is_none()
    }

    /// The verdict as a liveness goal. An inconclusive run is not held against the program.
    pub fn goal(&self, settings: &Settings) -> Goal {
        let was_cut_short = self.workload.has_last_reads() && !self.had_time(settings);
        if !self.has_verdict(settings)
            || self.is_undecided(settings)
            || was_cut_short && self.wrong.is_none()
        {
            return Goal::Idle;
        }
        self.fault(settings).map_or(Goal::Met, |_| Goal::Missed)
    }

    /// Values that machines said they have.
    pub fn confirmed(&self) -> impl Iterator<Item = &Told> {
        self.told.iter().filter(|told| told.is_confirmed)
    }

    /// Every value that has reached a machine, whether or not its client knows that yet.
    pub fn taken(&self) -> &[Told] {
        &self.told
    }

    /// Looks at which machines are off, or cut off from others.
    pub fn observe(&mut self, world: &World<Node>) {
        let mut machines = (0..world.config().nodes).map(NodeId);
        let restarts = machines.clone().map(|id| world.life(id)).sum();
        let has_restarted = std::mem::replace(&mut self.restarts, restarts) != restarts;
        if has_restarted || world.network().has_cuts() || machines.any(|id| !world.is_up(id)) {
            self.trouble = world.now();
            // A machine that has crashed knows nothing any more.
            let gone = |node: &u32| !world.is_up(NodeId(*node));
            if self.known.keys().any(gone) {
                Rc::make_mut(&mut self.known).retain(|node, _| !gone(node));
            }
        }
    }

    /// Whether the machines had half of the quiet time, at least, to tell each other what they
    /// missed.
    fn had_time(&self, settings: &Settings) -> bool {
        let asked = Time::ZERO + STARTS + settings.lasts + settings.settle;
        asked.since(self.trouble) >= settings.settle.scaled(0.5)
    }

    /// What was added for certain.
    pub fn added(&self) -> i64 {
        self.added[0]
    }

    /// Whether an id was given more than once.
    pub fn is_given_twice(&self, id: &str) -> bool {
        self.twice.iter().any(|twice| **twice == *id)
    }

    /// Whether a count is wrong, once nothing more is added.
    pub fn is_miscounted(&self, count: i64, settings: &Settings) -> bool {
        let [certain, most] = self.added;
        self.is_over(settings) && !(certain..=most).contains(&count)
    }

    /// Whether there is anything to say already.
    pub fn has_verdict(&self, settings: &Settings) -> bool {
        self.workload != Workload::None && (self.wrong.is_some() || self.is_over(settings))
    }

    /// How many questions are over.
    pub fn asked(&self) -> u64 {
        self.answered + self.refused + self.unanswered
    }

    fn fault(&self, settings: &Settings) -> Option<Finding> {
        if self.workload == Workload::None {
            return Some(Finding::no_clients());
        }
        if let Some(why) = self.wrong(settings) {
            return Some(why);
        }
        if let Some(machine) = self.silent {
            let name = settings.name(machine);
            return Some(Finding::no_final_read(&name));
        }
        let (asked, answered) = (self.asked(), self.answered);
        if answered == 0 {
            return Some(Finding::no_response(self.is_over(settings)));
        }
        if !self.is_over(settings) {
            return Some(Finding::still_running());
        }
        if self.workload.has_last_reads() && !self.had_time(settings) {
            return Some(Finding::no_time_to_converge());
        }
        // A store that agrees may have to say no while machines fail.
        let share = if self.workload == Workload::LinKv {
            3
        } else {
            10
        };
        ((asked - answered) * share > asked).then(|| Finding::unavailable(asked - answered, asked))
    }

    /// What the machines said that is wrong, if they did; that they say nothing is another matter.
    pub fn wrong(&self, settings: &Settings) -> Option<Finding> {
        let at_the_end = || match self.workload {
            _ if !self.is_over(settings) || !self.had_time(settings) => None,
            _ if self.silent.is_some() => None,
            Workload::Broadcast => self.missing(settings),
            Workload::GCounter => self.miscounted(settings),
            _ => None,
        };
        self.wrong.clone().or_else(at_the_end)
    }

    /// A value that was confirmed and is not everywhere.
    fn missing(&self, settings: &Settings) -> Option<Finding> {
        let lost = self.confirmed().find_map(|told| {
            let lacks = |node: &NodeId| {
                let known = self.known.get(&node.0);
                known.is_none_or(|known| !known.contains(&told.value))
            };
            let lack: Vec<_> = (0..settings.nodes).map(NodeId).filter(lacks).collect();
            (!lack.is_empty()).then_some((told, lack))
        });
        lost.map(|(told, lack)| {
            let names: Vec<_> = lack.iter().map(|node| settings.name(*node)).collect();
            Finding::missing(&settings.name(told.machine), told.value, &names)
        })
    }

    /// A machine that counts too little or too much.
    fn miscounted(&self, settings: &Settings) -> Option<Finding> {
        let certain = self.added();
        let wrong = self.known.iter().find_map(|(node, known)| {
            let count = known.first().copied().unwrap_or(0);
            let name = settings.name(NodeId(*node));
            self.is_miscounted(count, settings).then_some((name, count))
        });
        wrong.map(|(name, count)| Finding::miscounted(&name, count, certain))
    }
}

#[cfg(test)]
mod tests;
