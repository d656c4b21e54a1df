//! What there is to see: lines that fill, workers that work, save or wait, and the databases that
//! they wait for.

use faultline_runtime::Scene;
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::{self, *};
use faultline_view::{Label, Tone, View};

use super::process::{CONNECTIONS, Database, Node, QUEUE_MAX, RATE_MAX, USERS, Worker};
use super::program::Kind;
use super::users::{HOT_USER, User};
use super::{Attempt, DataCenter, complete_percent, failure, latest, mechanism, price, score};

/// Up to so many machines of a kind are shown.
const SHOWN: usize = 10;
/// Of no more workers, each has a box with two lines of words.
const FEW: usize = 5;
/// Up to so many comments of a user's are shown.
const COMMENTS: usize = 3;
/// Users' colours, without the palette's grey and black.
const COLOURS: u16 = 6;
const DATABASE: Tone = Tone::Series(0);

/// What a worker does.
#[derive(Clone, Copy, PartialEq)]
pub enum Does {
    Nothing,
    Works,
    Saves,
    /// For a database that is busy, down, or has not received its save.
    Waits,
}

impl Does {
    /// What it spends time with, in the order in which a worker counts it.
    pub const ALL: [Self; 3] = [Self::Works, Self::Saves, Self::Waits];

    /// What a worker does among these nodes.
    pub fn of(nodes: &[Node], id: NodeId, now: Time, is_down: &dyn Fn(NodeId) -> bool) -> Self {
        let (Node::Worker(worker), false) = (&nodes[id.index()], is_down(id)) else {
            return Self::Nothing;
        };
        let serves = |database: &NodeId| match &nodes[database.index()] {
            Node::Database(up) if !is_down(*database) => (0..CONNECTIONS).any(|connection| {
                let job = up.station.serving(connection, now).next();
                job.is_some_and(|(job, _)| job.about.0 == id)
            }),
            _ => false,
        };
        match worker.current.map(|current| current.unsaved) {
            None => Self::Nothing,
            Some(None) => Self::Works,
            Some(_) if worker.saves_in.iter().any(serves) => Self::Saves,
            Some(_) => Self::Waits,
        }
    }

    pub const fn word(self) -> &'static str {
        match self {
            Self::Nothing => "idle",
            Self::Works => "working",
            Self::Saves => "saving",
            Self::Waits => "waiting",
        }
    }

    pub const fn tone(self) -> Tone {
        match self {
            Self::Nothing => Tone::Hair,
            Self::Works => Tone::Series(1),
            Self::Saves => DATABASE,
            Self::Waits => Tone::Series(2),
        }
    }

    fn sign(self) -> Block {
        let shape = match self {
            Self::Waits => Sign::Pause,
            _ => Sign::Dot,
        };
        sign(shape, self.tone())
    }
}

pub fn view(run: &Scene<DataCenter>) -> View {
    let moment = Moment::of(run);
    let (cluster, mechanism) = mechanism::view(run);
    View {
        headline: moment.headline(),
        stage: moment.stage(),
        cluster,
        mechanism,
        ..View::default()
    }
}

/// The machines as they are now, or as they were when a line overflowed.
struct Moment<'a> {
    run: &'a Scene<DataCenter>,
    attempt: Option<&'a Attempt>,
    nodes: &'a [Node],
    /// The machine that was busy for longest.
    busiest: Option<NodeId>,
}

impl<'a> Moment<'a> {
    /// After a simulation that all survived, the least traffic that was too much is of interest.
    fn of(run: &'a Scene<DataCenter>) -> Self {
        let attempts = &run.system.attempts;
        let last = attempts.last();
        let failed = attempts
            .iter()
            .filter(|one| one.ended.is_some() && !one.survived());
        let least = failed.min_by(|one, other| one.rate.total_cmp(&other.rate));
        let is_over = last.and_then(|one| one.ended) < Some(run.now());
        let attempt = match last {
            Some(last) if last.ended.is_some() && is_over => least.or(Some(last)),
            last => last,
        };
        let overflow = attempt.and_then(|one| one.overflow.as_ref());
        let nodes = overflow.map_or(run.nodes(), |overflow| &overflow.nodes);
        let busy = run
            .ids()
            .filter_map(|id| Some((id, attempt?.busy_percent(id, run.now()))));
        let busiest = busy
            .filter(|one| one.1 > 0.0)
            .max_by(|one, other| one.1.total_cmp(&other.1));
        Self {
            run,
            attempt,
            nodes,
            busiest: busiest.map(|(id, _)| id),
        }
    }

