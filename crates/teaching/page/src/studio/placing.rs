//! Where things are on the stage, and where a dragged part would go.

use faultline_studio::design::{Design, Item, Kind};
use faultline_studio::picture::{self, Layout};
use faultline_view::display::{Bounds, Point, Size};

use super::zoom::{Scale, Zoom, is_clearer_below};
use super::{Edit, EditRules};

/// How far from a connection a click still hits it, and how far a dropped part does.
const MAX_CLICK_DISTANCE: f32 = 10.0;
const MAX_DROP_DISTANCE: f32 = 40.0;
/// The size below which the stage counts as a phone's. The picture is then laid out for at least
/// this height, and scrolls. Otherwise opening a sheet of settings would shorten the stage, and the
/// layout would turn sideways.
const PHONE_SIZE: Size = Size::new(500.0, 290.0);
/// A design with no more parts than this needs no zoom.
const SMALL_DESIGN_MAX_PARTS: usize = 5;

/// The stage's size in the picture's units, and what is being dragged over it.
#[derive(Default)]
pub struct Board {
    pub(super) available: Option<Size>,
    pub(super) canvas: Option<Size>,
    pub(super) scale: Scale,
    /// Where the dragged part may go.
    drop_targets: Option<Vec<Item>>,
    /// The item that the dragged part is over.
    hovered: Option<Item>,
}

impl Board {
    /// The picture's size and layout, once the browser has measured it.
    pub fn layout(&self, design: &Design) -> Option<(Size, Layout)> {
        self.canvas.map(|size| (size, Layout::new(design, size)))
    }

    /// The width and the height that the picture needs, where that is more than there is room for.
    pub fn overflow(&self, design: &Design) -> [Option<f32>; 2] {
        self.sizes(design)
            .map_or([None; 2], |(legible, available)| {
                self.scale.overflow(legible, available)
            })
    }

    /// The smallest size at which the design is legible, and the size available.
    fn sizes(&self, design: &Design) -> Option<(Size, Size)> {
        let available = self.available?;
        let mut legible = picture::needed(design, available);
        if legible != available
            && available.width < PHONE_SIZE.width
            && available.height < PHONE_SIZE.height
        {
            legible = picture::needed(design, Size::new(available.width, PHONE_SIZE.height));
        }
        Some((legible, available))
    }

    /// The zoom buttons, each with whether it would change anything. A small design has none.
    pub fn zooms(&self, design: &Design) -> Option<[(Zoom, bool); 3]> {
        let is_small =
            design.parts.len() <= SMALL_DESIGN_MAX_PARTS && self.scale == Scale::default();
        let (legible, available) = (!is_small).then(|| self.sizes(design))??;
        Some(
            [Zoom::Out, Zoom::In, Zoom::Fit]
                .map(|zoom| (zoom, self.scale.after(zoom, legible, available).is_some())),
        )
    }

    /// Whether the whole design is in view and legible, with no zoom to undo.
    pub fn fits_unzoomed(&self, design: &Design) -> bool {
        self.scale == Scale::default()
            && self.sizes(design).is_none_or(|(legible, available)| {
                self.scale.overflow(legible, available) == [None; 2]
            })
    }

    /// Whether the zoom buttons go at the bottom. This does not depend on the zoom, so they stay
    /// under the pointer.
    pub fn has_zooms_below(&self, design: &Design) -> bool {
        self.available.is_some_and(|available| {
            let layout = Layout::new(design, available);
            let cards: Vec<_> = (0..design.parts.len())
                .map(|part| layout.part(part))
                .collect();
            is_clearer_below(&cards, available)
        })
    }

    pub(super) fn zoom(&mut self, design: &Design, zoom: Zoom) {
        let after = self
            .sizes(design)
            .and_then(|(legible, available)| self.scale.after(zoom, legible, available));
        self.scale = after.unwrap_or(self.scale);
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.available
            .is_some_and(|available| available.width < PHONE_SIZE.width)
    }

    /// Whether a design is legible beside another.
    pub(super) fn fits_in_half(&self, design: &Design) -> bool {
        let available = self
            .available
            .filter(|available| available.width >= PHONE_SIZE.width);
        let half = available.map(|available| Size::new(available.width / 2.0, available.height));
        half.is_some_and(|half| picture::needed(design, half) == half)
    }

    /// While a part is being dragged, whether it may go here.
    pub fn accepts(&self, item: Item) -> Option<bool> {
        self.drop_targets
            .as_ref()
            .map(|drop_targets| drop_targets.contains(&item))
    }

    /// Where the dragged part would go if it were dropped now.
    pub fn drop_place(&self) -> Option<Item> {
        self.hovered
            .filter(|item| self.accepts(*item) == Some(true))
    }

    pub(super) fn connection_at(&self, design: &Design, at: Point) -> Option<Item> {
        let (connection, distance) = self.layout(design)?.1.nearest_connection(at)?;
        (distance <= MAX_CLICK_DISTANCE).then_some(Item::Connection(connection))
    }

    pub(super) fn drag(
        &mut self,
        design: &Design,
        rules: &EditRules,
        kind: Kind,
        at: Option<Point>,
    ) {
        self.drop_targets.get_or_insert_with(|| {
            items(design)
                .into_iter()
                .filter(|item| rules.allows(design, &Edit::Add(kind, Some(*item))))
                .collect()
        });
        self.hovered = at.and_then(|at| self.item_under(design, at));
    }

    /// Ends a drag, and returns the item under it. That item may refuse the part; it is returned
    /// anyway so that the reader can be told why.
    pub(super) fn release(
        &mut self,
        design: &Design,
        rules: &EditRules,
        kind: Kind,
        at: Option<Point>,
    ) -> Option<Item> {
        self.drag(design, rules, kind, at);
        self.drop_targets = None;
        self.hovered.take()
    }

    fn item_under(&self, design: &Design, at: Point) -> Option<Item> {
        let (_, layout) = self.layout(design)?;
        let part = (0..design.parts.len())
            .find(|part| Bounds::Rect(layout.part(*part)).distance(at) == 0.0);
        let connection = layout
            .nearest_connection(at)
            .filter(|(_, distance)| *distance <= MAX_DROP_DISTANCE);
        part.map(Item::Part)
            .filter(|part| self.accepts(*part) == Some(true))
            .or(connection.map(|(index, _)| Item::Connection(index)))
    }
}

/// Every part and connection, in the order in which requests reach them.
pub fn items(design: &Design) -> Vec<Item> {
    let tiers = design.tiers();
    let mut parts: Vec<_> = (0..design.parts.len()).collect();
    parts.sort_by_key(|part| tiers[*part]);
    let with_connections =
        |part| std::iter::once(Item::Part(part)).chain(design.outgoing(part).map(Item::Connection));
    parts.into_iter().flat_map(with_connections).collect()
}

/// Finds a part or a connection again in another version of its design.
pub(super) fn same_item(old: &Design, item: Item, new: &Design) -> Option<Item> {
    let kinds = |design: &Design| {
        design
            .parts
            .iter()
            .map(|part| part.kind)
            .collect::<Vec<_>>()
    };
    // If the name has gone and every part is still there, it was renamed.
    let find = |part: usize| {
        new.find(&old.parts[part].name)
            .or((kinds(old) == kinds(new)).then_some(part))
    };
    match item {
        Item::Site => Some(item),
        Item::Part(part) => find(part).map(Item::Part),
        Item::Connection(index) => {
            let connection = &old.connections[index];
            new.connection(find(connection.from)?, find(connection.to)?)
                .map(Item::Connection)
        }
    }
}
