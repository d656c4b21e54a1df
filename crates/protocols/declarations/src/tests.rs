use faultline_runtime::protocol::ArgumentKind;
use faultline_sim::{Purpose, Stream};
use faultline_view::NodeKind;

use super::*;

const SAMPLE: &str = r#""""Clients write
to a store.

More."""
system("Store", duration=12, latency=0.25, links="C-S1")
SERVERS = param("servers", "Servers", 2, between=(1, 3))
LEASE = param("lease", "Lease", 1.5, between=(0.1, 10), unit="s")
MODE: str = param("mode", "Mode", "b", choices={"a": "A", "b": "B"})
scenario("Slow", "1500ms crash S1", seed=7, lease=2, mode="a", servers=3)

@runs_on("C", shape="client", fixed=True)
class Client(Node):
    @command("Write", example="C 5")
    def write_once(self, value: int, key="x"):
        """Writes a value."""

@faultline.runs_on("S1 S2 S3", count=SERVERS)
class Server(Node):
    pass

@metric
def writes(cluster):
    """Writes so far."""

@invariant(survives="crash offset")
def safe(cluster):
    """Nothing is lost."""
"#;

#[test]
fn every_kind_of_declaration_is_read() {
    let protocol = read("store", SAMPLE).unwrap();
    assert_eq!(protocol.summary, "Clients write to a store.");
    assert_eq!(protocol.duration, Span::from_secs(12));
    let names: Vec<_> = protocol.params.iter().map(|param| &*param.name).collect();
    assert_eq!(names, ["servers", "lease", "mode", "latency"]);
    assert_eq!(protocol.params[0].domain, Domain::Int([2, 1, 3]));
    let lease = [1_500, 100, 10_000].map(Span::from_millis);
    assert_eq!(protocol.params[1].domain, Domain::Span(lease));
    let [client, server] = &protocol.classes[..] else {
        panic!("{:?}", protocol.classes);
    };
    assert_eq!((client.shape, client.is_fixed), (NodeKind::Client, true));
    assert_eq!((&*server.count, server.nodes.len()), ("servers", 3));
    let command = &protocol.commands[0];
    assert_eq!(command.verb(), "write-once");
    let arguments = command.arguments.iter();
    let arguments: Vec<_> = arguments
        .map(|argument| (argument.kind, argument.is_optional))
        .collect();
    assert_eq!(
        arguments,
        [(ArgumentKind::Int, false), (ArgumentKind::Text, true)]
    );
    let scenario = &protocol.scenarios[0];
    assert_eq!(scenario.commands, [(1_500, "crash S1".to_owned())]);
    assert_eq!(scenario.params[0], ("lease".to_owned(), "2s".to_owned()));
    assert_eq!(protocol.metrics[0].help, "Writes so far.");
    assert_eq!(protocol.invariants[0].text, "Nothing is lost");
    let survives = &protocol.invariants[0].survives;
    assert_eq!(survives, &[FaultKind::Crash, FaultKind::Offset]);
}

#[test]
fn a_mistake_is_reported_where_it_is_made() {
    for (original, replacement, expected_span, expected_message) in [
        ("duration=12", "duration=N", "N", "as a literal"),
        ("duration=12", "lasts=12", "12", "takes only title"),
        ("C-S1", "C-S9", "\"C-S9\"", "not a pair of nodes"),
        ("2, between", "5, between", "5", "from 1 to 3"),
        ("(1, 3)", "(1, 4)", "SERVERS", "between 1 and 3"),
        ("\"Mode\", \"b\"", "\"Mode\", \"c\"", "\"c\"", "choices"),
        ("S1 S2", "c S2", "\"c S2 S3\"", "already a node"),
        ("write_once", "crash", "crash", "already a command"),
        ("value: int", "value: set", "value: set", "str, int"),
        ("crash offset", "fire", "\"fire\"", "not a fault type"),
        ("def writes", "def messages_sent", "messages_sent", "taken"),
        ("@metric", "@checker(7)", "7", "write a string"),
        ("\"\"\"Nothing is lost.\"\"\"", "pass", "safe", "docstring"),
        ("1500ms crash", "crash", "\"crash S1\"", "a time and"),
        ("class Server(Node):", "class Server(Node)", "\n", "Syntax"),
    ] {
        let source = SAMPLE.replace(original, replacement);
        let problem = read("store", &source).unwrap_err();
        assert!(
            problem.message.contains(expected_message),
            "{replacement}: {problem:?}"
        );
        assert_eq!(&source[problem.span], expected_span, "{replacement}");
    }
}

#[test]
fn damaged_files_are_read_or_refused_with_a_valid_span() {
    for seed in 0..500 {
        let random = &mut Stream::derive(seed, Purpose::Chaos, 0);
        let mut source = SAMPLE.to_owned();
        for _ in 0..random.range(1, 3) {
            let at = random.index(source.len() - 8);
            let parts = ["", "-", "9e999", "(", "\"", "*", "**", ",", "0", "\n"];
            source.replace_range(at..at + random.index(8), parts[random.index(parts.len())]);
        }
        match read("store", &source) {
            Ok(protocol) => assert!(!protocol.classes.is_empty(), "seed {seed}"),
            Err(problem) => assert!(source.get(problem.span).is_some(), "seed {seed}"),
        }
    }
    let problem = read("store", &"(".repeat(60_000)).unwrap_err();
    assert!(problem.message.contains("nested"));
}
