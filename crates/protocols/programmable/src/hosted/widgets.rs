//! The widgets that a program returns, as `crates/python/script/python/library/_widgets.py` encodes
//! them.
//!
//! A program can return anything, so reading never fails: a missing field reads as empty.

use std::any::Any;
use std::cell::RefCell;

use faultline_runtime::code::Datum;
use faultline_view::mechanism::Side;
use faultline_view::{Label, Tone};

use super::item::Item;

/// The most columns of a grid, or of a table on the stage.
pub const COLUMNS_MAX: usize = 16;

/// The items of a list, by position.
#[derive(Clone, Copy)]
pub struct Fields<'a>(&'a [Datum]);

impl<'a> Fields<'a> {
    pub fn of(list: &'a Datum) -> Self {
        match list {
            Datum::List(items) => Self(items),
            _ => Self(&[]),
        }
    }

    pub fn each(self) -> impl Iterator<Item = Self> + Clone {
        self.0.iter().map(Self::of)
    }

    pub fn list(self, index: usize) -> Self {
        self.0.get(index).map_or(Self(&[]), Self::of)
    }

    /// The item at an index, unless it is None.
    pub fn get(self, index: usize) -> Option<&'a Datum> {
        self.0
            .get(index)
            .filter(|item| !matches!(item, Datum::None))
    }

    /// A count, capped so that adding to it cannot overflow.
    pub fn whole(self, index: usize) -> usize {
        self.number(index).unwrap_or(0.0).min(1e9) as usize
    }

    pub const fn count(self) -> usize {
        self.0.len()
    }

    pub fn text(self, index: usize) -> &'a str {
        match self.0.get(index) {
            Some(Datum::Text(text)) => text,
            _ => "",
        }
    }

    pub fn number(self, index: usize) -> Option<f64> {
        match self.0.get(index)? {
            Datum::Int(number) => Some(*number as f64),
            Datum::Float(number) => Some(*number).filter(|number| number.is_finite()),
            _ => None,
        }
    }

    pub fn flag(self, index: usize) -> bool {
        self.0.get(index) == Some(&Datum::Bool(true))
    }

    /// A colour, if one is given.
    pub fn tone(self, index: usize) -> Option<Tone> {
        const SERIES: [&str; 7] = ["blue", "green", "orange", "purple", "sky", "olive", "grey"];
        let name = self.text(index);
        let member = SERIES.iter().position(|known| *known == name);
        let series = member.map(|member| Tone::Series(member as u8));
        series.or((name == "bad").then_some(Tone::Bad))
    }
}

/// A labelled line of a card.
#[derive(Clone, Debug)]
pub struct Row {
    pub label: Label,
    pub items: Vec<Item>,
}

/// The contents that a node shows on the stage.
#[derive(Clone, Debug, Default)]
pub struct Card {
    pub role: Label,
    pub tone: Option<Tone>,
    pub is_leader: bool,
    pub is_candidate: bool,
    pub is_filled: bool,
    pub rows: Vec<Row>,
    /// Whether the program returned an instance of the Python class `Look`, which styles the node's
    /// shape. Only a `Look` sets the fields below.
    pub is_look: bool,
    pub name: Label,
    pub caption: Label,
    pub value: Option<Item>,
    pub queue: Option<Item>,
    pub side: Option<Side>,
    pub is_durable: bool,
    pub is_crowd: bool,
    pub hides_timer: bool,
    pub is_hidden: bool,
}

impl Card {
    pub fn read(card: &Datum) -> Self {
        let fields = Fields::of(card);
        let row = |row: Fields| Row {
            label: row.text(0).into(),
            items: row.list(1).each().map(Item::read).collect(),
        };
        let look = fields.list(6);
        let item = |index| look.get(index).map(|item| Item::read(Fields::of(item)));
        Self {
            role: fields.text(0).into(),
            tone: fields.tone(1),
            is_leader: fields.flag(2),
            is_candidate: fields.flag(3),
            is_filled: fields.flag(4),
            rows: fields.list(5).each().map(row).collect(),
            is_look: look.count() > 0,
            name: look.text(0).into(),
            caption: look.text(1).into(),
            value: item(2),
            queue: item(3),
            side: match look.text(4) {
                "left" => Some(Side::Left),
                "right" => Some(Side::Right),
                "above" => Some(Side::Above),
                "below" => Some(Side::Below),
                _ => None,
            },
            is_durable: look.flag(5),
            is_crowd: look.flag(6),
            hides_timer: look.count() > 0 && !look.flag(7),
            is_hidden: look.flag(8),
        }
    }

    /// Replaces each part of this card by that of `other`, if the other's is longer.
    pub fn grow(&mut self, other: &Self) {
        let length = |items: &[Item]| items.iter().map(|item| item.length() + 1).sum::<usize>();
        for (current, other) in [
            (&mut self.role, &other.role),
            (&mut self.caption, &other.caption),
        ] {
            if other.len() > current.len() {
                current.clone_from(other);
            }
        }
        for (current, other) in [
            (&mut self.value, &other.value),
            (&mut self.queue, &other.queue),
        ] {
            if length(other.as_slice()) > length(current.as_slice()) {
                current.clone_from(other);
            }
        }
        // When a row with a new label appears, drop the rows that `other` no longer has, or they
        // would pile up.
        let has = |rows: &[Row], row: &Row| rows.iter().any(|other| other.label == row.label);
        if !other.rows.iter().all(|row| has(&self.rows, row)) {
            self.rows.retain(|current| has(&other.rows, current));
        }
        for row in &other.rows {
            match self
                .rows
                .iter_mut()
                .find(|current| current.label == row.label)
            {
                Some(current) if length(&current.items) >= length(&row.items) => {}
                Some(current) => current.clone_from(row),
                None => self.rows.push(row.clone()),
            }
        }
    }
}

/// Leaks a vector to get a `'static` slice. Equal vectors share one, so repeating a run leaks
/// nothing more.
pub fn interned<T: PartialEq + 'static>(value: Vec<T>) -> &'static [T] {
    thread_local! {
        static KNOWN: RefCell<Vec<&'static dyn Any>> = const { RefCell::new(Vec::new()) };
    }
    KNOWN.with_borrow_mut(|known| {
        let mut same_type = known.iter().filter_map(|any| any.downcast_ref::<Vec<T>>());
        if let Some(found) = same_type.find(|values| **values == value) {
            return found.as_slice();
        }
        let leaked: &'static Vec<T> = Box::leak(Box::new(value));
        known.push(leaked);
        leaked.as_slice()
    })
}
