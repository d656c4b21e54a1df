//! The panel that follows one request or anomaly.

use faultline_sim::Time;
use faultline_studio::follow::{Category, Follower, Report, Subject};
use faultline_studio::message::RequestId;
use faultline_systems::Lab;

/// The reader's action in the panel.
#[derive(Clone, Debug, PartialEq)]
pub enum FollowIntent {
    /// Follows this request or case instead.
    Choose(Subject),
    /// Follows the request whose number has been typed.
    Number(String),
    /// Moves the cursor to a step's moment.
    Seek(Time),
    /// Closes the panel. The panel's owner handles this, not [`Following::update`].
    Close,
}

/// The panel's state. The cases on offer are those at the moment when the panel opened, so moving
/// the cursor changes nothing here.
pub struct Following {
    follower: Follower,
    is_mistyped: bool,
}

impl Following {
    /// Starts to follow something in a run of the studio.
    pub fn open(lab: &Lab, subject: Subject) -> Self {
        Self {
            follower: Follower::new(lab, subject),
            is_mistyped: false,
        }
    }

    /// Does what the reader asks, and returns where the cursor should go, if anywhere.
    pub fn update(&mut self, intent: FollowIntent) -> Option<Time> {
        self.is_mistyped = false;
        match intent {
            FollowIntent::Choose(subject) => self.follower.follow(subject),
            FollowIntent::Number(text) => match text.replace([',', ' ', '#'], "").parse() {
                Ok(number @ 1..) => self.follower.follow(Subject::Request(RequestId(number))),
                _ => self.is_mistyped = true,
            },
            FollowIntent::Seek(time) => return Some(time),
            FollowIntent::Close => {}
        }
        None
    }

    /// Whether there is more [work](Self::work) to do.
    pub fn is_busy(&self) -> bool {
        self.follower.result().is_none()
    }

    /// Replays one slice of the run.
    pub fn work(&mut self) {
        self.follower.work();
    }

    /// The request or case that the reader asked to follow.
    pub fn subject(&self) -> Subject {
        self.follower.subject()
    }

    /// The report on the followed request, once the work is done.
    pub fn report(&self) -> Option<&Report> {
        self.follower.result()?.ok()
    }

    /// Why the reader's last choice cannot be shown.
    pub fn refusal(&self) -> Option<&str> {
        if self.is_mistyped {
            Some("Enter a request's number, which is a whole number from 1.")
        } else {
            self.follower.result()?.err()
        }
    }

    /// The menu: each entry's name, what it follows, and whether it is the current one.
    pub fn menu(&self) -> Vec<(&'static str, Subject, bool)> {
        let current = match self.subject() {
            Subject::Case(category, _) => Some(category),
            Subject::Request(_) => None,
        };
        let request_id = self
            .report()
            .map_or(RequestId(1), |report| report.request.id);
        Category::ALL
            .into_iter()
            .filter(|&category| self.follower.count(category) > 0 || Some(category) == current)
            .map(|category| {
                (
                    category.label(),
                    Subject::Case(category, 0),
                    Some(category) == current,
                )
            })
            .chain([("By number", Subject::Request(request_id), current.is_none())])
            .collect()
    }

    /// Which case this is, from 1, and of how many.
    pub fn position(&self) -> Option<String> {
        self.follower.position()
    }

    /// The case or the request at an offset of `by` from the current one, if there is one.
    pub fn neighbour(&self, by: i64) -> Option<Subject> {
        match self.subject() {
            Subject::Request(RequestId(number)) => {
                let number = number.checked_add_signed(by)?;
                (number > 0).then_some(Subject::Request(RequestId(number)))
            }
            Subject::Case(category, index) => {
                let index = index.checked_add_signed(by)?;
                (index < self.follower.count(category)).then_some(Subject::Case(category, index))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_studio::Studio;
    use faultline_systems::testing::run;

    use super::*;

    fn after(intent: FollowIntent) -> Following {
        let mut following = Following::open(&run::<Studio>(&[], &[], "2s", 1), Subject::TYPICAL);
        assert_eq!(following.update(intent), None);
        while following.is_busy() {
            following.work();
        }
        following
    }

    #[test]
    fn the_menu_offers_only_what_the_run_has() {
        let following = after(FollowIntent::Choose(Subject::SLOW));
        let menu = following.menu();
        assert!(menu.contains(&("Slowest requests", Subject::SLOW, true)));
        assert!(menu.iter().all(|(name, ..)| *name != "Lost writes"));
        assert_eq!(following.neighbour(-1), None);
        assert_eq!(
            following.neighbour(1),
            Some(Subject::Case(Category::Slow, 1))
        );
    }

    #[test]
    fn a_typed_number_is_followed_or_refused() {
        let following = after(FollowIntent::Number(" #12 ".into()));
        assert_eq!(following.report().unwrap().request.id, RequestId(12));
        for text in ["", "0", "-1", "twelve", "9,000,000"] {
            assert!(
                after(FollowIntent::Number(text.into())).refusal().is_some(),
                "{text}"
            );
        }
    }
}