    /// The machines of a kind, in the order in which they were bought.
    fn of_kind(&self, kind: Kind) -> impl Iterator<Item = NodeId> {
        let machines = self.run.system.all(kind);
        machines.filter(|id| id.index() < self.nodes.len())
    }

    fn is_down(&self, id: NodeId) -> bool {
        let overflow = self.attempt.and_then(|one| one.overflow.as_ref());
        overflow.map_or(self.run.is_down(id), |one| one.down.contains(&id))
    }

    fn spent_percent(&self, id: NodeId) -> [f64; 3] {
        self.attempt
            .map_or([0.0; 3], |one| one.spent_percent(id, self.run.now()))
    }

    fn worker(&self, id: NodeId) -> Option<&'a Worker> {
        match &self.nodes[id.index()] {
            Node::Worker(worker) => Some(worker),
            _ => None,
        }
    }

    fn database(&self, id: NodeId) -> Option<&'a Database> {
        match &self.nodes[id.index()] {
            Node::Database(database) => Some(database),
            _ => None,
        }
    }

    fn does(&self, id: NodeId) -> Does {
        Does::of(self.nodes, id, self.run.now(), &|id| self.is_down(id))
    }

    /// How much traffic the machines cope with; of a single simulation, how much there is.
    fn headline(&self) -> Block {
        let system = &self.run.system;
        let (_, [sent, ok]) = latest(self.run);
        let Some(attempt) = self.attempt else {
            let machines = match system.machines.len() {
                1 => "for one machine.\nNo simulation has run yet.".to_owned(),
                count => format!("for {count} machines.\nNo simulation has run yet."),
            };
            return figure(dollars(system.cost())).and(machines);
        };
        if let Some(user) = system.looked_up {
            return self.told_by(user);
        }
        let rate = grouped(attempt.rate as u64);
        let failure = failure(self.run, attempt);
        if system.attempts.len() == 1 {
            let words = figure(rate).and("requests/s");
            return match (failure, attempt.ended) {
                (Some(why), _) => words.and(":\n").and(why).strong().tone(Tone::Bad),
                (None, Some(_)) if ok == sent => words.and(format!(":\nall {ok} were answered")),
                (None, Some(_)) => words.and(format!(":\n{ok} of {sent} were answered")),
                (None, None) => words.and(format!(",\n{} answered so far", grouped(ok))),
            };
        }
        let copes = grouped(system.rate_survived() as u64);
        let words = figure(copes).and(match attempt.ended {
            Some(_) => "requests/s sustained.\n",
            None => "requests/s sustained so far.\n",
        });
        let words = match failure {
            Some(why) => words
                .and(format!("At {rate}, "))
                .and(why)
                .strong()
                .tone(Tone::Bad),
            None => words.and(format!("Latest trial: {rate} requests/s.")),
        };
        row([words.wide(1.0), tries(&system.attempts).optional()])
    }

    /// How many databases know something of a user, and whether that is all.
    fn told_by(&self, user: User) -> Block {
        let databases = self.of_kind(Kind::Database);
        let parts = databases.filter_map(|id| self.run.disk(id).profiles.get(&user));
        let parts: Vec<u32> = parts.map(|profile| profile.updates).collect();
        let most = parts.iter().max().copied().unwrap_or(0);
        // Copies have the same updates.
        let is_whole = parts.iter().all(|updates| *updates == most);
        match (parts.len(), is_whole) {
            (1, _) => figure("1")
                .and("database holds\n")
                .and(format!("all of {user}'s profile"))
                .strong(),
            (count, true) => figure(count.to_string())
                .and("databases each hold\n")
                .and(format!("all of {user}'s profile"))
                .strong(),
            (count, false) => figure(count.to_string())
                .and("databases each hold\n")
                .and(format!("part of {user}'s profile"))
                .strong()
                .tone(Tone::Bad),
        }
    }

    fn stage(&self) -> Picture {
        let workers: Vec<NodeId> = self.of_kind(Kind::Worker).collect();
        let (most, few) = (self.shown(&workers, SHOWN), self.shown(&workers, FEW));
        let layouts = [
            (&most, (most.len() <= FEW, true)),
            (&most, (false, true)),
            (&few, (false, true)),
            (&most, (false, false)),
            (&few, (false, false)),
        ];
        let layouts = layouts.map(|(shown, looks)| {
            let more = workers.len() - shown.len();
            let more = (more > 0).then(|| text(format!("and {more} more")).quiet().centred());
            column(
                [self.columns(&workers, shown, looks).high(1.0)]
                    .into_iter()
                    .chain(more),
            )
            .gap(0.1)
            .high(1.0)
        });
        let all = [either(layouts).high(1.0), self.time_spent(&workers)];
        let picture = Picture::new(column(all.into_iter().chain(self.formula())).gap(0.3));
        self.links(&most).into_iter().fold(picture, Picture::link)
    }

    /// Once a simulation is over: the score and how it comes about in the design challenge, which is
    /// a capacity search while machines crash; elsewhere, whether several databases split profiles.
    fn formula(&self) -> Option<Block> {
        let (run, system) = (self.run, &self.run.system);
        system.attempts.last()?.ended?;
        if system.looked_up.is_some() {
            return None;
        }
        if run.config().rate < RATE_MAX || !run.config().has_crashes() {
            self.of_kind(Kind::Database).nth(1)?;
            let share = text(format!("{:.0}%", complete_percent(run))).strong();
            return Some(share.and(" of the profiles are complete.").quiet());
        }
        let best = system
            .best()
            .and_then(|(one, _)| Some((one.rate, one.outcome?)));
        let formula = match best {
            None => ": the design has not survived any simulation.".to_owned(),
            Some((_, outcome)) if outcome.scatters_hot_key => format!(
                ": {HOT_USER}'s profile is scattered, and {:.0}% of all profiles are complete.",
                outcome.complete_percent
            ),
            Some((rate, outcome)) => format!(
                " = {rate:.0}/s × {:.0}% answered × {:.0}% complete profiles − {:.1} for cost{}",
                outcome.answered * 100.0,
                outcome.complete_percent,
                system.cost() as f64 / 10.0,
                if score(run) > 0.0 {
                    ""
                } else {
                    " (never below 0)"
                },
            ),
        };
        let score = text(format!("Score {:.0}", score(run))).strong();
        Some(score.and(formula).quiet())
    }

    /// Lines, workers and databases side by side: where there is room for it, with what workers do
    /// for whom, and with who sends the requests.
    fn columns(
        &self,
        workers: &[NodeId],
        shown: &[NodeId],
        (is_large, is_wide): (bool, bool),
    ) -> Block {
        let databases: Vec<NodeId> = self.of_kind(Kind::Database).collect();
        let person = if is_wide { Sign::Person } else { Sign::Dot };
        let line = head("Queue", format!("up to {QUEUE_MAX}"));
        let heads = [line, bought(Kind::Worker, workers), space()];
        let rows = shown.iter().map(|id| {
            let worker = match is_large {
                true => self.box_of(*id, shown.len()),
                false => self.small_box_of(*id),
            };
            // Wires have the room between workers and databases.
            let wires = space().wide(if is_wide { 0.5 } else { 0.2 }).high(1.0);
            [self.line(*id, person).wide(1.7), worker.wide(2.0), wires]
        });
        let rows = [heads].into_iter().chain(rows);
        let last = databases.iter().take(shown.len().max(FEW));
        let last = last.map(|id| self.shown_database(*id, databases.len()));
        let last = [bought(Kind::Database, &databases)].into_iter().chain(last);
        let gap = if is_large { 0.5 } else { 0.25 };
        let profiles = self.run.system.looked_up.is_some();
        let columns = [
            grid(rows).gap(gap).wide(4.2),
            column(last).gap(gap).wide(if profiles { 2.4 } else { 1.4 }),
        ];
        let entry = is_wide.then(|| self.entry().wide(0.8));
        row(entry.into_iter().chain(columns)).gap(if is_wide { 0.8 } else { 0.2 })
    }

    /// The first workers, and the one whose line overflows.
    fn shown(&self, workers: &[NodeId], most: usize) -> Vec<NodeId> {
        let mut shown: Vec<NodeId> = workers.iter().copied().take(most).collect();
        let overflows = self.attempt.and_then(|one| one.overflow.as_ref());
        if let (Some(overflow), Some(last)) = (overflows, shown.last_mut()) {
            *last = (*last).max(overflow.worker);
        }
        shown
    }

    /// Where requests come in: a balancer, or the users themselves.
    fn entry(&self) -> Block {
        let rate = self.attempt.map_or(0.0, |attempt| attempt.rate);
        let rate = text(grouped(rate as u64))
            .strong()
            .and("\nrequests/s")
            .quiet();
        let balancers: Vec<NodeId> = self.of_kind(Kind::Balancer).collect();
        let circle = |words: Label| text(words).strong().round().outlined(Tone::Ink);
        if balancers.is_empty() {
            let users = circle("Users".into()).named("users");
            return column([head("", String::new()), in_the_middle([users, rate])]);
        }
        let machines = balancers.iter().take(SHOWN).map(|id| {
            let name = self.run.name(*id);
            in_the_middle([circle(name.clone()).node(name), rate.clone()])
        });
        let head = bought(Kind::Balancer, &balancers);
        column([head].into_iter().chain(machines))
    }

    /// The people in a worker's line, each in their colour.
    fn line(&self, id: NodeId, person: Sign) -> Block {
        let waiting = self
            .worker(id)
            .into_iter()
            .flat_map(|worker| &worker.waiting);
        let people =
            waiting.map(|one| group(1, Tone::Series((one.user.0 % COLOURS) as u8)).sign(person));
        let line = queue(QUEUE_MAX as u32, people);
        let line = line
            .soft()
            .round()
            .named(format!("line {}", self.run.name(id)));
        match self.worker(id).and_then(|worker| worker.overflowed) {
            Some(_) => line.outlined(Tone::Bad).line(Line::Thick),
            None => line,
        }
    }

    /// A worker, what it does and for whom.
    fn box_of(&self, id: NodeId, of: usize) -> Block {
        let name = self.run.name(id);
        let title = text(name.clone()).strong();
        if self.is_down(id) {
            let words = [title, text("is down").strong().tone(Tone::Bad)];
            return row(words).outlined(Tone::Bad).line(Line::Dashed).node(name);
        }
        let size = if of == 1 {
            TextSize::Large
        } else {
            TextSize::Body
        };
        let does = self.does(id);
        let user = self.worker(id).and_then(|worker| worker.current);
        let user = user.map_or(String::new(), |current| current.request.user.to_string());
        let word = text(does.word()).strong().size(size);
        let word = if does == Does::Nothing {
            word.quiet()
        } else {
            word
        };
        let words = column([word, text(user).quiet().size(size)])
            .gap(0.0)
            .wide(1.0);
        let words = row([title.size(size), does.sign(), words]).gap(0.5);
        let all = column([words, self.bar(id)]).gap(0.2);
        all.outlined(Tone::Ink).node(name)
    }

    /// The same in one line: the colours' words are beneath the picture.
    fn small_box_of(&self, id: NodeId) -> Block {
        let name = self.run.name(id);
        let title = text(name.clone()).strong();
        match self.is_down(id) {
            true => title.and(" is\u{a0}down").tone(Tone::Bad).node(name),
            false => row([title, self.does(id).sign(), self.bar(id).wide(1.0)])
                .gap(0.3)
                .node(name),
        }
    }

    /// How busy a machine is, as a bar with a part for each thing that it does; the fullest is marked.
    fn bar(&self, id: NodeId) -> Block {
        let mut parts = vec![(0.0, 100.0, space().filled(Tone::Hair))];
        let mut busy: f64 = 0.0;
        for (does, spent) in Does::ALL.iter().zip(self.spent_percent(id)) {
            let from = busy;
            busy = (busy + spent).min(100.0);
            parts.extend((busy > from).then(|| (from, busy, space().filled(does.tone()))));
        }
        // Equally wide, so that the bars are.
        let percent = text(format!("{busy:\u{2007}>2.0}%"));
        let percent = match self.busiest == Some(id) {
            true => percent.strong().tone(Tone::Bad),
            false => percent,
        };
        row([track(0.0, 100.0, parts).wide(1.0), percent])
            .gap(0.3)
            .high(0.0)
    }

    /// The same of all workers together, in words, and who is busiest.
    fn time_spent(&self, workers: &[NodeId]) -> Block {
        let busiest = self.busiest.map(|id| {
            let words = format!("Busiest:\u{a0}{}.", self.run.name(id));
            text(words).strong().tone(Tone::Bad)
        });
        let heads: Vec<Block> = busiest
            .into_iter()
            .chain([text("Workers:").quiet()])
            .collect();
        let share = |(place, does): (usize, &Does)| {
            let spent = workers
                .iter()
                .fold(0.0, |sum, id| sum + self.spent_percent(*id)[place]);
            let percent = spent / workers.len().max(1) as f64;
            let swatch = does.sign().says("");
            let percent = text(format!("{percent:.0}%")).strong();
            row([swatch, text(does.word()), percent]).gap(0.28)
        };
        let shares: Vec<Block> = Does::ALL.iter().enumerate().map(share).collect();
        row([row(heads).gap(0.5), row(shares).gap(0.5)])
            .gap(0.3)
            .wraps()
    }

    /// How busy a database is, and how many updates it saves at once.
    fn shown_database(&self, id: NodeId, of: usize) -> Block {
        let name = self.run.name(id);
        let title = text(name.clone()).strong();
        if self.is_down(id) && of > 2 {
            return title
                .and(" is\u{a0}down")
                .tone(Tone::Bad)
                .high(1.0)
                .node(name);
        }
        if self.is_down(id) {
            let words = column([title, text("is down").strong().tone(Tone::Bad)]);
            return words
                .outlined(Tone::Bad)
                .line(Line::Dashed)
                .high(1.0)
                .wide(1.0)
                .node(name);
        }
        if let Some(user) = self.run.system.looked_up {
            let (between, size) = match of {
                1 => ("\n", TextSize::Large),
                _ => (" ", TextSize::Body),
            };
            let knows = title
                .clone()
                .and(between)
                .and(self.profile(id, user, between))
                .size(size);
            let short = match self.run.disk(id).profiles.get(&user) {
                Some(profile) => title.and(format!(" {user} ×{}", profile.updates)),
                None => title.and(" no data").quiet(),
            };
            let knows = [knows, short].map(|one| one.outlined(DATABASE).high(1.0).wide(1.0));
            return either(knows).high(1.0).wide(1.0).node(name);
        }
        let busy = self.database(id).map_or(0, |one| one.station.busy());
        let taken = match busy {
            0 => "both free",
            1 => "one in use",
            _ => "both in use",
        };
        let connections = text(format!("2 connections,\n{taken}"));
        let large = in_the_middle([
            title.clone().size(TextSize::Large),
            self.bar(id).wide(1.0),
            connections,
        ]);
        let in_use = title.clone().and(format!(" {busy}/2 connections"));
        let middle = column([in_use, self.bar(id)]).gap(0.1);
        let boxes = [large, middle].map(|one| one.outlined(DATABASE).high(1.0).wide(1.0));
        let small = row([title, self.bar(id).wide(1.0)])
            .gap(0.3)
            .wide(1.0)
            .high(1.0);
        either(boxes.into_iter().chain([small]))
            .high(1.0)
            .wide(1.0)
            .node(name)
    }

    /// What a database knows of somebody.
    fn profile(&self, id: NodeId, user: User, between: &str) -> String {
        let Some(profile) = self.run.disk(id).profiles.get(&user) else {
            return format!("no data for {user}");
        };
        let (fields, comments) = profile.shown();
        let fields = fields
            .iter()
            .map(|(name, value)| format!("{name}: {value}"));
        let comments = comments
            .iter()
            .take(COMMENTS)
            .map(|words| format!("“{words}”"));
        let all: Vec<String> = fields.chain(comments).collect();
        all.join(if between == "\n" { "\n" } else { ", " })
    }

    /// From where requests come in to the lines, and from the workers to what they save in.
    fn links(&self, shown: &[NodeId]) -> Vec<Link> {
        let mut links = Vec::new();
        let line = |id: &NodeId| format!("line {}", self.run.name(*id));
        for id in self.of_kind(Kind::Balancer) {
            if let Node::Balancer(balancer) = &self.nodes[id.index()] {
                let name = self.run.name(id);
                let to = balancer.to.iter().filter(|to| shown.contains(to));
                links.extend(to.map(|to| link(name.clone(), line(to)).tone(Tone::Hair)));
            }
        }
        if let (Node::Users(users), true) = (&self.nodes[USERS.index()], links.is_empty()) {
            links.extend(
                users
                    .entry()
                    .map(|to| link("users", line(&to)).tone(Tone::Hair)),
            );
        }
        for id in shown {
            let does = self.does(*id);
            let look = match does {
                Does::Saves => Line::Thick,
                Does::Waits => Line::Dotted,
                _ => Line::Thin,
            };
            let databases = self.worker(*id).into_iter().flat_map(|one| &one.saves_in);
            links.extend(databases.map(|to| {
                let wire = link(self.run.name(*id), self.run.name(*to));
                let tone = if look == Line::Thin {
                    Tone::Hair
                } else {
                    does.tone()
                };
                wire.tone(tone).line(look)
            }));
        }
        links
    }
}

