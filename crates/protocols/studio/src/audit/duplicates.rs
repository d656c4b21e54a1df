//! Detects payments that have been taken twice.
//!
//! A payment is a duplicate if the databases hold two applications of it at once. Applying it again
//! after a failover has undone the first application is not a duplicate, and nor is copying it to
//! another shard. Applications on different branches (separate calls that a service makes for one
//! request) are separate records that the design asks for.

use faultline_sim::Time;

/// The applications of one payment. Only a payment that was applied more than once has this record.
#[derive(Clone)]
pub(super) struct Applications(Vec<Application>);

#[derive(Clone, Copy)]
struct Application {
    /// When it was applied, which identifies it wherever it is copied.
    at: Time,
    branch: u32,
    copies: u32,
    /// Whether it is part of a duplicate that has been counted.
    is_counted: bool,
}

impl Application {
    fn new(at: Time, branch: u32, copies: u32) -> Self {
        Self {
            at,
            branch,
            copies,
            is_counted: false,
        }
    }
}

impl Applications {
    pub fn starting_with(at: Time, branch: u32, copies: u32) -> Self {
        Self(vec![Application::new(at, branch, copies)])
    }

    /// Records a copy of the application made at `at`. If that creates a duplicate that has not
    /// been counted, returns the time of the other application.
    pub fn add_copy(&mut self, at: Time, branch: u32) -> Option<Time> {
        let all = &mut self.0;
        let index = all
            .iter()
            .position(|application| (application.at, application.branch) == (at, branch))
            .unwrap_or_else(|| {
                all.push(Application::new(at, branch, 0));
                all.len() - 1
            });
        all[index].copies += 1;
        let other = all.iter().position(|application| {
            application.at != at && application.branch == branch && application.copies > 0
        })?;
        let is_known = all[index].is_counted && all[other].is_counted;
        all[index].is_counted = true;
        all[other].is_counted = true;
        (!is_known).then_some(all[other].at)
    }

    pub fn drop_copy(&mut self, at: Time, branch: u32) {
        if let Some(application) = self
            .0
            .iter_mut()
            .find(|application| (application.at, application.branch) == (at, branch))
        {
            application.copies -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duplicate_counts_once_however_its_copies_come_and_go() {
        let [undone, first, second, third] = [1, 2, 3, 4].map(Time::from_secs);
        let mut payment = Applications::starting_with(undone, 0, 0);
        assert_eq!(
            [first, second].map(|at| payment.add_copy(at, 0).is_some()),
            [false, true]
        );
        // The key moves to another shard, and the old shard then loses its disk.
        for at in [first, second] {
            assert!(payment.add_copy(at, 0).is_none());
            payment.drop_copy(at, 0);
        }
        // One failover undoes the repeat, and the next brings it back.
        payment.drop_copy(second, 0);
        assert_eq!(
            [second, third].map(|at| payment.add_copy(at, 0).is_some()),
            [false, true]
        );
    }
}
