//! Replaying one attempt at a goal, in a process of its own.

use std::rc::Rc;
use std::time::Duration;
use std::{process, thread};

use cpu_time::ProcessTime;
use faultline_lesson::Course;
use faultline_lesson::goals::{Board, Goal, Kind, Mark};
use faultline_lesson::incident::Incident;
use faultline_lesson::suite::Verdict;
use faultline_run::Run;
use faultline_session::Session;
use faultline_session::attempts::incidents::Shift;
use faultline_session::attempts::{Headless, Play, PlayError};
use faultline_session::sharing::Address;
use serde::{Deserialize, Serialize};

use crate::failure::{Failure, say};
use crate::jobs::{self, Work};
use crate::lint::Engine;

/// The hidden subcommand that replays one attempt.
pub const SUBCOMMAND: &str = "__attempt";
/// The limit on a replay's CPU time. The limits on steps and events normally end it much sooner,
/// unless a link has found a way around them.
const REPLAY_TIME_MAX: Duration = Duration::from_secs(300);

/// The runs in one hand-in, and the goals at which they may be attempts.
#[derive(Deserialize, Serialize)]
pub struct Attempt {
    runs: Vec<Run>,
    /// The goals, encoded with postcard as they are for the page. They cannot be sent as JSON,
    /// because their expressions can nest more deeply than the parser allows.
    goals: Vec<u8>,
    /// The incident that scores one of the goals, if any, in the same encoding as `goals`.
    incident: Vec<u8>,
    protocol: String,
}

/// The result of an attempt at one goal.
#[derive(Deserialize, Serialize)]
pub struct AttemptResult {
    pub goal: String,
    pub verdict: Verdict,
    pub found: String,
    pub seed: u64,
    pub at_ms: u64,
    pub schedule: Vec<(String, String)>,
    /// The link that replays the attempt; none if it could not be played to its end.
    pub link: Option<String>,
}

impl AttemptResult {
    pub fn unplayed(goal: &Goal, verdict: Verdict, found: String, seed: u64) -> Self {
        Self {
            goal: goal.id.clone(),
            verdict,
            found,
            seed,
            at_ms: 0,
            schedule: Vec::new(),
            link: None,
        }
    }
}

impl Attempt {
    pub fn new(
        runs: Vec<Run>,
        goals: &[Goal],
        incident: Option<&Incident>,
        protocol: &str,
    ) -> Self {
        let rewound = |run| Run {
            code: String::new(),
            at: 0,
            steps: 0,
            ..run
        };
        Self {
            runs: runs.into_iter().map(rewound).collect(),
            goals: postcard::to_vec(goals).expect("goals are plain data"),
            incident: postcard::to_vec(&incident).expect("an incident is plain data"),
            protocol: protocol.to_owned(),
        }
    }
}

/// One of an [`Attempt`]'s runs.
struct Candidate<'a> {
    run: &'a Run,
}

