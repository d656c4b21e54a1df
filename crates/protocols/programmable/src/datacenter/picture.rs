//! The results: how busy each machine was, the queues, and the search for the capacity.

use faultline_runtime::Scene;
use faultline_runtime::text::grouped;
use faultline_view::picture::*;
use faultline_view::{Tone, View};

use super::activity::Activity;
use super::process::RATE_MAX;
use super::program::Kind;
use super::users::{HOT_USER, User};
use super::{Attempt, DataCenter, charts, complete_percent, failure, latest, mechanism, score};
use crate::detail::with_detail;

/// The numbers of bars to try. The largest that fits is used.
const BAR_COUNTS: [usize; 3] = [12, 6, 2];
/// How many databases show their part of a profile, and how many of its comments.
const DATABASES_MAX: usize = 6;
const COMMENTS_MAX: usize = 3;

pub fn view(run: &Scene<DataCenter>) -> View {
    let results = Results::of(run);
    let (cluster, mechanism) = mechanism::view(run);
    View {
        headline: results.headline(),
        stage: results.stage(),
        cluster,
        mechanism,
        ..View::default()
    }
}

/// A run, and the simulation that its results are about.
struct Results<'a> {
    run: &'a Scene<DataCenter>,
    attempt: Option<&'a Attempt>,
}

impl<'a> Results<'a> {
    /// Picks the latest simulation or, once that has ended, the failed one with the lowest rate.
    fn of(run: &'a Scene<DataCenter>) -> Self {
        let attempts = &run.system.attempts;
        let last = attempts.last();
        let failed = attempts
            .iter()
            .filter(|attempt| attempt.ended.is_some() && !attempt.survived());
        let lowest_failed = failed.min_by(|a, b| a.rate.total_cmp(&b.rate));
        let is_over = last.and_then(|attempt| attempt.ended) < Some(run.now());
        let attempt = match last {
            Some(last) if last.ended.is_some() && is_over => lowest_failed.or(Some(last)),
            last => last,
        };
        Self { run, attempt }
    }

