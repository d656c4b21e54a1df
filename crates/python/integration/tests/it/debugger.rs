//! The debugger, driven as the page drives it.

mod calls;
mod state;
mod systems;

use faultline_run::recording::{RecordingPane, RecordingRequest};
use faultline_script::debugger::view::{CallView, Link, Row};
use faultline_script::debugger::{Action, Debugger, Line, Moment, Subject, View};
use faultline_tapes::engine;

const SECOND: u64 = 1_000_000_000;

/// Every second n1 pings the others, which count the pings on their disks.
const PING: &str = r#"from faultline import Node, Timeout

class Pinger(Node):
    def on_start(self):
        self.disk.setdefault("log", [])
        self.round = 0
        if self.id == "n1":
            self.every(1, self.tick)

    async def tick(self):
        self.round += 1
        self.broadcast("ping", round=self.round)
        try:
            reply = await self.call("n2", "count", timeout=0.5)
            print("n2 has", reply.total)
        except Timeout:
            print("no answer")

    def on_ping(self, msg):
        log = self.disk["log"]
        if msg.round > 1:
            log.append(msg.round)

    def on_count(self, msg):
        self.reply(msg, total=self.total())

    def total(self):
        total = 0
        for value in self.disk["log"]:
            total += value
        return total
"#;

struct Learner {
    debugger: Debugger,
    view: View,
}

impl Learner {
    fn new(subject: Subject, at: u64) -> Self {
        let debugger = Debugger::open(&engine(), subject, Moment { at, entry: None }, None);
        let view = debugger.view();
        Self { debugger, view }
    }

    /// Three nodes for 4.9 s, with commands at times in milliseconds and the cursor at the end.
    fn in_lab(code: &str, commands: &[(u64, &str)]) -> Self {
        let params = [("workload", "none"), ("nodes", "3"), ("latency", "100ms")];
        let until = 49 * SECOND / 10;
        let request = RecordingRequest {
            system: "lab".to_owned(),
            code: code.to_owned(),
            seed: 1,
            until,
            panes: vec![RecordingPane {
                params: params
                    .map(|(name, value)| (name.into(), value.into()))
                    .into(),
                commands: commands
                    .iter()
                    .map(|(ms, text)| (ms * 1_000_000, (*text).to_owned()))
                    .collect(),
            }],
            protocol: String::new(),
        };
        Self::new(Subject::Run(request, 0), until)
    }

    /// The page answers a seek by reporting its cursor, which must change nothing.
    fn act(&mut self, action: Action) -> &mut Self {
        self.view = self.debugger.update(&engine(), action);
        if let Some(moment) = self.view.seek {
            let echo = self.debugger.update(&engine(), Action::Cursor(moment));
            assert_eq!(format!("{:?}", echo.call), format!("{:?}", self.view.call));
        }
        self
    }

    fn only(&mut self, node: &str, handler: &str) -> &mut Self {
        self.act(Action::OnlyNode(Some(node.to_owned())));
        self.act(Action::OnlyHandler(Some(handler.to_owned())))
    }

    fn follow(&mut self, link: impl FnOnce(&Self) -> &Link) -> &mut Self {
        let action = link(self).action.clone().expect("it leads somewhere");
        self.act(action)
    }

    fn call(&self) -> &CallView {
        self.view.call.as_ref().expect(&self.view.notice)
    }

    fn lines(&self) -> Vec<u32> {
        self.call()
            .lines
            .iter()
            .map(|line_view| line_view.line.number)
            .collect()
    }

    /// The notes of all the passes of a line.
    fn notes(&self, number: u32) -> Vec<String> {
        let lines = self
            .call()
            .lines
            .iter()
            .filter(|line_view| line_view.line == line(number));
        let notes = lines
            .flat_map(|line_view| &line_view.passes)
            .flat_map(|pass| &pass.notes);
        notes
            .map(|note| note.text().replace('\u{a0}', " "))
            .collect()
    }

    fn row(&self, name: &str) -> &Row {
        let mut rows = self.view.state.groups.iter().flat_map(|group| &group.rows);
        let found = rows.find(|row| row.name.text == name);
        found.unwrap_or_else(|| panic!("no {name} in {:#?}", self.view.state))
    }
}

fn line(number: u32) -> Line {
    Line {
        number,
        in_protocol: false,
    }
}
