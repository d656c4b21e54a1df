//! A lab, in which students work through a lesson on their own devices. It tracks where each
//! student is, who is waiting for help, and the runs that they have sent.
//!
//! A device always reports its whole state, so a lost report is made good by the next, and a
//! repeated one changes nothing. All times are on the instructor's clock.

mod report;
mod student;
mod table;
#[cfg(test)]
mod tests;
mod view;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use report::{Report, Request};
use student::{Slot, Student};
pub use table::{Outline, OutlineRow, Totals};
pub use view::View;

/// The most runs that wait for the instructor.
const MAX_RUNS: usize = 100;
/// The most tickets in each list of an announcement, which every device receives.
const MAX_ANNOUNCED: usize = 100;

/// The room's lab, whether or not one is running.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Lab {
    /// The lab's sequence number. A student's consent to share applies to one lab only.
    number: u32,
    assignment: Option<Assignment>,
    students: BTreeMap<String, Student>,
}

/// The lesson that students are sent to.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Assignment {
    lesson: String,
    title: String,
}

/// An instructor's command.
#[derive(Clone, Debug, Deserialize, PartialEq)]
#[serde(tag = "type", rename_all = "camelCase")]
pub enum Command {
    /// Starts a lab, or moves the running one to another lesson.
    Start(Assignment),
    /// Takes a request off the list.
    Done {
        /// The request's ticket.
        ticket: u32,
    },
    /// Ends the lab, and forgets every report.
    End,
}

/// The lab's public state. A *ticket* is the random id of a student's request, so only its owner
/// can tell whose it is.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Announcement {
    number: u32,
    lesson: String,
    title: String,
    /// The requests for help, oldest first.
    queue: Vec<u32>,
    /// The tickets of requests that the instructor has resolved, but that their devices still send.
    done: Vec<u32>,
    takes_runs: bool,
}

impl Lab {
    /// Carries out the instructor's command.
    pub fn apply(&mut self, command: Command) {
        match command {
            Command::Start(assignment) => {
                if self.assignment.replace(assignment).is_none() {
                    self.number += 1;
                }
            }
            Command::Done { ticket } => {
                for student in self.students.values_mut() {
                    student.close_request(ticket);
                }
            }
            Command::End => {
                self.assignment = None;
                self.students.clear();
            }
        }
    }

    /// Takes a device's newest report. Null withdraws all that it has sent, and a report that is
    /// malformed, over a limit or meant for another lab is ignored.
    pub fn receive(&mut self, device: &str, report: Value, now_ms: u64) {
        if report.is_null() {
            self.students.remove(device);
            return;
        }
        let is_current = |report: &Report| self.assignment.is_some() && report.lab == self.number;
        let Some(mut report) = Report::read(report).filter(is_current) else {
            return;
        };
        let mut student = self.students.remove(device).unwrap_or_default();
        let mut runs = self.run_count();
        for request in [&mut report.request, &mut report.sent] {
            // Drop a request whose ticket another student holds. Tickets are public, so resolving a
            // copied one would close its owner's request too.
            request.take_if(|request| self.slots().any(|slot| slot.holds(request.ticket)));
            if let Some(Request { run, .. }) = request {
                run.take_if(|_| runs >= MAX_RUNS);
                runs += usize::from(run.is_some());
            }
        }
        student.update(report, now_ms);
        self.students.insert(device.to_owned(), student);
    }

    /// The lab's public state, while a lab is running.
    pub fn announcement(&self) -> Option<Announcement> {
        let Assignment { lesson, title } = self.assignment.clone()?;
        let requests = self.requests().into_iter();
        let queue =
            requests.filter_map(|(_, request, _)| request.wants_help().then_some(request.ticket));
        let done = self.slots().filter_map(|slot| slot.closed_ticket);
        Some(Announcement {
            number: self.number,
            lesson,
            title,
            queue: queue.take(MAX_ANNOUNCED).collect(),
            done: done.take(MAX_ANNOUNCED).collect(),
            takes_runs: self.run_count() < MAX_RUNS,
        })
    }

    /// The open requests with their senders and times, oldest first.
    fn requests(&self) -> Vec<(&Student, &Request, u64)> {
        let mut requests = Vec::new();
        for student in self.students.values() {
            for slot in student.slots() {
                let request = slot.request.as_ref();
                requests.extend(request.map(|request| (student, request, slot.asked_ms)));
            }
        }
        requests.sort_by_key(|&(_, _, asked_ms)| asked_ms);
        requests
    }

    fn slots(&self) -> impl Iterator<Item = &Slot> {
        self.students.values().flat_map(Student::slots)
    }

    fn run_count(&self) -> usize {
        let requests = self.slots().flat_map(|slot| &slot.request);
        requests.filter(|request| request.run.is_some()).count()
    }
}
