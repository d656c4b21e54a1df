//! The same moments in words.

use faultline_view::sentences::{panel, view};

use crate::common;

#[test]
fn panels_in_words() {
    let mut out = String::new();
    for (name, one) in common::unpainted().into_iter().chain(common::gallery()) {
        out.push_str(&format!("# {name}\n{}\n\n", panel(&one).join("\n")));
    }
    insta::assert_snapshot!("panels", out);
}

#[test]
fn a_view_in_words() {
    insta::assert_snapshot!("view", view(&common::view()).join("\n"));
}
