//! One action of a random walk: how it is performed, and how it is printed.

use std::fmt;

use anyhow::Result;
use faultline_e2e::Page;
use faultline_e2e::fantoccini::actions::{
    InputSource as _, KeyAction, KeyActions, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
    TouchActions,
};
use serde::Deserialize;
use serde_json::json;

use super::plan::Device;
use crate::browser::support::keyboard::Key;

type Point = (f64, f64);

/// A place on the page that `aim.js` has chosen.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Target {
    name: String,
    point: Point,
    /// Where a drag from this target ends.
    end: Point,
    /// One of the target's options, if it is a list.
    pub option: Option<String>,
    pub is_field: bool,
}

pub enum Press {
    Click(Target),
    DoubleClick(Target),
    Drag(Target),
    /// Chooses the target's option.
    Choose(Target),
    /// Replaces a field's text, and confirms it.
    Type(Target, &'static str),
    /// A key by the name that the browser reports, perhaps after "Shift+" or "Control+".
    Key(String),
    /// Presses a key after moving the focus to a target, as enough presses of Tab would.
    KeyOn(Target, String),
    Resize(u32, u32),
    /// Goes this many entries forward in the browser's history.
    Traverse(i32),
    /// Follows a link to the address at which the walk began.
    Reopen,
    /// Lets the run play.
    Wait,
}

impl Press {
    pub async fn perform(&self, page: &Page, device: Device) -> Result<()> {
        let run = async |script: String| page.run(&script).await.map(drop);
        match self {
            Self::Click(target) => strokes(page, device, &[&[target.point]]).await,
            Self::DoubleClick(target) => {
                strokes(page, device, &[&[target.point], &[target.point]]).await
            }
            Self::Drag(Target { point, end, .. }) => {
                let middle = (point.0.midpoint(end.0), point.1.midpoint(end.1));
                strokes(page, device, &[&[*point, middle, *end]]).await
            }
            Self::Choose(target) => run(format!("walk.choose({});", json!(target.option))).await,
            Self::Type(target, text) => {
                strokes(page, device, &[&[target.point]]).await?;
                chord(page, "Control+a").await?;
                page.devtools("Input.insertText", json!({ "text": text }))
                    .await?;
                chord(page, "Enter").await
            }
            Self::Key(name) => chord(page, name).await,
            Self::KeyOn(_, name) => {
                run("walkAimed.focus({ focusVisible: true });".to_owned()).await?;
                chord(page, name).await
            }
            Self::Resize(width, height) => page.resize(*width, *height).await,
            Self::Traverse(step) => run(format!("await walk.traverse({step});")).await,
            Self::Reopen => run("walk.reopen();".to_owned()).await,
            Self::Wait => Ok(()),
        }
    }

    /// How many frames the page gets before the next press.
    pub fn frames(&self) -> u32 {
        if matches!(self, Self::Wait) { 8 } else { 2 }
    }
}

/// Draws each stroke with a mouse, or on a phone with a finger.
async fn strokes(page: &Page, device: Device, strokes: &[&[Point]]) -> Result<()> {
    let duration = None;
    let button = MOUSE_BUTTON_LEFT;
    let move_to = |&(x, y): &Point| PointerAction::MoveTo { duration, x, y };
    let actions = strokes.iter().flat_map(|points| {
        let down = [move_to(&points[0]), PointerAction::Down { button }];
        let moves = points[1..].iter().map(move_to);
        down.into_iter()
            .chain(moves)
            .chain([PointerAction::Up { button }])
    });
    if device == Device::Phone {
        let finger = actions.fold(TouchActions::new("finger".to_owned()), TouchActions::then);
        Ok(page.client.perform_actions(finger).await?)
    } else {
        let mouse = actions.fold(MouseActions::new("mouse".to_owned()), MouseActions::then);
        Ok(page.client.perform_actions(mouse).await?)
    }
}

async fn chord(page: &Page, name: &str) -> Result<()> {
    let keys = match name.split_once('+') {
        Some((modifier, key)) if !modifier.is_empty() => vec![key_char(modifier), key_char(key)],
        _ => vec![key_char(name)],
    };
    let downs = keys.iter().map(|&value| KeyAction::Down { value });
    let ups = keys.iter().rev().map(|&value| KeyAction::Up { value });
    let keyboard = KeyActions::new("keyboard".to_owned());
    let actions = downs.chain(ups).fold(keyboard, KeyActions::then);
    Ok(page.client.perform_actions(actions).await?)
}

/// WebDriver's character for a key.
fn key_char(name: &str) -> char {
    let key = match name {
        "ArrowDown" => Key::Down,
        "ArrowLeft" => Key::Left,
        "ArrowRight" => Key::Right,
        "ArrowUp" => Key::Up,
        "Backspace" => Key::Backspace,
        "Control" => Key::Control,
        "Delete" => Key::Delete,
        "End" => Key::End,
        "Enter" => Key::Return,
        "Escape" => Key::Escape,
        "Home" => Key::Home,
        "PageDown" => Key::PageDown,
        "PageUp" => Key::PageUp,
        "Shift" => Key::Shift,
        "Tab" => Key::Tab,
        _ => return name.parse().expect("a named key is in this list"),
    };
    key.into()
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{} at {}, {}", self.name, self.point.0, self.point.1)
    }
}

impl fmt::Display for Press {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::Click(target) => write!(f, "click {target}"),
            Self::DoubleClick(target) => write!(f, "double-click {target}"),
            Self::Drag(target) => write!(f, "drag {target} to {}, {}", target.end.0, target.end.1),
            Self::Choose(Target { name, option, .. }) => {
                write!(f, "choose {} in {name}", json!(option))
            }
            Self::Type(target, text) => write!(f, "type {text:?} and Enter into {target}"),
            Self::Key(name) => write!(f, "press {name:?}"),
            Self::KeyOn(target, name) => write!(f, "focus {} and press {name:?}", target.name),
            Self::Resize(width, height) => write!(f, "resize to {width}×{height}"),
            Self::Traverse(..0) => f.write_str("go back"),
            Self::Traverse(_) => f.write_str("go forward"),
            Self::Reopen => f.write_str("open the first address again"),
            Self::Wait => f.write_str("wait"),
        }
    }
}
