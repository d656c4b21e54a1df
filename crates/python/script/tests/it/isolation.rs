//! Nodes share nothing but messages, and a program reaches nothing outside the simulation.

use faultline_script::{Limits, Source, record};
use faultline_sim::Time;
use faultline_systems::code::{Datum, FunctionSpec, Turn};

use crate::python::output;

/// Expressions for an object on which a node might leave an attribute for another.
const SHARED_OBJECT_CANDIDATES: &[&str] = &[
    "random",
    "__import__('sys')",
    "__import__('sys').stdout",
    "json.dumps",
    "json.JSONEncoder",
    "collections.Counter",
    "collections.deque",
    "itertools",
    "itertools.chain",
    "logging.getLogger()",
    "typing.Generic",
    "typing.List",
    "struct.error",
    "ExceptionGroup",
    "int",
    "len",
    "random._os",
    "Holder(json.dumps.__globals__)",
    "Holder(json.dumps.__builtins__)",
    "Holder(type(main)(main.__code__, {}).__builtins__)",
    "Holder(eval('__builtins__', {}))",
    "Holder(typing.sys.modules)",
    "[c for c in object.__subclasses__() if c.__name__ == 'Holder'][0]",
];

/// Calls `main` on node 0, on node 1, on node 0 again, and on node 0 after a restart.
fn call_on_each_node(text: &str) -> Vec<Datum> {
    let source = Source {
        name: "test.py",
        text,
    };
    let functions = [FunctionSpec {
        usage: "main(now)",
        help: "",
    }];
    let recorded = record(source, &Limits::default(), 1, &functions, &[], |program| {
        let ask = |(node, incarnation, number)| {
            program.set_clock(Time(1_500_000_000 * number));
            program.ask(
                "main",
                Turn {
                    node,
                    incarnation: Time(incarnation),
                    number,
                },
                &Vec::new,
            )
        };
        [(0, 0, 0), (1, 0, 0), (0, 0, 1), (0, 1, 0)].map(ask)
    });
    let (answers, ..) = recorded.unwrap_or_else(|error| panic!("{error}"));
    answers.into_iter().flatten().collect()
}

#[test]
fn nothing_that_one_node_writes_reaches_another_or_survives_a_crash() {
    let places: Vec<_> = SHARED_OBJECT_CANDIDATES
        .iter()
        .map(|place| format!("({place:?}, lambda: {place})"))
        .collect();
    let text = format!(
        "\
import collections, itertools, json, logging, random, struct, typing

class Holder:
    def __init__(self, names):
        self.__dict__ = names if isinstance(names, dict) else vars(names)

def main():
    found = []
    for name, place in [{}]:
        try:
            if hasattr(place(), 'note ' + name):
                found.append(name)
            setattr(place(), 'note ' + name, 1)
        except (AttributeError, IndexError, TypeError):
            pass
    return found
",
        places.join(", ")
    );
    let answers = call_on_each_node(&text);
    let nothing = Datum::List(Vec::new());
    assert_eq!([&answers[0], &answers[1], &answers[3]], [&nothing; 3]);
    // The same node does find its own notes, so the search works.
    assert!(
        answers[2].to_string().contains("json.JSONEncoder"),
        "{}",
        answers[2]
    );
}

#[test]
fn time_and_randomness_come_from_the_run() {
    let text = "import random, time, uuid\ndef main():\n    \
                return [time.time(), random.random(), str(uuid.uuid4())]\n";
    let answers = call_on_each_node(text);
    assert_eq!(answers, call_on_each_node(text));
    let parts = |index: usize| match &answers[index] {
        Datum::List(parts) => parts.clone(),
        other => panic!("{other}"),
    };
    assert_eq!(
        [&parts(0)[0], &parts(2)[0]],
        [&Datum::Float(0.0), &Datum::Float(1.5)]
    );
    for other in 1..4 {
        assert!(parts(0)[1] != parts(other)[1] && parts(0)[2] != parts(other)[2]);
    }
}

#[test]
fn files_frames_and_raw_bytecode_are_out_of_reach() {
    for (text, expected) in [
        ("open('lesson.toml')", "not available"),
        ("input()", "not available"),
        ("import threading\nthreading.Thread()", "one thread"),
        ("import random\nrandom._os.environ", "no attribute"),
        ("__loader__.load_module('_io')", "AttributeError"),
        ("(x for x in []).gi_frame", "no attribute"),
        (
            "try:\n    b'\\xff'.decode()\nexcept ValueError as e:\n    e.__traceback__.tb_frame",
            "no attribute",
        ),
        ("(lambda: 1).__code__.replace(co_code=b'')", "no attribute"),
        ("type((lambda: 1).__code__)()", "cannot create"),
        (
            "f = lambda: __import__('_io')\ntype(f)(f.__code__, {})()",
            "No module named",
        ),
    ] {
        let error = output("test.py", &format!("import math\n{text}")).expect_err(text);
        assert!(error.message.contains(expected), "{text}: {error}");
    }
}