impl Candidate<'_> {
    /// The goal that the run names, or else the goals that start the same way as the run.
    fn goals<'g>(&self, all: &'g [Goal]) -> Vec<&'g Goal> {
        match all.iter().find(|goal| goal.id == self.run.step) {
            Some(named) => vec![named],
            None => all
                .iter()
                .filter(|goal| all.len() == 1 || self.starts_like(goal))
                .collect(),
        }
    }

    /// A copy of the run with the goal's own program, and with the goal's ID as its step.
    fn run_for(&self, goal: &Goal) -> Run {
        Run {
            code: goal.start.code.clone(),
            step: goal.id.clone(),
            ..self.run.clone()
        }
    }

    fn starts_like(&self, goal: &Goal) -> bool {
        Session::open(&Course::default(), self.run_for(goal))
            .is_ok_and(|mut session| Play::new(Rc::new(goal.clone()), &mut session).is_ok())
    }

    fn evaluate(&self, goal: &Goal, incident: Option<&Incident>) -> AttemptResult {
        self.replay(goal, incident).unwrap_or_else(|why| {
            let (verdict, heading) = match why {
                PlayError::Foul(_) => (Verdict::Failed, "Against the rules"),
                _ => (Verdict::Undecided, "No verdict"),
            };
            AttemptResult::unplayed(goal, verdict, format!("{heading}: {why}"), self.run.seed)
        })
    }

    fn replay(&self, goal: &Goal, incident: Option<&Incident>) -> Result<AttemptResult, PlayError> {
        let run = self.run_for(goal);
        let mut attempt = Headless::open(&Course::default(), goal, &run, Some(&Engine))?;
        let board = attempt.finish(&[], &mut |_| {})?;
        let session = attempt.session();
        let commands = session.commands().into_iter();
        let link = Address::of_saved(&session.saved(), false);
        let mut found = outcome(goal, &board);
        if let Some(incident) = incident.filter(|incident| incident.response == goal.id) {
            found += &format!(" {}", Shift::new(incident, session).score());
        }
        Ok(AttemptResult {
            goal: goal.id.clone(),
            verdict: if board.is_won() {
                Verdict::Passed
            } else {
                Verdict::Failed
            },
            found,
            seed: session.seed(),
            at_ms: session.now().as_nanos() / 1_000_000,
            schedule: commands
                .map(|command| (command.at.to_string(), command.text))
                .collect(),
            link: link.ok().map(|link| link.to_string()),
        })
    }
}

impl Work for Attempt {
    const SUBCOMMAND: &str = SUBCOMMAND;
    /// An error says that the run fits no goal.
    type Report = Result<AttemptResult, String>;

    fn perform(self) -> Result<Self::Report, Failure> {
        thread::spawn(|| {
            let start = ProcessTime::now();
            while start.elapsed() < REPLAY_TIME_MAX {
                thread::sleep(Duration::from_secs(1));
            }
            say("the replay exceeded the time limit");
            process::exit(1);
        });
        let goals: Vec<Goal> = postcard::from_bytes(&self.goals).map_err(Failure::refused)?;
        let incident: Option<Incident> =
            postcard::from_bytes(&self.incident).map_err(Failure::refused)?;
        if let Some(goal) = goals.first() {
            jobs::install(&goal.start.system, &self.protocol)?;
        }
        let mut results = Vec::new();
        for candidate in self.runs.iter().map(|run| Candidate { run }) {
            for goal in candidate.goals(&goals) {
                results.push((goal, candidate.evaluate(goal, incident.as_ref())));
            }
            if results
                .iter()
                .any(|(_, result)| result.verdict == Verdict::Passed)
            {
                break;
            }
        }
        // Several goals may start the same way, so the best result counts. Puzzles win ties,
        // because a link that names no goal most likely comes from a puzzle.
        let best = results.into_iter().min_by_key(|(goal, result)| {
            (result.verdict, result.link.is_none(), goal.puzzle.is_none())
        });
        Ok(best.map(|(_, result)| result).ok_or_else(|| {
            "it names no goal, and no goal has its seed, parameters and timeline".to_owned()
        }))
    }
}

/// The verdict as the page shows it to the learner, with the items that were missed.
fn outcome(goal: &Goal, board: &Board) -> String {
    let Some(verdict) = &board.verdict else {
        if goal.kind() == Kind::Diagnose {
            return "Unfinished: the cause was not found.".to_owned();
        }
        let decided = board.moves;
        let total = board.checklist.len();
        return format!("Unfinished: only {decided} of {total} decisions made.");
    };
    let missed = board
        .checklist
        .iter()
        .filter(|line| line.mark == Mark::Missed);
    let missed = missed
        .map(|line| &*line.says)
        .collect::<Vec<_>>()
        .join("; ");
    match goal.kind() {
        _ if verdict.is_won => verdict.heading.clone(),
        Kind::Break if board.moves == 0 => "Unfinished: no move was made.".to_owned(),
        // A design's reason already names the promise that was missed.
        Kind::Design => format!("{} {}", verdict.heading, verdict.reason),
        _ => format!("{} {} Missed: {missed}.", verdict.heading, verdict.reason),
    }
}
