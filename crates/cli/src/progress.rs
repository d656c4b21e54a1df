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

/// A stream whose lines appear above the progress.
pub struct Above<W>(pub W);

impl<W: Write> Write for Above<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        SHOWN.suspend(|| self.0.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        SHOWN.suspend(|| self.0.flush())
    }
}
