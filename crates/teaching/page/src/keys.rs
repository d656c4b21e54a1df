//! The hot-keys. Both the key handler and the help are built from the two tables here.

mod keyboard;

use serde::{Deserialize, Serialize};

use crate::panel::{Panel, Tab};
pub use keyboard::{Key, Keyboard, Mode, on_latin_keys};

/// The action of a key or a button.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub enum Press {
    /// Play or pause.
    Play,
    /// One event forward.
    Forward,
    /// One event back.
    Back,
    /// On to the next event of interest.
    Next,
    /// Back to the last event of interest.
    Previous,
    /// Make the timeline longer.
    Extend,
    /// To the start.
    Start,
    /// To the end.
    End,
    /// Faster.
    Faster,
    /// Slower.
    Slower,
    /// The main (black) button: go on to the lesson's next step.
    Onward,
    /// Like `Onward`, but in presenter mode it also gets past goals and exercises.
    Advance,
    /// Go back to the previous step.
    Backward,
    /// Undo the reader's changes, and stay at the step: for the speaker's window.
    Return,
    /// Restart the lesson from its first step.
    Again,
    /// Enter or leave presenter mode, in full screen.
    Present,
    /// Return to presenter mode and full screen. Unlike `Present`, it never leaves them.
    Resume,
    /// Blank the projected screen, or bring it back.
    Blank,
    /// From the end of the main part, on to the optional steps.
    Deeper,
    /// On to the next lesson.
    NextLesson,
    /// Open the speaker view.
    Speaker,
    /// Put the lesson's question to the room, or else the presenter's own; during a vote, switch
    /// between phones and typed totals.
    Vote,
    /// Ask the presenter's own question, even where the lesson has one.
    OwnQuestion,
    /// Skip to the second vote.
    SecondVote,
    /// Skip the rest of a vote, and show the answer.
    Reveal,
    /// Download the lecture's votes.
    SaveVotes,
    /// Delete the votes that the device has kept.
    DiscardVotes,
    /// Open a live room, or manage the one that is open.
    LiveRoom,
    /// Fill the screen with the live room's join code.
    JoinCode,
    /// Adds or removes a raised hand for the choice at an index.
    Hand(usize, i32),
    /// The number of hands for a choice, as it was typed.
    Hands(usize, u16),
    /// Run an exercise's solution, for a class to watch.
    Solve,
    /// Fork the run, to compare it with a copy.
    Compare,
    /// Keep only one of two runs.
    Keep(usize),
    /// Undo the last change.
    Undo,
    /// Redo the change that was undone.
    Redo,
    /// Crash the machine that is selected, or drop the message.
    Break,
    /// Start the machine that is selected.
    Restart,
    /// Pause the machine that is selected or let it go on; delay the message.
    Hold,
    /// Duplicate the message that is selected.
    Copy,
    /// Heal the network partition.
    Join,
    /// Crash a node or restart it, by its index: for the speaker's window.
    Toggle(usize),
    /// The next view of the stage.
    View,
    /// Slow motion for quick messages, on or off.
    SlowMotion,
    /// Share the run.
    Share,
    /// The stage in words.
    Words,
    /// Open a panel, or close it.
    Panel(Panel),
    /// The next theme.
    Theme,
    /// This help.
    Help,
    /// Close whatever covers the stage.
    Close,
}

/// A section of the help, with its own heading.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Group {
    /// The lesson's moments.
    Lesson,
    /// Moving in time.
    Time,
    /// Changes of the run, and taking them back.
    Faults,
    /// The choice of view.
    View,
    /// Teaching a class.
    Room,
}

impl Group {
    /// Every group with its heading.
    pub const ALL: [(Self, &'static str); 5] = [
        (Self::Lesson, "Lesson"),
        (Self::Time, "Playback"),
        (Self::Faults, "Changes and faults"),
        (Self::View, "View"),
        (Self::Room, "Presenting"),
    ];
}

/// A hot-key: one row of [`HOT_KEYS`] or [`REMOTE_KEYS`].
pub struct HotKey {
    /// Its section of the help.
    pub group: Group,
    /// Names as the browser reports them; letters count in either case.
    pub keys: &'static [&'static str],
    /// How they are written in the help.
    pub shown: &'static [&'static str],
    /// The action that the keys trigger.
    pub press: Press,
    /// Its description in the help.
    pub help: &'static str,
}

use Group::{Faults, Lesson, Room, Time, View};

