//! Draws the inside of the app: the cached keys with their TTLs, and the requests that share a
//! query.

use faultline_runtime::Scene;
use faultline_runtime::panels::seconds;
use faultline_runtime::text::grouped;
use faultline_sim::Span;
use faultline_view::Tone;
use faultline_view::display::{Paint, Point, Rect, Stroke};
use faultline_view::mechanism::Pen;

use super::{FRESH, SHARED, STALE, paint_waiting};
use crate::stampede::cache::{Lookup, look_up};
use crate::stampede::process::{APP, Key, Protection};
use crate::stampede::{Stampede, nodes};

/// With more keys than this, bars are drawn for an evenly spaced sample.
const BARS_MAX: usize = 40;

pub(super) struct Cache {
    is_down: bool,
    protection: Protection,
    keys: usize,
    clients: usize,
    /// How long each sampled key stays fresh; none if it is not cached.
    ttls_left: Vec<Option<Span>>,
    ttl_max: Span,
    pub fresh: usize,
    /// Whether a request for the first key would get an expired value.
    pub serves_stale: bool,
    /// Requests that wait for another request's query.
    pub sharing: usize,
    pub hits: usize,
    is_locked: bool,
    /// The count of stale responses or early refreshes, or under other protections of queries in
    /// flight.
    tally: u64,
}

impl Cache {
    pub fn of(run: &Scene<Stampede>) -> Self {
        let settings = run.config();
        let app = nodes(run).1;
        let now = run.clock_of(APP);
        let is_down = run.is_down(APP);
        let keys = app.cache.len();
        let sample = app.cache.iter().step_by(keys.div_ceil(BARS_MAX));
        let ttls_left = sample.map(|entry| entry.map(|entry| entry.fresh_until.since(now)));
        let waiters = app
            .queries()
            .map(|query| query.waiters.len().saturating_sub(1));
        let jitter = u64::from(settings.protection == Protection::Jitter);
        Self {
            is_down,
            protection: settings.protection,
            keys,
            clients: settings.clients as usize,
            ttls_left: ttls_left.collect(),
            ttl_max: settings.ttl * (1 + jitter),
            fresh: app.fresh(now),
            serves_stale: look_up(app.cache[0], now, settings, 1.0) == Lookup::Stale,
            sharing: waiters.sum(),
            hits: run.counter("hits") as usize,
            is_locked: app
                .queries()
                .any(|query| query.holds_lock(now, settings.lease)),
            tally: match settings.protection {
                Protection::StaleLock => run.counter("stale"),
                Protection::Early => run.counter("early"),
                _ => app.queries().count() as u64,
            },
        }
    }

    pub fn describe(&self) -> String {
        let status = match (self.keys, self.ttls_left[0]) {
            _ if self.is_down => return "The cache is empty.".into(),
            (2.., _) => format!("{} of {} keys are fresh", self.fresh, self.keys),
            (_, None) => format!("{} is not cached", Key(0)),
            (_, Some(Span::ZERO)) => format!("{} has expired", Key(0)),
            (_, Some(left)) => format!("{} expires in {}", Key(0), seconds(left)),
        };
        match self.sharing {
            0 => format!("In the cache, {status}."),
            sharing => format!("In the cache, {status}. Requests sharing a query: {sharing}."),
        }
    }

    /// Its preferred height, in units.
    pub fn height(&self) -> f32 {
        match self.protection {
            Protection::SingleFlight => 19.0,
            _ => 12.0,
        }
    }

    pub fn paint(&self, within: Rect, pen: &mut Pen) {
        if self.is_down {
            return;
        }
        let (card, rest) = match self.protection {
            Protection::SingleFlight => {
                within.split_top((within.height * 0.36).max(4.3 * pen.unit))
            }
            _ => within.split_bottom(3.3 * pen.unit),
        };
        let tone = if self.fresh > 0 { FRESH } else { Tone::Muted };
        pen.list
            .rect(card, 0.4 * pen.unit, Some(Paint::new(tone, 0.1)), None);
        match self.keys {
            1 => self.paint_one_key(card.inset(0.4 * pen.unit, 0.2 * pen.unit), pen),
            _ => self.paint_many_keys(card.inset(0.3 * pen.unit, 0.3 * pen.unit), pen),
        }
        self.paint_misses(rest.split_top(0.4 * pen.unit).1, pen);
    }

    fn ttl_share(&self, left: Span) -> f32 {
        (left.as_secs_f64() / self.ttl_max.as_secs_f64()).min(1.0) as f32
    }

