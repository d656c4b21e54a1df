//! Progress on standard error. It is visible only in a terminal, and disappears when it is dropped.

use std::io::{self, Write};
use std::sync::LazyLock;
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressFinish, ProgressStyle};

/// Everything that is on show, so that any thread can print without overwriting it.
static SHOWN: LazyLock<MultiProgress> = LazyLock::new(MultiProgress::new);

/// A bar for a task of `count` parts.
pub fn bar(task: &'static str, count: usize) -> ProgressBar {
    let template = "{msg} {wide_bar} {pos}/{len}, {eta} left";
    show(ProgressBar::new(count as u64), task, template)
}

/// A line for a task of unknown length.
pub fn spinner(task: &'static str) -> ProgressBar {
    show(
        ProgressBar::new_spinner(),
        task,
        "{spinner} {elapsed} {wide_msg}",
    )
}

fn show(bar: ProgressBar, task: &'static str, template: &str) -> ProgressBar {
    let style = ProgressStyle::with_template(template).expect("a valid template");
    let bar = SHOWN.add(bar.with_style(style).with_finish(ProgressFinish::AndClear));
    bar.set_message(task);
    if !bar.is_hidden() {
        bar.enable_steady_tick(Duration::from_millis(100));
    }
    bar
}

/// Erases the progress, for a process that exits without dropping it.
pub fn erase() {
    // The process is ending with a more important error.
    let _ = SHOWN.clear();
}

/// Hides the progress while `print` writes whole lines.
pub fn suspend<R>(print: impl FnOnce() -> R) -> R {
    SHOWN.suspend(print)
}

/// A stream whose first output ends a spinner, which would otherwise erase an unfinished line or
/// draw over a pager.
pub struct Awaited<W> {
    pub stream: W,
    pub spinner: Option<ProgressBar>,
}

impl<W: Write> Write for Awaited<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.end_spinner();
        self.stream.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.end_spinner();
        self.stream.flush()
    }
}

impl<W> Awaited<W> {
    fn end_spinner(&mut self) {
        if let Some(spinner) = self.spinner.take() {
            spinner.finish_and_clear();
        }
    }
}
