//! Each tab's picture of one hash function.

use std::rc::Rc;

use faultline_hashes::{Figure, Lookup, PREFIXES_MAX, Playground, Prefix, Tab};
use faultline_systems::sharding::quality::{
    Avalanche, CollidingKeys, Collisions, Rebalance, short_hex,
};
use faultline_systems::text::{counted, grouped};
use faultline_view::View;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism::{self, Focus, Mechanism};
use faultline_view::theme::Theme;
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::workspace::code::editor::debugger_part;
use crate::workspace::picture::{Paintable, Still};

/// The open tab's picture for one of the two sides, once its results are there.
pub fn of(playground: &Playground, row: usize, theme: &'static Theme) -> Option<El> {
    let results = &playground.rows()[row];
    let canvas = |picture: Picture| {
        let label = picture.mechanism().describe().join(" ");
        el("div")
            .class("hash-picture")
            .child(html! { <Still<Picture> panel={Rc::new(picture)} {theme} {label} /> })
    };
    let scrolling = |list: El| {
        el("div")
            .class("hash-list")
            .set("tabindex", "0")
            .set("role", "group")
            .set("aria-label", playground.title(row))
            .child(list)
    };
    Some(match playground.setup().tab {
        Tab::Spread => {
            let rebalance = results.rebalance.clone()?;
            let figures = el("div")
                .class("hash-figures")
                .children(playground.moved(results)?.map(figure));
            canvas(Picture::Spread(rebalance)).child(figures)
        }
        Tab::Collisions => scrolling(collisions(results.collisions.as_ref()?)),
        Tab::Avalanche => canvas(Picture::Grid(results.avalanche.clone()?)),
        Tab::OneKey => scrolling(lookup(playground.lookup(results)?, row == 0)),
    })
}

/// A canvas's contents. Results never change, so they are compared by identity.
enum Picture {
    Spread(Rc<Rebalance>),
    Grid(Rc<Avalanche>),
}

impl Picture {
    fn mechanism(&self) -> Mechanism {
        match self {
            Self::Spread(rebalance) => rebalance.picture(),
            Self::Grid(avalanche) => Mechanism::new(Avalanche::clone(avalanche)),
        }
    }
}

impl PartialEq for Picture {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Spread(old), Self::Spread(new)) => Rc::ptr_eq(old, new),
            (Self::Grid(old), Self::Grid(new)) => Rc::ptr_eq(old, new),
            _ => false,
        }
    }
}

impl Paintable for Picture {
    fn paint(&self, size: Size, list: &mut DisplayList) {
        let view = View {
            mechanism: self.mechanism(),
            ..View::default()
        };
        mechanism::paint(&view, size, &Focus::default(), list);
    }
}

fn figure(figure: Figure) -> El {
    el("p")
        .class_if("hash-figure", figure.is_bad, "fault")
        .child(el("strong").text(figure.value))
        .text(format!(" {}", figure.remark))
}

fn collisions(collisions: &Collisions) -> El {
    let group = |group: &CollidingKeys| {
        let more = group.count - group.keys.len();
        let keys = el("td")
            .children(group.keys.iter().map(|key| el("code").text(key.clone())))
            .child_some(
                (more > 0).then(|| el("span").text(format!("and {} more", grouped(more as u64)))),
            );
        el("tr")
            .child(el("th").set("scope", "row").text(short_hex(group.hash)))
            .child(keys)
    };
    let unlisted = (collisions.shared_hashes - collisions.groups.len()) as u64;
    let rest = match unlisted {
        _ if collisions.count == 0 => "Every key has a hash of its own.".to_owned(),
        0 => String::new(),
        _ => format!(
            "{} shared too.",
            counted(unlisted, "more hash is", "more hashes are")
        ),
    };
    el("div")
        .child(figure(Figure {
            value: collisions.count_in_words(),
            remark: format!("chance would give {}", collisions.chance_in_words()),
            is_bad: !collisions.is_good(),
        }))
        .child(
            el("table")
                .class("hash-groups")
                .child(el("tbody").children(collisions.groups.iter().map(group))),
        )
        .child(el("p").class("muted").text(rest))
}

/// The picture of one key's lookup. If the function is traced and loops over its key, the picture
/// shows the loop's iterations instead of the key's prefixes.
fn lookup(lookup: Lookup, is_traced: bool) -> El {
    let row = |prefix: Prefix| {
        let bit = |is_set: bool| el("i").flag("data-set", is_set);
        let bits = el("span")
            .class("hash-bits")
            .children(prefix.bits.into_iter().map(bit));
        el("tr")
            .child(el("td").text(prefix.character.to_string()))
            .child(el("td").child(bits))
            .child(el("td").text(prefix.hex))
    };
    let caption = if lookup.has_more {
        format!("Each row hashes one more of the key's first {PREFIXES_MAX} characters.")
    } else {
        "Each row hashes one more character of the key.".to_owned()
    };
    let decimal = lookup.decimal.map(|number| format!(" = {number}"));
    let owners = lookup
        .owners
        .map(|[ring, modulo]| format!("Node {ring} on a ring, node {modulo} with modulo"));
    el("div")
        .child(
            el("p")
                .class("hash-value")
                .child(el("strong").text(lookup.hex))
                .text(decimal.unwrap_or_default()),
        )
        .child(el("p").text(owners.unwrap_or_default()))
        .child_some(is_traced.then(|| debugger_part("hash")))
        .child(
            el("table")
                .class("hash-prefixes")
                .child(el("caption").text(caption))
                .child(el("tbody").children(lookup.prefixes.into_iter().map(row))),
        )
}
