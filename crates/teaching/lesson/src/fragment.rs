//! Writing the fragments of the page's addresses. `Address`, in `faultline_session::sharing`, reads
//! them.

use faultline_run::{LinkError, Run, SavedRun};

/// The fragment that opens a lesson or a playground in its initial state.
pub fn of_lesson(slug: &str) -> String {
    format!("#/{slug}")
}

/// The fragment that opens the glossary, at the term with this id if the id is not empty.
pub fn of_term(id: &str) -> String {
    match id {
        "" => "#/glossary".to_owned(),
        id => format!("#/glossary/{id}"),
    }
}

/// The fragment that opens a lesson or a playground with an encoded run or story. With `embed`, the
/// page shows only the stage.
pub fn of_codes(slug: &str, run: Option<&str>, story: Option<&str>, embed: bool) -> String {
    let parts = [
        run.map(|code| format!("run={code}")),
        story.map(|code| format!("story={code}")),
        embed.then(|| "embed".to_owned()),
    ];
    let mut fragment = of_lesson(slug);
    for (part, sign) in parts.iter().flatten().zip("?&&".chars()) {
        fragment.push(sign);
        fragment.push_str(part);
    }
    fragment
}

/// The fragment that opens a run in its lesson or playground.
///
/// # Errors
/// A run that does not fit in a link.
pub fn of_run(run: &Run) -> Result<String, LinkError> {
    let code = SavedRun::from(run.clone()).to_link()?;
    Ok(of_codes(run.name(), Some(&code), None, false))
}

/// Adds the code of a test's [feedback](crate::suite::Feedback) to the address of a run.
pub fn with_test(address: &str, code: &str) -> String {
    format!("{address}&test={code}")
}
