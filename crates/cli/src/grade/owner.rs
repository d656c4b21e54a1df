//! Whose work a file or folder is, going by the name that a platform gave it.
//!
//! The names are those of Canvas's `lib/content_zipper.rb` and Moodle's
//! `mod/assign/classes/downloader.php`.

use std::collections::BTreeSet;

use serde::Serialize;

#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Platform {
    Canvas,
    Moodle,
}

/// A student or a group.
#[derive(Clone, Debug, Default, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub struct Owner {
    #[serde(rename = "student")]
    pub name: String,
    /// Canvas's user ID, or Moodle's number for a participant or a group.
    #[serde(rename = "student_id")]
    pub id: Option<String>,
    #[serde(rename = "late")]
    pub is_late: bool,
    #[serde(skip)]
    pub platform: Option<Platform>,
    /// The alternative Canvas user ID, in case `id` is really the end of a group's name, as in
    /// `team_1`.
    #[serde(skip)]
    pub other_id: Option<String>,
}

impl Owner {
    pub fn named(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            ..Self::default()
        }
    }

    /// Parses the owner from a file name in a platform's export. Only the start of the name is
    /// trusted, because the student chooses the rest.
    pub fn of_export(file: &str) -> Option<Self> {
        let words: Vec<_> = file.split('_').collect();
        match words.iter().position(|word| *word == "assignsubmission") {
            // Moodle puts this word in its names, but try Canvas first, since a Canvas student can
            // put it in a file's name too. Moodle gets all the words before it, because some sites
            // have underscores in students' names.
            Some(at) => Self::in_canvas(&words[..=at]).or_else(|| Self::in_moodle(&words[..at])),
            None => Self::in_canvas(&words),
        }
    }

    fn in_moodle(prefix: &[&str]) -> Option<Self> {
        let (name, id) = match prefix {
            // The default group has no number.
            [_] => (prefix, None),
            [name @ .., id] if is_id(id) => (name, Some(id.to_string())),
            _ => return None,
        };
        Some(Self {
            id,
            platform: Some(Platform::Moodle),
            ..Self::named(&name.join(" "))
        })
    }

    fn in_canvas(words: &[&str]) -> Option<Self> {
        let owner = |name: String, is_late| Self {
            is_late,
            platform: Some(Platform::Canvas),
            ..Self::named(&name)
        };
        if let ["anon", code, rest @ ..] | ["LATE", "anon", code, rest @ ..] = words {
            return can_follow_user_id(rest)
                .then(|| owner(format!("anon_{code}"), words[0] == "LATE"));
        }
        let at = user_position(words)?;
        let is_late = at > 1 && words[at - 1].eq_ignore_ascii_case("late");
        let may_end_name =
            !is_late && is_short_id(words[at]) && can_follow_user_id(&words[at + 2..]);
        Some(Self {
            id: Some(words[at].to_owned()),
            other_id: may_end_name.then(|| words[at + 1].to_owned()),
            ..owner(words[..at - usize::from(is_late)].join("_"), is_late)
        })
    }
}

/// The platform that seems to have named a file or folder.
pub fn platform_of(name: &str) -> Option<Platform> {
    Owner::of_export(name)?.platform
}

/// Whether names such as `hw_1_2027_ann` and `hw_1_2027_bob` only resemble Canvas's. Real Canvas
/// names would not all share a user ID and file ID, and a single digit that all share is taken to
/// be the homework's number.
pub fn only_resemble_canvas(stems: &BTreeSet<String>) -> bool {
    let ids = stems.iter().filter_map(|stem| {
        let words: Vec<_> = stem.split('_').collect();
        user_position(&words).map(|at| (words[at], words[at + 1]))
    });
    let ids: Vec<_> = ids.collect();
    let matches_first =
        |&(user, file): &(&str, &str)| user == ids[0].0 && (user.len() == 1 || file == ids[0].1);
    ids.len() > 1 && ids.iter().all(matches_first)
}

/// Which of a name's words is Canvas's user ID.
fn user_position(words: &[&str]) -> Option<usize> {
    let at =
        (1..words.len()).find(|&at| is_id(words[at]) && can_follow_user_id(&words[at + 1..]))?;
    (!starts_with_date(&words[at..])).then_some(at)
}

fn can_follow_user_id(words: &[&str]) -> bool {
    matches!(words, [file, _, ..] if is_id(file)) || matches!(words, ["link.html" | "text.html"])
}

fn starts_with_date(words: &[&str]) -> bool {
    let number = |at: usize| words.get(at)?.split('.').next()?.parse::<u32>().ok();
    matches!(
        [0, 1, 2].map(number),
        [Some(2000..=2099), Some(1..=12), Some(1..=31)]
            | [Some(1..=31), Some(1..=31), Some(2000..=2099)]
    )
}

/// Whether a number is as likely to be part of a name as to be a user ID.
pub fn is_short_id(id: &str) -> bool {
    id.len() <= 2
}

fn is_id(word: &str) -> bool {
    !word.is_empty() && !word.starts_with('0') && word.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::Owner;

    #[test]
    fn no_file_name_changes_its_owner() {
        let words = ["9", "LATE", "anon", "assignsubmission", "link.html", ""];
        for (start, name, id, is_late) in [
            ("wuann_7_55_", "wuann", Some("7"), false),
            ("team_b_LATE_7_55_", "team_b", Some("7"), true),
            ("team_1_LATE_7_55_", "team_1", Some("7"), true),
            ("team_01_7_55_", "team_01", Some("7"), false),
            (
                "Zoë_Wu_7_assignsubmission_file_",
                "Zoë Wu",
                Some("7"),
                false,
            ),
            ("2027_7_55_", "2027", Some("7"), false),
            ("LATE_anon_x3Kp9_55_", "anon_x3Kp9", None, true),
            (
                "Zoë Wu_7_assignsubmission_file_",
                "Zoë Wu",
                Some("7"),
                false,
            ),
            ("Default_assignsubmission_file_", "Default", None, false),
        ] {
            for choice in 0..216 {
                let end = [1, 6, 36].map(|unit| words[choice / unit % 6]).join("_");
                let owner = Owner::of_export(&format!("{start}{end}")).unwrap();
                let found = (&*owner.name, owner.id.as_deref(), owner.is_late);
                assert_eq!(found, (name, id, is_late), "{start}{end}");
            }
        }
        for plain in [
            "ann.py",
            "lab_2_ann.py",
            "ann_1_2.py",
            "ann_2027_03_01.py",
            "ann_2027_11_30.py",
            "ann_30_11_2027.py",
            "",
            "_",
        ] {
            assert_eq!(Owner::of_export(plain), None);
        }
    }
}
