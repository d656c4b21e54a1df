//! `echo`: a node returns the text that it is sent.

use faultline_runtime::code::Datum;

use crate::host::finding::Finding;
use crate::host::history::History;
use crate::host::message::Body;
use crate::host::schema::Field;
use crate::host::settings::Settings;

pub const ECHO: Field = Field::any("echo");

pub fn request(greeting: &str, number: i64) -> Body {
    Body::new(
        "echo",
        [("echo", Datum::Text(format!("{greeting} {number}")))],
    )
}

pub fn check(history: &History, index: usize, settings: &Settings) -> Option<Finding> {
    let request = &history[index];
    let sent = request.body.get("echo")?;
    let returned = request.result("echo")?;
    (sent != returned).then(|| {
        let node = settings.name(request.node);
        let [sent, returned] = [sent, returned].map(|value| settings.excerpt(value));
        let text = format!("{node} received {sent} but returned {returned}");
        Finding::new("Wrong echo", text, history, &[index])
    })
}
