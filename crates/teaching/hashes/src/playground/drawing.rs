//! The open tab as HTML, for paper and for the speaker view, which have no canvas.

use faultline_systems::sharding::quality::{Avalanche, CollidingKeys, short_hex};
use faultline_systems::text::shortened;
use faultline_view::View;
use faultline_view::display::Size;
use faultline_view::mechanism::{Focus, Mechanism};
use faultline_view::svg::{self, escaped};
use faultline_view::theme::Theme;

use super::{Figure, Playground, Prefix};
use crate::{Results, Tab};

/// The size of one function's picture, at which its text is about 8 points on half of a page.
const SIDE_SIZE: Size = Size {
    width: 450.0,
    height: 340.0,
    scale: 1.0,
};
/// The most groups of colliding keys, or prefixes of a key, that are listed.
const MAX_ROWS: usize = 6;
const MAX_ROW_CHARS: usize = 44;

impl Playground {
    /// Both functions' results on the open tab, side by side in light colours; `None` until they
    /// are known.
    pub fn drawing(&self) -> Option<String> {
        let side = |row: usize| {
            let results = &self.rows[row];
            let body = match self.obstacle(results) {
                Some(obstacle) => line(&obstacle),
                None => self.side(results)?,
            };
            let title = escaped(&self.title(row));
            Some(format!("<div><b>{title}</b>{body}</div>"))
        };
        let sides = side(0)? + &side(1)?;
        Some(format!("<figure class='drawing sides'>{sides}</figure>"))
    }

    fn side(&self, results: &Results) -> Option<String> {
        Some(match self.setup.tab {
            Tab::Spread => {
                let figures = self.moved(results)?.map(figure).concat();
                picture(results.rebalance.as_ref()?.picture()) + &figures
            }
            Tab::Collisions => {
                let collisions = results.collisions.as_ref()?;
                let count = figure(Figure {
                    value: collisions.count_in_words(),
                    remark: format!("(chance would give {})", collisions.chance_in_words()),
                    is_bad: !collisions.is_good(),
                });
                let group = |group: &CollidingKeys| {
                    format!("{}: {}", short_hex(group.hash), group.keys.join(", "))
                };
                count + &rows(collisions.groups.iter().map(group))
            }
            Tab::Avalanche => picture(Mechanism::new(Avalanche::clone(
                results.avalanche.as_ref()?,
            ))),
            Tab::OneKey => {
                let lookup = self.lookup(results)?;
                let [ring, modulo] = lookup.owners?;
                let prefix = |prefix: &Prefix| format!("{} {}", prefix.character, prefix.hex);
                line(&format!(
                    "{}: node {ring} on a ring, node {modulo} with modulo",
                    lookup.hex
                )) + &rows(lookup.prefixes.iter().map(prefix))
            }
        })
    }
}

fn picture(mechanism: Mechanism) -> String {
    let view = View {
        mechanism,
        ..View::default()
    };
    svg::mechanism(&view, SIDE_SIZE, &Focus::default(), &Theme::LIGHT)
}

fn figure(figure: Figure) -> String {
    line(&format!("{} {}", figure.value, figure.remark))
}

fn line(text: &str) -> String {
    format!("<p>{}</p>", escaped(text))
}

fn rows(mut all: impl Iterator<Item = String>) -> String {
    let row = |text: String| {
        let text = escaped(&shortened(&text, MAX_ROW_CHARS));
        format!("<p><code>{text}</code></p>")
    };
    let listed: String = all.by_ref().take(MAX_ROWS).map(row).collect();
    listed + &all.next().map_or_else(String::new, |_| line("…"))
}
