//! An optional call, or one that only some requests make, is marked on its own line.

use faultline_studio::design::{Design, Item};
use faultline_studio::picture::{Layout, Sheet, needed};
use faultline_view::display::{Geometry, Size};

use super::{CANVAS_SIZES, check, has_text, paint, play};

const TAGS: [&str; 5] = [
    "Checkout.Email ?",
    "Checkout.Payment $",
    "Frontend.Ad R?",
    "Frontend.Checkout $",
    "Frontend.Recommendation R?",
];

fn boutique() -> Design {
    Design::parse(include_str!("boutique.toml")).unwrap()
}

#[test]
fn each_tag_lies_on_its_own_connection_even_in_a_crowded_picture() {
    let design = boutique();
    let lab = play(&design, "", "2s");
    assert_eq!(check(&design, &lab, "boutique"), [""; 0]);
    for canvas in CANVAS_SIZES.into_iter().chain([Size::new(960.0, 405.0)]) {
        let size = needed(&design, canvas);
        let layout = Layout::new(&design, size);
        let list = paint(&lab, size, &[]);
        let mut found = Vec::new();
        for shape in list.shapes() {
            if let Geometry::Text(text) = &shape.geometry
                && let tag @ ("?" | "$" | "R?") = list.str(text.content)
            {
                let middle = text.at.moved(0.0, -text.size * 0.35);
                let (index, distance) = layout.nearest_connection(middle).unwrap();
                assert!(distance < 1.0, "{tag} in {canvas:?}");
                let id = design.id(Item::Connection(index));
                found.push(format!("{id} {tag}"));
            }
        }
        found.sort();
        assert_eq!(found, TAGS, "{canvas:?}");
    }
}

#[test]
fn the_export_explains_its_tags() {
    let sheet = Sheet::of(&[("", &play(&boutique(), "", "1s"))]);
    assert!(has_text(&sheet.list, "hollow arrowhead"));
    assert!(sheet.list.texts().contains(&"R?"));
}