    fn paint_one_key(&self, card: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let left = self.ttls_left[0];
        let style = pen.body(Tone::Ink).bold().centered();
        pen.text(&Key(0).to_string(), card.at(0.5, 0.18), style);
        let (state, tone) = match left {
            None => ("not cached".to_owned(), Tone::Muted),
            Some(Span::ZERO) if self.serves_stale => ("stale".into(), STALE),
            Some(Span::ZERO) => ("expired".into(), Tone::Bad),
            Some(left) if pen.shows("ttl") => (format!("TTL {:.1} s", left.as_secs_f64()), FRESH),
            Some(_) => ("fresh".into(), FRESH),
        };
        let half_width = (card.width / 2.0).min(3.6 * unit);
        let chip = Rect::around(card.at(0.5, 0.56), half_width, 0.75 * unit);
        pen.entry(chip, &[&state], tone, left.is_some());
        if pen.shows("ttl") {
            let bar = Rect::around(card.at(0.5, 0.88), half_width, 0.2 * unit);
            pen.bar(bar, self.ttl_share(left.unwrap_or_default()), FRESH);
        }
    }

    /// Draws a bar for each key, as high as its remaining time to live.
    fn paint_many_keys(&self, card: Rect, pen: &mut Pen) {
        let (title, chart) = card.split_top(1.4 * pen.unit);
        let fresh = self.fresh;
        let keys = self.keys;
        let wordings = [
            &*format!("{fresh} of {keys} keys are fresh"),
            &format!("{fresh} of {keys} fresh"),
            &format!("{fresh} fresh"),
        ];
        let style = pen.small(Tone::Ink).bold().centered();
        pen.text_within(&wordings, title.at(0.5, 0.4), style, title.width);
        let count = self.ttls_left.len() as f32;
        for (is_fresh, tone) in [(true, FRESH), (false, Tone::Bad)] {
            let bars = self
                .ttls_left
                .iter()
                .enumerate()
                .filter_map(|(index, left)| {
                    let share = self.ttl_share(left.unwrap_or_default());
                    let foot = chart.at((index as f32 + 0.5) / count, 1.0);
                    let top = foot.moved(0.0, -(share * chart.height).max(3.0));
                    ((share > 0.0) == is_fresh).then_some((foot, top))
                });
            pen.list
                .segments(bars, Stroke::new(tone, chart.width / count * 0.7));
        }
    }

    /// Shows how the protection handles a miss.
    fn paint_misses(&self, rect: Rect, pen: &mut Pen) {
        let unit = pen.unit;
        let (name, count, label, tone) = match self.protection {
            Protection::None => ("No protection", self.tally, "querying", Tone::Ink),
            Protection::Jitter => ("TTL jitter", self.tally, "querying", Tone::Ink),
            Protection::Early => ("Early expiry", self.tally, "early", Tone::Ink),
            Protection::StaleLock => ("Serve stale", self.tally, "stale", STALE),
            Protection::SingleFlight => ("Single flight", self.sharing as u64, "sharing", SHARED),
        };
        let has_lock = matches!(
            self.protection,
            Protection::SingleFlight | Protection::StaleLock
        );
        if has_lock && !pen.shows("lock") {
            return;
        }
        let (title, rest) = rect.split_top(1.5 * unit);
        let shift = if has_lock { 0.55 * unit } else { 0.0 };
        let style = pen.small(Tone::Ink).bold().centered();
        let label = format!("{} {label}", grouped(count));
        let is_sharing = self.protection == Protection::SingleFlight;
        // In a low box, the count moves into the title to leave room for the waiting requests.
        let is_low = is_sharing && rect.height < 6.0 * unit;
        let name = if is_low {
            format!("Lock: {label}")
        } else {
            name.into()
        };
        let name = pen.text(&name, title.center().moved(shift, 0.0), style);
        if has_lock {
            paint_padlock(
                name.at(0.0, 0.5).moved(-0.7 * unit, 0.0),
                self.is_locked,
                pen,
            );
        }
        let (dots_area, foot) = if is_sharing {
            rest.split_bottom(if is_low { 0.0 } else { 1.3 * unit })
        } else {
            (rest, rest.split_top(1.3 * unit).0)
        };
        if is_sharing {
            let herd = self.clients.max(20);
            let slots = herd * self.sharing.div_ceil(herd).clamp(1, 4);
            paint_waiting(dots_area.inset(0.0, 2.0), self.sharing, slots, SHARED, pen);
        }
        if !is_low {
            let noun = match self.protection {
                Protection::Early if count == 1 => " refresh",
                Protection::Early => " refreshes",
                Protection::StaleLock if count == 1 => " response",
                Protection::StaleLock => " responses",
                _ => "",
            };
            let wordings = [&*format!("{label}{noun}"), &label];
            pen.text_within(
                &wordings,
                foot.center(),
                pen.small(tone).centered(),
                foot.width,
            );
        }
    }
}

/// Draws the lock as a padlock, which is open while no query holds it.
fn paint_padlock(center: Point, is_locked: bool, pen: &mut Pen) {
    let unit = pen.unit;
    let (tone, shift) = if is_locked {
        (Tone::Ink, 0.0)
    } else {
        (Tone::Muted, -0.3 * unit)
    };
    let body = Rect::around(center.moved(0.0, 0.15 * unit), 0.38 * unit, 0.28 * unit);
    let shackle = center.moved(shift, -0.2 * unit);
    pen.list
        .arc(shackle, 0.24 * unit, -0.3, 0.3, pen.outline(tone));
    pen.list.rect(body, 2.0, Some(tone.into()), None);
}