fn head(words: &str, below: String) -> Block {
    // Heads are equally high.
    text(words.replace(' ', "\u{a0}"))
        .strong()
        .and(format!("\n{below}"))
        .quiet()
}

/// A price in thousands of dollars, as "$17,000".
fn dollars(thousands: u64) -> String {
    format!("${}", grouped(thousands * 1_000))
}

/// How many machines of a kind there are, and what they cost together.
fn bought(kind: Kind, machines: &[NodeId]) -> Block {
    let words = match machines.len() {
        1 => format!("1 {}", kind.name()),
        count => format!("{count} {}s", kind.name()),
    };
    head(&words, dollars(machines.len() as u64 * price(kind)))
}

/// The simulations one after the other: with how much traffic, and whether the machines coped.
fn tries(attempts: &[Attempt]) -> Block {
    let shown = &attempts[attempts.len().saturating_sub(SHOWN)..];
    let marks = shown.iter().map(|one| {
        let (sign, tone) = match (one.survived(), one.ended) {
            (false, Some(_)) => (Sign::Cross, Tone::Bad),
            (true, _) => (Sign::Check, Tone::Ok),
            (false, None) => (Sign::Dot, Tone::Muted),
        };
        let rate = text(grouped(one.rate as u64)).strong().tone(tone);
        column([picture::sign(sign, tone).centred(), rate.centred()]).gap(0.1)
    });
    let count = match attempts.len() {
        all @ ..=SHOWN => format!("Capacity search: {all} trials"),
        all => format!("Capacity search: last {SHOWN} of {all} trials"),
    };
    column([text(count).quiet(), row(marks).gap(0.5)]).gap(0.3)
}

/// Something in the middle of a higher place.
fn in_the_middle(blocks: impl IntoIterator<Item = Block>) -> Block {
    let [above, below] = [1.0, 1.0].map(|part| space().high(part));
    let blocks = blocks.into_iter().map(Block::centred);
    column([above].into_iter().chain(blocks).chain([below]))
        .gap(0.3)
        .high(1.0)
}
