//! Running nodes, and reading their reports.

use faultline_nodes::report::Report;
use faultline_nodes::{Context, InProcess, Outcome, Test, run};
use serde_json::Value;

/// A short test on n1 to n3, with settings such as "workload=echo" and faults at milliseconds.
pub fn test(settings: &str, faults: &[(u64, &str)]) -> Test {
    let mut test = Test::new(Vec::new(), 1);
    for setting in format!("nodes=3 time_limit=6s rate=10 {settings}").split_whitespace() {
        let (name, value) = setting.split_once('=').unwrap();
        test.set(name, value);
    }
    test.commands = faults
        .iter()
        .map(|&(at, command)| (at * 1_000_000, command.into()))
        .collect();
    test
}

/// Runs nodes whose `init` and `topology` are answered for them.
pub fn outcome<S: Default>(
    test: &Test,
    mut handler: impl FnMut(&mut S, &mut Context, &str, &Value),
) -> Outcome {
    let mut cluster = InProcess::new(|state: &mut S, node, kind, body| match kind {
        "init" | "topology" => node.reply(serde_json::json!({})),
        _ => handler(state, node, kind, body),
    });
    run(test, &mut cluster, &mut ()).unwrap()
}

/// The headline. With `FAULTLINE_REPORTS` set to a folder, the page is saved there to be looked at.
pub fn headline(outcome: &Outcome) -> String {
    let report = Report::new(outcome, "./node").command("faultline test --bin ./node");
    if let Ok(folder) = std::env::var("FAULTLINE_REPORTS") {
        let name = std::thread::current().name().unwrap().replace("::", "-");
        std::fs::write(format!("{folder}/{name}.html"), report.html()).unwrap();
    }
    report.headline()
}

pub fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start).unwrap().1.split_once(end).unwrap().0
}

/// The data that a page embeds for its script.
pub fn data(html: &str) -> Value {
    serde_json::from_str(between(html, r#"id="data">"#, "</script>")).unwrap()
}

/// The messages that the diagram shows at first, such as "n1>n2 gossip 4 (cut)".
pub fn shown_messages(outcome: &Outcome) -> Vec<String> {
    let data = data(&Report::new(outcome, "./node").html());
    let describe = |message: &Value| {
        let [from, to] =
            ["from", "to"].map(|end| &outcome.names[message[end].as_u64().unwrap() as usize]);
        let [label, fate] = ["label", "fate"].map(|name| message[name].as_str().unwrap());
        format!("{from}>{to} {label} ({fate})").replace(" (delivered)", "")
    };
    let messages = data["messages"].as_array().unwrap().iter();
    messages
        .filter(|message| message["matters"] == true)
        .map(describe)
        .collect()
}
