//! Spreads the cost of a stage's first frame.

use faultline_session::Session;
use faultline_view::display::{DisplayList, Size};
use faultline_view::picture::Stage;
use faultline_view::{mechanism, sentences};

use super::dom;

/// A browser compiles each WebAssembly function at its first call, so a first frame takes ten times
/// as long as the next. Running its parts one task at a time keeps the page responsive meanwhile.
pub async fn warm_up(session: &Session) {
    const ANY_SIZE: Size = Size::new(400.0, 340.0);
    let (view, mut list) = (session.view(0), DisplayList::new());
    dom::yield_to_browser().await;
    mechanism::paint(&view, ANY_SIZE, &session.focus(), &mut list);
    dom::yield_to_browser().await;
    Stage::new([(&view, ANY_SIZE)], &[]).paint([&mut list]);
    dom::yield_to_browser().await;
    std::hint::black_box((sentences::mechanism(&view), list));
    dom::yield_to_browser().await;
}