    /// The highest sustained rate or, if there is only one simulation, its rate and result.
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
            return self.lookup_headline(user);
        }
        let rate = attempt.rates();
        let failure = failure(self.run, attempt);
        if system.attempts.len() == 1 {
            let headline = figure(rate).and("requests/s");
            return match (failure, attempt.ended) {
                (Some(reason), _) => headline.and(":\n").and(reason).strong().tone(Tone::Bad),
                (None, Some(_)) if ok == sent => headline.and(format!(":\nall {ok} were answered")),
                (None, Some(_)) => headline.and(format!(":\n{ok} of {sent} were answered")),
                (None, None) => headline.and(format!(",\n{} answered so far", grouped(ok))),
            };
        }
        let sustained = grouped(system.rate_survived() as u64);
        let headline = figure(sustained).and(match attempt.ended {
            Some(_) => "requests/s sustained.\n",
            None => "requests/s sustained so far.\n",
        });
        match failure {
            Some(reason) => headline
                .and(format!("At {rate}, "))
                .and(reason)
                .strong()
                .tone(Tone::Bad),
            None => headline.and(format!("Latest trial: {rate} requests/s.")),
        }
    }

    /// The headline after a lookup: how many databases hold a user's profile, and whether it is
    /// whole.
    fn lookup_headline(&self, user: User) -> Block {
        let databases = self.run.system.all(Kind::Database);
        let parts = databases.filter_map(|id| self.run.disk(id).profiles.get(&user));
        let parts: Vec<u32> = parts.map(|profile| profile.updates).collect();
        // A database has the whole profile if it holds all of the user's acknowledged updates.
        // Comparing the databases with each other would not do, since a split profile may have
        // equal halves.
        let saved = self.run.system.saved.get(&user).copied().unwrap_or(0);
        let is_whole = parts.iter().all(|updates| *updates >= saved);
        match (parts.len(), is_whole) {
            (0, _) => figure("0")
                .and("databases hold\n")
                .and(format!("any of {user}'s profile"))
                .strong(),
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
        if let Some(user) = self.run.system.looked_up {
            return Picture::new(either(
                [true, false].map(|in_full| self.profile(user, in_full)),
            ));
        }
        // The price matters once there is more to buy than one worker and its database.
        let system = &self.run.system;
        let is_priced = system.machines.len() > 2
            && self.attempt.is_some_and(|attempt| attempt.ended.is_some());
        let note = if is_priced {
            format!(
                "A worker (W) counts as busy while waiting for a database (DB). These machines cost {} to buy.",
                dollars(system.cost())
            )
        } else {
            "W: worker. DB: database.".to_owned()
        };
        let note = text(note).quiet().size(TextSize::Small);
        let all = [self.charts().high(1.0)]
            .into_iter()
            .chain(self.formula())
            .chain([note]);
        Picture::new(column(all).gap(0.2))
    }

    /// The charts. Utilisation usually comes first. A lone worker's bar has no others to be
    /// compared with, so it comes first only if it explains why a single simulation failed.
    fn charts(&self) -> Block {
        let system = &self.run.system;
        let bars =
            BAR_COUNTS.map(|max_bars| chart(charts::utilisation(self.run, self.attempt, max_bars)));
        let bars = either(bars).high(1.0).wide(1.0);
        match (system.attempts.len(), system.all(Kind::Worker).count()) {
            (1, 1)
                if self
                    .attempt
                    .is_none_or(|attempt| failure(self.run, attempt).is_none()) =>
            {
                with_detail(chart(charts::queues(self.run)), bars)
            }
            (..=1, _) => with_detail(bars, chart(charts::queues(self.run))),
            // If every trial failed, the search ends with so little traffic that the bars are
            // empty, so the search's chart comes first.
            (_, workers) if workers == 1 || !system.attempts.iter().any(Attempt::survived) => {
                with_detail(chart(charts::search(system)), bars)
            }
            _ => with_detail(bars, chart(charts::search(system))),
        }
    }

    /// The line that is shown once a simulation is over. In the design challenge, which is a
    /// capacity search while machines crash, it gives the score and how that is computed.
    /// Elsewhere, with several databases, it says whether they split profiles.
    fn formula(&self) -> Option<Block> {
        let run = self.run;
        let system = &self.run.system;
        system.attempts.last()?.ended?;
        if system.looked_up.is_some() {
            return None;
        }
        if run.config().rate < RATE_MAX || !run.config().has_crashes() {
            self.run.system.all(Kind::Database).nth(1)?;
            let share = text(format!("{:.0}%", complete_percent(run))).strong();
            return Some(share.and(" of the profiles are complete.").quiet());
        }
        let best = system
            .best()
            .and_then(|(attempt, _)| Some((attempt.rate, attempt.outcome?)));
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

    /// Each database's part of a user's profile: its contents, or only its size.
    fn profile(&self, user: User, in_full: bool) -> Block {
        let run = self.run;
        let mut databases: Vec<_> = run.system.all(Kind::Database).collect();
        if databases.len() > DATABASES_MAX {
            databases.retain(|id| run.disk(*id).profiles.contains_key(&user));
        }
        let rows = databases.iter().take(DATABASES_MAX).map(|id| {
            let contents = match run.disk(*id).profiles.get(&user) {
                None => text(format!("no data for {user}")).quiet(),
                Some(profile) if in_full => {
                    let (fields, comments) = profile.shown();
                    let fields = fields
                        .iter()
                        .map(|(name, value)| format!("{name}: {value}"));
                    let comments = comments
                        .iter()
                        .take(COMMENTS_MAX)
                        .map(|comment| format!("“{comment}”"));
                    text(fields.chain(comments).collect::<Vec<_>>().join(", "))
                        .outlined(Activity::Saving.tone())
                }
                Some(profile) => text(format!("{} of the updates", profile.updates)),
            };
            [
                text(run.name(*id)).strong().node(run.name(*id)),
                contents.wide(1.0).high(1.0),
            ]
        });
        let heading = text(format!("What each database holds about {user}")).strong();
        let more = (databases.len() > DATABASES_MAX)
            .then(|| text(format!("and {} more", databases.len() - DATABASES_MAX)).quiet());
        let all = [heading, grid(rows).gap(0.4).high(databases.len() as f32)]
            .into_iter()
            .chain(more);
        column(all.chain([space().high(1.0)])).gap(0.4)
    }
}

/// A price in thousands of dollars, as "$17,000".
fn dollars(thousands: u64) -> String {
    format!("${}", grouped(thousands * 1_000))
}