/// Every hot-key.
#[rustfmt::skip]
pub const HOT_KEYS: &[HotKey] = &[
    key(Lesson, &["Enter"], &["Enter"], Press::Onward, "Continue (the black button)"),
    key(Lesson, &["PageDown"], &["Page ↓"], Press::Advance, "Continue; when presenting, play solutions too"),
    key(Lesson, &["Backspace", "PageUp"], &["⌫", "Page ↑"], Press::Backward, "Previous step"),
    key(Time, &[" ", "k"], &["Space", "K"], Press::Play, "Play or pause"),
    key(Time, &["ArrowRight", "."], &["→", "."], Press::Forward, "Forward one event"),
    key(Time, &["ArrowLeft", ","], &["←", ","], Press::Back, "Back one event"),
    key(Time, &["n"], &["N"], Press::Next, "Next notable event; in practice, a similar problem"),
    key(Time, &["p"], &["P"], Press::Previous, "Previous notable event"),
    key(Time, &["Home"], &["Home"], Press::Start, "Go to the start"),
    key(Time, &["End"], &["End"], Press::End, "Go to the end"),
    key(Time, &["+", "="], &["+"], Press::Faster, "Faster"),
    key(Time, &["-", "_"], &["−"], Press::Slower, "Slower"),
    key(Time, &["q"], &["Q"], Press::SlowMotion, "Toggle slow motion for fast messages"),
    key(Time, &["x"], &["X"], Press::Extend, "Extend the timeline"),
    key(Faults, &["z"], &["Z"], Press::Undo, "Undo"),
    key(Faults, &["y"], &["Y"], Press::Redo, "Redo"),
    key(Faults, &["b"], &["B"], Press::Compare, "Compare: change a copy of the run, side by side"),
    key(Faults, &["Delete"], &["Del"], Press::Break, "Crash the selected node, or drop the message"),
    key(Faults, &["o"], &["O"], Press::Restart, "Restart the selected node"),
    key(Faults, &["h"], &["H"], Press::Hold, "Pause or resume the node, or delay the message; otherwise a goal's hint"),
    key(Faults, &["c"], &["C"], Press::Copy, "Duplicate the selected message"),
    key(Faults, &["j"], &["J"], Press::Join, "Heal the network partition"),
    key(View, &["u"], &["U"], Press::View, "Show the cluster, the results or both"),
    key(View, &["1"], &["1"], Press::Panel(Panel::Faults), "Faults"),
    key(View, &["2"], &["2"], Press::Panel(Panel::Settings), "Settings"),
    key(View, &["3", "g"], &["3", "G"], Press::Panel(Panel::Inspect(Tab::Messages)), "Inspect: messages"),
    key(View, &["l"], &["L"], Press::Panel(Panel::Inspect(Tab::Log)), "Inspect: log"),
    key(View, &["v"], &["V"], Press::Panel(Panel::Inspect(Tab::Charts)), "Inspect: charts"),
    key(View, &["m"], &["M"], Press::Panel(Panel::Inspect(Tab::Figures)), "Inspect: metrics and invariants"),
    key(View, &["4", "e"], &["4", "E"], Press::Panel(Panel::Code), "Code (in lessons with code)"),
    key(View, &["5", "/"], &["5", "/"], Press::Panel(Panel::Terminal), "Terminal"),
    key(View, &["w"], &["W"], Press::Words, "In words: describe the stage"),
    key(View, &["s"], &["S"], Press::Share, "Share this run"),
    key(View, &["t"], &["T"], Press::Theme, "Change the theme"),
    key(View, &["?"], &["?"], Press::Help, "Show these shortcuts"),
    key(View, &["Escape"], &["Esc"], Press::Close, "Close the open menu or panel"),
    key(Room, &["f"], &["F"], Press::Present, "Presenter mode (full screen)"),
    key(Room, &["r"], &["R"], Press::Speaker, "Speaker view, with notes"),
    key(Room, &["a"], &["A"], Press::Vote, "Take a vote; Shift+Q asks your own question, Shift+A goes to the second vote, and Shift+Enter to the answer"),
    key(Room, &["i"], &["I"], Press::JoinCode, "Invite the class to a live room; Shift+I manages the room"),
    key(Room, &["d"], &["D"], Press::Solve, "Run the solution to a goal or a coding exercise"),
];

/// The keys that mean something else in presenter mode, because remote controls send them.
#[rustfmt::skip]
pub const REMOTE_KEYS: &[HotKey] = &[
    key(Room, &["ArrowRight", "ArrowDown"], &["→", "↓"], Press::Advance, "Continue; Shift+→ goes forward one event"),
    key(Room, &["ArrowLeft", "ArrowUp"], &["←", "↑"], Press::Backward, "Previous step; Shift+← goes back one event"),
    key(Room, &["b", "."], &["B", "."], Press::Blank, "Blank the screen; Shift+B compares"),
    key(Room, &["F5"], &["F5"], Press::Resume, "Return to full screen, instead of reloading"),
];

const fn key(
    group: Group,
    keys: &'static [&'static str],
    shown: &'static [&'static str],
    press: Press,
    help: &'static str,
) -> HotKey {
    HotKey {
        group,
        keys,
        shown,
        press,
        help,
    }
}

/// Looks up a key's action outside presenter mode, by the name that the browser reports.
pub fn meaning(name: &str) -> Option<Press> {
    look_up(HOT_KEYS, name)
}

fn look_up(table: &[HotKey], name: &str) -> Option<Press> {
    let has_name = |hot_key: &&HotKey| {
        hot_key
            .keys
            .iter()
            .any(|key| key.eq_ignore_ascii_case(name))
    };
    table.iter().find(has_name).map(|hot_key| hot_key.press)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_key_means_two_things_and_every_line_is_reached() {
        for line in HOT_KEYS {
            for key in line.keys {
                assert_eq!(meaning(key), Some(line.press), "{key}");
            }
            assert!(!line.shown.is_empty() && !line.help.is_empty());
        }
        assert_eq!(meaning("K"), Some(Press::Play));
        assert_eq!(meaning("F5"), None);
        for (group, _) in Group::ALL {
            assert!(HOT_KEYS.iter().any(|line| line.group == group), "{group:?}");
        }
    }
}
