//! Designs as their authors meet them: as files, edits and parameters.

use faultline_studio::design::{Design, Item};

mod edits;
mod files;
mod graphs;
mod manual;
mod mistakes;
mod properties;
mod settings;
mod values;

/// A minimal design. The tests rely on its line numbers: the parts start at lines 3, 7 and 11, and
/// there are 21 lines in all.
const SMALL: &str = r#"format = 6

[[part]]
name = "Users"
kind = "clients"

[[part]]
name = "Shop"
kind = "service"

[[part]]
name = "A"
kind = "database"

[[connection]]
from = "Users"
to = "Shop"

[[connection]]
from = "Shop"
to = "A"
"#;

fn small() -> Design {
    Design::parse(SMALL).unwrap()
}

fn example(name: &str) -> Design {
    faultline_studio::design::example(name).unwrap().design()
}

/// The part or connection with an identifier such as `Shop` or `Shop.A`.
fn item(design: &Design, id: &str) -> Item {
    design.items().find(|&item| design.id(item) == id).unwrap()
}
