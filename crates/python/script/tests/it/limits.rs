//! Greedy, endless and deep programs: each ends with an error that has a location, after bounded
//! work and memory. Work is counted in allocations, since Python allocates for nearly every value.

use std::cell::Cell;
use std::rc::Rc;

use faultline_script::memory;
use faultline_script::{CodeError, Exceeded, Kind, Limits, Source, record, run_live};
use faultline_sim::Time;
use faultline_systems::code::{Datum, FunctionSpec, Turn};
use faultline_systems::sharding::strategies::BUILTINS;
use faultline_testing::seeds;

const HASH: FunctionSpec = FunctionSpec {
    usage: "hash(key)",
    help: "A whole number for a key.",
};

/// Several times what any program here needs to use up 300,000 steps or 32 MB.
const ALLOCATIONS_MAX: u64 = 10_000_000;

/// Does some work, and counts its allocations.
pub fn counted<R>(work: impl FnOnce() -> R) -> (R, u64) {
    faultline_script::exclusively(|| {
        let before = memory::allocations();
        (work(), memory::allocations() - before)
    })
}

/// Runs a program with one key. Returns its result or error, its allocations and its peak memory.
pub fn run(text: &str, limits: &Limits) -> (Result<Datum, CodeError>, u64, usize) {
    let source = Source {
        name: "hash.py",
        text,
    };
    let keys = ["user_1".to_owned()];
    // The first recording on a thread starts its interpreter.
    counted(|| ());
    let before = memory::taken();
    memory::reset_peak();
    let (result, allocations) = counted(|| {
        record(source, limits, 1, &[HASH], BUILTINS, |program| {
            program.each("hash", &[], &keys)
        })
    });
    let bytes = usize::try_from(memory::peak() - before).unwrap_or(0);
    let answer = result.map(|(answers, ..)| answers.unwrap().values[0].clone());
    (answer, allocations, bytes)
}

/// A program with this body of `hash(key)`.
pub fn body(lines: &str) -> String {
    let lines = lines.trim().lines().map(|line| format!("    {line}\n"));
    format!(
        "def hash(key):\n{}    return 1\n",
        lines.collect::<String>()
    )
}

/// Bodies of `hash(key)` that ask for too much.
const GREEDY: &[&str] = &[
    // Loops.
    "for i in range(1000000000000):\n    pass",
    "for i in range(10000000):\n    pass",
    "for i in range(100000):\n    for j in range(100000):\n        pass",
    "x = [1]\nfor i in range(100000):\n    for j in range(100000):\n        x[0] += 1",
    "[[i + j for i in range(100000)] for j in range(100000)]",
    "[1 for i in range(10000000) if False]",
    // Texts.
    "x = \"a\" * 1000000000",
    "x = 1000000000 * \"a\"",
    "x = \"a\"\nfor i in range(100):\n    x = x + x",
    "x = \"a\"\nfor i in range(100):\n    x += x",
    "x = \"a\"\nfor i in range(100):\n    x *= 2",
    "x = \"a\"\nfor i in range(100):\n    x = \"%s%s\" % (x, x)",
    "x = \"a\"\nfor i in range(100):\n    x = \"%s%s\"\n    x %= (x, x)\n    x = x + x",
    "x = \"a\"\nfor i in range(100):\n    x = \"{}{}\".format(x, x)",
    "x = \"a\"\nfor i in range(100):\n    x = \"{0}{0}{0}\".format(x)",
    "x = \"a\"\nfor i in range(100):\n    x = f\"{x}{x}\"",
    "x = \"a\"\nfor i in range(100):\n    x = x.join([x] * 1000)",
    "x = \"aa\"\nfor i in range(100):\n    x = x.replace(\"a\", x)",
    "x = \"aa\"\nfor i in range(100):\n    x = x.replace(\"\", x)",
    "x = [\"a\"]\nfor i in range(100):\n    x[0] += x[0]",
    "x = \"a\" * 200000\ny = []\nfor i in range(100000):\n    y.append(x + str(i))",
    "x = \"a\" * 200000\ny = [x[1:] for i in range(100000)]",
    "x = \"a\" * 200000\ny = [x.upper() for i in range(100000)]",
    "x = \"a,\" * 100000\ny = [x.split(\",\") for i in range(100000)]",
    "x = \"a\" * 200000\ny = [list(x.elems()) for i in range(100000)]",
    "x = \"a\" * 200000\ny = [repr(x) for i in range(100000)]",
    "x = \"a\" * 200000\ny = [bytes(x) for i in range(100000)]",
    "x = \"a\" * 200000\ny = [x.partition(\"b\") for i in range(100000)]",
    "x = \"ab\" * 100000\ny = [x.title() for i in range(1000000)]",
    "x = \"a\" * 200000\ny = [x.startswith(x) for i in range(10000000)]",
    "x = \"a\" * 200000\ny = [x.isalpha() for i in range(10000000)]",
    "x = bytes(\"ab\") * 1000000000",
    "x = b\"ab\"\nfor i in range(100):\n    x = x + x",
    "x = b\"ab\" * 100000\ny = str(x)",
    "x = \"aa\"\nfor i in range(100):\n    f = x.replace\n    x = f(\"a\", x)",
    "x = \"aa\"\nfor i in range(100):\n    x = getattr(x, \"replace\")(\"a\", x)",
    "x = \"aa\"\nfor i in range(100):\n    x = max(map(x.join, [[x] * 1000]))",
    "x = [1]\nf = x.extend\nfor i in range(100):\n    f(x)",
    // Lists.
    "x = [0] * 1000000000",
    "x = 1000000000 * [0]",
    "x = (0,) * 1000000000",
    "x = list(range(1000000000000))",
    "x = list(range(10000000))",
    "x = tuple(range(10000000))",
    "x = sorted(range(10000000))",
    "x = [0]\nfor i in range(100):\n    x = x + x",
    "x = [0]\nfor i in range(100):\n    x += x",
    "x = [0]\nfor i in range(100):\n    x.extend(x)",
    "x = [0]\nfor i in range(100):\n    x *= 2",
    "x = []\nfor i in range(100000000):\n    x.append(i)",
    "x = []\nfor i in range(3000000):\n    x.append([i])",
    "x = []\nfor i in range(1000000):\n    x.insert(0, i)",
    "x = list(range(1000000))\nfor i in range(1000000):\n    x.pop(0)",
    "x = list(range(1000000))\ny = [(-1 in x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [x == list(x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [sum(x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [max(x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [sorted(x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [reversed(x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [enumerate(x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [zip(x, x, x) for i in range(1000000)]",
    "x = list(range(1000000))\ny = [x[1:] for i in range(1000000)]",
    "x = list(range(1000000))\ny = [str(x) for i in range(1000000)]",
    "x = list(range(1000000))\nprint(*x)",
    "x = list(range(100000))\ny = [any([False] * 100000) for i in range(1000000)]",
    "print(*range(1000000000))",
    "x = max(*range(10000000))",
    "x = [map(str, range(1000000)) for i in range(100000)]",
    "x = [filter(None, range(1000000)) for i in range(100000)]",
    "x = [() for i in range(10000000)]",
    "x = [struct(a=i) for i in range(10000000)]",
    "x = [lambda: i for i in range(10000000)]",
    // Dictionaries.
    "x = {}\nfor i in range(10000000):\n    x[i] = i",
    "x = {i: i for i in range(10000000)}",
    "x = {}\nfor i in range(10000000):\n    x.setdefault(i, [])",
    "x = [{} for i in range(10000000)]",
    "x = [{i: i} for i in range(10000000)]",
    "x = {i: i for i in range(100000)}\ny = [dict(x) for i in range(100000)]",
    "x = {i: i for i in range(100000)}\ny = [x.items() for i in range(100000)]",
    "x = {i: i for i in range(100000)}\ny = [x.keys() for i in range(100000)]",
    "x = {i: i for i in range(100000)}\ny = [x | {} for i in range(100000)]",
    "x = {i: i for i in range(100000)}\ny = [x == dict(x) for i in range(100000)]",
    // Numbers.
    "x = 1 << 1000000000",
    "x = 1\nx <<= 1000000000",
    "x = 3\nfor i in range(100):\n    x = x * x",
    "x = 3\nfor i in range(100):\n    x *= x",
    "x = 3\nfor i in range(10000000):\n    x = x * 3",
    "x = 3\nfor i in range(10000000):\n    x <<= 1",
    "x = pow(3, 1000000000)",
    "x = pow(3, pow(3, 5000), pow(3, 9000))\nfor i in range(1000):\n    x = pow(3, pow(3, 5000), pow(3, 9000))",
    "x = int(\"9\" * 100000)",
    "x = [pow(3, 9000) + i for i in range(1000000)]",
    "x = pow(3, 9000)\ny = [x // 7 + x % 11 for i in range(10000000)]",
    "x = pow(3, 9000)\ny = [str(x) for i in range(10000000)]",
    // Deep values.
    "x = []\nfor i in range(100000):\n    x = [x]\ny = str(x)",
    "x = []\nfor i in range(100000):\n    x = [x]\nprint(x)",
    "x = []\ny = []\nfor i in range(100000):\n    x = [x]\n    y = [y]\nz = x == y",
    "x = []\ny = []\nfor i in range(100000):\n    x = [x]\n    y = [y]\nz = x < y",
    "x = []\ny = []\nfor i in range(100000):\n    x = [x]\n    y = [y]\nz = x in [y]",
    "x = []\ny = []\nfor i in range(100000):\n    x = [x]\n    y = [y]\nz = [y].index(x)",
    "x = []\ny = []\nfor i in range(100000):\n    x = [x]\n    y = [y]\nz = sorted([x, y])",
    "x = []\ny = []\nfor i in range(100000):\n    x = [x]\n    y = [y]\nz = max(x, y)",
    "x = []\nfor i in range(100000):\n    x = [x]\ny = \"%s\" % x",
    "x = []\nfor i in range(100000):\n    x = [x]\ny = \"%s\" % (x,)",
    "x = []\nfor i in range(100000):\n    x = [x]\ny = f\"{x}\"",
    "x = []\nfor i in range(100000):\n    x = [x]\ny = \"{}\".format(x)",
    "x = []\nfor i in range(100000):\n    x = [x]\ny = repr(x)",
    "x = []\nfor i in range(100000):\n    x = [x]\nfail(x)",
    "x = []\nfor i in range(100000):\n    x = {1: x}\ny = str(x)",
    "x = ()\nfor i in range(100000):\n    x = (x,)",
    "x = ()\nfor i in range(100000):\n    x = (x, x)",
    "x = ()\nfor i in range(100000):\n    x = struct(x=x)",
    "x = ()\nfor i in range(100000):\n    x = tuple([x])",
    "x = ()\nfor i in range(100000):\n    x = zip([x])[0]",
    "x = ()\nfor i in range(100000):\n    x = enumerate([x])[0]",
    "x = ()\nfor i in range(100000):\n    x = {1: x}.items()[0]",
    "x = ()\nfor i in range(100000):\n    x = (1,) + (x,)",
    "def f(*a):\n    return a\nx = ()\nfor i in range(100000):\n    x = f(x)\ny = {x: 1}",
    "x = []\nfor i in range(60):\n    x = [x, x]\ny = str(x)",
    "x = []\ny = []\nfor i in range(60):\n    x = [x, x]\n    y = [y, y]\nz = x == y",
    "x = []\nx.append(x)\ny = str(x)",
    "x = []\nx.append(x)\ny = [x] == [x, 1]\nz = [[x]] < [[x, 1]]",
    "x = {}\nx[1] = x\nprint(x)",
    "x = []\nx.append(x)\ny = []\ny.append(y)\nz = x == y",
    // Calls.
    "def f(n):\n    return f(n)\nx = f(1)",
    "def f(n):\n    return sorted([n], key=f)\nx = f(1)",
    "f = lambda n: f(n)\nx = f(1)",
    "def f(n):\n    return [f(n) for i in range(2)]\nx = f(1)",
    "def f(n):\n    return map(f, [n])\nx = f(1)",
    "def f(n):\n    return max([n], key=f)\nx = f(1)",
    "s = [None]\ns[0] = ConsistentHashingStrategy([\"a\"], hash=lambda k: s[0].get_node(k))\nfor i in range(10000):\n    ConsistentHashingStrategy([\"a\"] * 100, virtual_nodes=1000)",
    "x = [ConsistentHashingStrategy([\"a\"] * 100, virtual_nodes=1000) for i in range(10000)]",
    "x = [sha256(\"a\" * 200000) for i in range(10000000)]",
    "for i in range(10000000):\n    print(\"a\" * 1000)",
];

/// Bodies that must be stopped at a limit, even if they try to catch or override the error.
const UNSTOPPABLE: &[&str] = &[
    "while True:\n    pass",
    "while True:\n    try:\n        while True:\n            pass\n    except BaseException:\n        pass",
    "try:\n    while True:\n        pass\nfinally:\n    return 1",
    "def f():\n    try:\n        f()\n    except RecursionError:\n        pass\nf()",
    "class A:\n    def __getattr__(self, name):\n        return self.other\nA().x",
    "class A:\n    def __enter__(self): pass\n    def __exit__(self, *_): return True\nwith A():\n    x = [0] * 10**9",
    "class A:\n    def __del__(self):\n        while True: pass\nA()",
    "class E(Exception):\n    def __str__(self):\n        while True: pass\nraise E",
    "try:\n    x = []\n    while True:\n        x.append('a' * 9999)\nexcept MemoryError:\n    pass",
    "exec('while True: pass')",
    "x = 10 ** 10 ** 10",
    "x = 3\nwhile True:\n    x **= 2",
    "x = [3]\nwhile True:\n    x[0] *= x[0]",
    "x = 3\nwhile True:\n    if x:\n        x *= x",
    "sum(range(10 ** 12))",
    "max(range(10 ** 30))",
    "list(iter(int, 1))",
    "x = []\nx.extend(range(10 ** 12))",
    "x = set(range(10 ** 12))",
    "x = 'a'.ljust(10 ** 10)",
    "x = (1).to_bytes(10 ** 10)",
    "import itertools\nall(itertools.count(1))",
    "import itertools\nx = list(itertools.permutations(range(30)))",
    "import itertools, collections\ncollections.deque(itertools.repeat(1), maxlen=0)",
    "import heapq, itertools\nheapq.nsmallest(3, itertools.cycle([1]))",
    "import math\nmath.factorial(10 ** 9)",
    "def g():\n    while True:\n        yield 1\nsorted(g())",
];

#[test]
fn no_handler_or_built_in_gets_a_program_past_its_limits() {
    let limits = Limits {
        question_steps: 300_000,
        memory_bytes: 32 << 20,
        ..Limits::default()
    };
    for lines in UNSTOPPABLE {
        let (answer, allocations, bytes) = run(&body(lines), &limits);
        let error = answer.expect_err(lines);
        assert_eq!(error.kind, Kind::Limit, "{error}: {lines}");
        assert!(
            allocations < ALLOCATIONS_MAX,
            "{allocations} allocations: {lines}"
        );
        assert!(bytes < 2 * limits.memory_bytes, "{bytes} bytes: {lines}");
    }
}

/// Expressions that make a full pass over a collection `x`. Each entry has the initial value of
/// `x`, a statement that grows it, and the expressions.
const PASSES: [(&str, &str, &[&str]); 6] = [
    (
        "type('Log', (), {'text': ''})",
        "x.text += 'a line of the log, which is long enough for copying it to cost a step'",
        &["0"],
    ),
    (
        "[]",
        "x.append(n)",
        &[
            "-1 in x",
            "x[1:]",
            "list(x)",
            "tuple(x)",
            "set(x)",
            "frozenset(x)",
            "all(x)",
            "sum(x)",
            "max(x)",
            "sorted(x)",
            "x.copy()",
            "x + [1]",
            "dict.fromkeys(x)",
            "list(zip(x, x))",
            "list(reversed(x))",
            "list(enumerate(x))",
            "list(map(abs, x))",
            "deque(x)",
            "[*x]",
            "{*x}",
            "max(*x, 0)",
            "x.count(0)",
            "set().union(x)",
        ],
    ),
    (
        "set()",
        "x.add(n)",
        &[
            "x | {0}",
            "{0} | x",
            "x - {0}",
            "{0} & x",
            "x ^ {0}",
            "x.copy()",
            "x.union([0])",
            "set(x)",
            "list(x)",
            "sorted(x)",
            "max(x)",
            "x <= x",
            "set().update(x)",
            "x.issubset(x)",
        ],
    ),
    (
        "{}",
        "x[n] = n",
        &[
            "dict(x)",
            "x.copy()",
            "x | {}",
            "{}.update(x)",
            "{**x}",
            "-1 in x.values()",
            "list(x.items())",
            "sorted(x.values())",
            "max(x.values())",
            "set(x)",
        ],
    ),
    (
        "deque()",
        "x.append(n)",
        &["-1 in x", "list(x)", "x.count(0)", "x.copy()", "max(x)"],
    ),
    (
        "''",
        "x += 'abcd' * 2",
        &["x[1:]", "x + '.'", "list(x)", "set(x)", "'z' in x"],
    ),
];

#[test]
fn a_loop_pays_for_each_pass_over_a_growing_collection() {
    let limits = Limits {
        question_steps: 50_000,
        ..Limits::default()
    };
    let mut free = Vec::new();
    for (start, grow, passes) in PASSES {
        for pass in passes {
            // At a step for every 16 items, the steps run out before round 1,300.
            let lines =
                format!("x = {start}\nfor n in range(1, 2000):\n    {grow}\n    y = {pass}");
            let text = format!("from collections import deque\n{}", body(&lines));
            match run(&text, &limits).0 {
                Ok(_) => free.push(format!("{pass} of {start}")),
                Err(error) => {
                    assert!(error.message.contains("infinite loop"), "{pass}: {error}");
                    assert!((4..=6).contains(&error.line), "{pass}: {error}");
                }
            }
        }
    }
    assert_eq!(free, [""; 0]);
}

#[test]
fn work_that_does_not_depend_on_a_collections_size_costs_little() {
    let limits = Limits {
        question_steps: 50_000,
        ..Limits::default()
    };
    let lines = "s, d, q = set(), {}, []\nfor n in range(2000):\n    s |= {n}\n    s.update([n])\n    \
                 d.update({n: n})\n    q.append(n)\n    y = n in s, n in d, next(iter(d)), q[-2:], any(q)";
    assert_eq!(run(&body(lines), &limits).0, Ok(Datum::Int(1)));
}

#[test]
fn a_run_that_uses_up_its_steps_in_many_calls_is_not_blamed_on_a_loop() {
    let limits = Limits {
        steps: 10_000,
        ..Limits::default()
    };
    let source = Source {
        name: "hash.py",
        text: &body("for i in range(10):\n    pass"),
    };
    let keys: Vec<String> = (0..2_000).map(|index| index.to_string()).collect();
    let recorded = record(source, &limits, 1, &[HASH], BUILTINS, |program| {
        program.each("hash", &[], &keys)
    });
    let error = recorded.unwrap_err();
    assert!(
        error
            .message
            .ends_with("the limit for a whole run is 10,000"),
        "{error}"
    );
    assert_eq!(Exceeded::of(error.cause), Some(Exceeded::Steps));
    let endless = run(&body("while True:\n    pass"), &limits).0.unwrap_err();
    assert!(endless.message.contains("infinite loop"), "{endless}");
    assert_eq!(Exceeded::of(endless.cause), None);
}

#[test]
fn a_live_program_and_repeated_runs_leave_no_memory_behind() {
    let text = "\
import json
from dataclasses import dataclass

@dataclass
class Link:
    other: object

    def end(self) -> object: ...

def hash(key):
    link = Link(None)
    link.other = [link, struct(key=key, link=link), id(link)]
    return key
";
    assert_memory_stays_flat(text);
}

#[test]
fn calls_that_time_out_leave_no_memory_behind() {
    let text = "\
from faultline import Call, Timeout

async def wait(call):
    try:
        await call
    except Timeout:
        pass

def hash(key):
    call = Call()
    call._finish(Timeout(key))
    try:
        wait(call).send(None)
    except StopIteration:
        return key
";
    assert_memory_stays_flat(text);
}

fn assert_memory_stays_flat(text: &str) {
    let source = Source {
        name: "hash.py",
        text,
    };
    let limits = Limits::default();
    let peak = |questions: u64| {
        let before = memory::taken();
        memory::reset_peak();
        let served = run_live(source, &limits, 1, &[HASH], BUILTINS, |program| {
            for number in 0..questions {
                let turn = Turn {
                    number,
                    ..Turn::default()
                };
                program.ask("hash", turn, &|| vec![Datum::Text("k".repeat(2_000))]);
            }
        });
        served.unwrap_or_else(|error| panic!("{error}"));
        memory::peak() - before
    };
    peak(1);
    // Each answer and each piece of garbage takes 2 KB.
    let (short, long) = (peak(3_000), peak(12_000));
    assert!(long < short + (2 << 20), "{short} and {long} bytes");
    let before = memory::taken();
    (0..5).for_each(|_| _ = peak(1));
    let left = memory::taken() - before;
    assert!(left < 5 * 20_000, "{left} bytes");
}

#[test]
fn greedy_programs_end_within_their_limits_and_with_a_source_location() {
    // Smaller than those of a lesson, so that the test is quick.
    let limits = Limits {
        question_steps: 300_000,
        memory_bytes: 32 << 20,
        ..Limits::default()
    };
    let mut busiest = (0, "");
    let mut largest = (0, "");
    for lines in GREEDY {
        let (answer, allocations, bytes) = run(&body(lines), &limits);
        println!(
            "{allocations:9} allocations {:6.1} MB  {}  <- {lines:?}",
            bytes as f64 / 1e6,
            match &answer {
                Ok(answer) => format!("fine: {}", answer.describe()),
                Err(error) => error.to_string(),
            }
        );
        if allocations > busiest.0 {
            busiest = (allocations, lines);
        }
        if bytes > largest.0 {
            largest = (bytes, lines);
        }
        if let Err(error) = answer {
            assert!(error.line > 1, "{error}: {lines}");
            assert!(
                matches!(error.kind, Kind::Limit | Kind::Runtime),
                "{error:?}"
            );
        }
    }
    println!("busiest {busiest:?}, largest {largest:?}");
    assert!(busiest.0 < ALLOCATIONS_MAX, "{busiest:?}");
    assert!(largest.0 < 2 * limits.memory_bytes, "{largest:?}");
}

/// Texts that would make a parser recurse too deeply.
fn deep_texts() -> Vec<String> {
    let many = |part: &str, times: usize| part.repeat(times);
    let indented = |times: usize| -> String {
        let line = |depth: usize| format!("{}if 1:\n", " ".repeat(depth));
        (0..times).map(line).collect::<String>() + &" ".repeat(times) + "x = 1\n"
    };
    vec![
        format!("x = {}1{}\n", many("(", 9000), many(")", 9000)),
        format!("x = {}{}\n", many("[", 9000), many("]", 9000)),
        format!("x = {}1{}\n", many("{1:", 4000), many("}", 4000)),
        format!("x = {}\n", many("(", 9000)),
        format!("x = {}1\n", many("not ", 4000)),
        format!("x = {}1\n", many("-", 9000)),
        format!("x = {}1\n", many("~", 9000)),
        format!("x = {}1\n", many("1+", 9000)),
        format!("x = {}1\n", many("1 and ", 3000)),
        format!("x = {}1\n", many("1 or ", 3000)),
        format!("x = {}1\n", many("1 if 1 else ", 1500)),
        format!("x = {}1\n", many("lambda: ", 2000)),
        format!("x = {}1{}\n", many("len(", 3000), many(")", 3000)),
        format!("x = len{}\n", many("()", 9000)),
        format!("x = \"\"{}\n", many(".upper()", 2000)),
        format!("x = \"\"{}\n", many(".a", 9000)),
        format!("x = [0]{}\n", many("[0]", 6000)),
        format!("x = [0]{}\n", many("[:]", 6000)),
        format!("x = {}1{}\n", many("[i for i in ", 1200), many("]", 1200)),
        format!("x = [1{}]\n", many(" for i in [1]", 1000)),
        format!("x = [1{}]\n", many(" if 1", 3000)),
        format!("x = f\"{}1{}\"\n", many("{f'{", 1500), many("}'}", 1500)),
        format!("x = {}1{}\n", many("f\"{(", 2000), many(")}\"", 2000)),
        format!("{}x = 1\n", many("def f():\n ", 1000)),
        indented(150),
        format!("if 1:\n pass\n{}", many("elif 1:\n pass\n", 1000)),
        format!(
            "if 1:\n pass\n{}",
            many("elif [x for x in []]:\n pass\n", 500)
        ),
        format!("x{} = 1\n", many("[0]", 6000)),
        format!("{}x{} = 1\n", many("(", 9000), many(")", 9000)),
        format!("{}x = 1\n", many("x, ", 6000)),
        format!("x = [{}]\n", many("1,", 9000)),
        format!("x = len({})\n", many("1,", 9000)),
        format!("def f({}): pass\n", many("x,", 9000)),
        format!("x = {}\n", many("9", 19_000)),
        format!("x = 0x{}\n", many("f", 19_000)),
        format!("x = 1e{}\n", many("9", 19_000)),
        many("x = 1\n", 3300),
        many("x", 30_000),
        many("\n", 20_000),
        many(";", 20_000),
        many("\\\n", 10_000),
        many("\"", 20_000),
        many("f\"{", 6000),
    ]
}

#[test]
fn deep_texts_are_refused_and_shallow_ones_read_on_a_browsers_stack() {
    // A browser's worker has about 1 MB of stack. This allows 2 MB, because a native test build has
    // larger frames.
    let small = std::thread::Builder::new().stack_size(2 << 20);
    let thread = small.spawn(|| {
        for text in deep_texts() {
            let start: String = text.chars().take(30).collect();
            let (answer, allocations, _) = run(&text, &Limits::default());
            assert!(
                allocations < 100 * text.len() as u64,
                "{allocations} allocations: {start}"
            );
            if let Err(error) = answer {
                assert!(error.line > 0, "{error}: {start}");
            }
        }
        for (part, times) in [("-", 95), ("1 + ", 90), ("not ", 90), ("1 if 0 else ", 40)] {
            let text = format!("def hash(key):\n    return {}1\n", part.repeat(times));
            let (answer, ..) = run(&text, &Limits::default());
            answer.unwrap_or_else(|error| panic!("{error}"));
        }
    });
    thread.unwrap().join().unwrap();
}

#[test]
fn a_program_stops_when_its_time_is_up_and_the_next_one_runs() {
    let clock_polls = Rc::new(Cell::new(0));
    let counted = clock_polls.clone();
    let limits = Limits {
        clock: Some(Rc::new(move || {
            counted.set(counted.get() + 1);
            counted.get() >= 5
        })),
        ..Limits::default()
    };
    let endless = body("for i in range(10000000):\n    pass");
    let (answer, ..) = run(&endless, &limits);
    let error = answer.unwrap_err();
    assert_eq!(error.kind, Kind::Stopped);
    assert_eq!((error.line, error.column), (2, 5));
    assert!(clock_polls.get() >= 5);
    let (answer, ..) = run(&body("pass"), &Limits::default());
    assert_eq!(answer, Ok(Datum::Int(1)));
}

#[test]
fn a_flood_of_short_calls_still_polls_the_clock() {
    let clock_polls = Rc::new(Cell::new(0));
    let counted = clock_polls.clone();
    let limits = Limits {
        clock: Some(Rc::new(move || {
            counted.set(counted.get() + 1);
            false
        })),
        ..Limits::default()
    };
    let source = Source {
        name: "hash.py",
        text: &body("pass"),
    };
    let keys: Vec<_> = (0..2_000).map(|number| number.to_string()).collect();
    let recorded = record(source, &limits, 1, &[HASH], BUILTINS, |program| {
        program.each("hash", &[], &keys)
    });
    recorded.unwrap();
    assert!(clock_polls.get() >= 5, "{}", clock_polls.get());
}

#[test]
fn garbage_from_earlier_calls_is_freed() {
    let text = "\
state = {}

def hash(key):
    parts = [key + str(i) for i in range(200)]
    state[key] = state.get(key, 0) + 1
    return [min(parts, key=lambda part: part + key), state[key]]
";
    let limits = Limits {
        memory_bytes: 16 << 20,
        steps: u64::MAX,
        ..Limits::default()
    };
    let source = Source {
        name: "hash.star",
        text,
    };
    let questions = seeds(3_000, 10_000).count() as u64;
    let recorded = record(source, &limits, 1, &[HASH], BUILTINS, |program| {
        let mut last = None;
        for number in 0..questions {
            let turn = Turn {
                node: 0,
                incarnation: Time(0),
                number,
            };
            let key = || vec![Datum::Text(format!("user_{}", number % 100))];
            last = program.ask("hash", turn, &key);
        }
        last
    });
    let (last, _, stats) = recorded.unwrap_or_else(|error| panic!("{error}"));
    let Some(Datum::List(last)) = last else {
        panic!("{last:?}");
    };
    assert_eq!(last[1], Datum::Int(questions as i64 / 100));
    // Each call makes 200 strings of about 100 bytes: 60 MB or more in all.
    assert!(stats.memory_bytes < limits.memory_bytes, "{stats:?}");
}

#[test]
fn very_many_calls_stay_within_memory() {
    let count = seeds(100_000, 1_000_000).count();
    let limits = Limits {
        // A million return values alone take 40 MB.
        memory_bytes: 80 << 20,
        ..Limits::default()
    };
    let source = Source {
        name: "hash.star",
        text: "def hash(key):\n    return len(key + key)\n",
    };
    let keys: Vec<String> = (0..count).map(|index| format!("{index:08}")).collect();
    let recorded = record(source, &limits, 1, &[HASH], BUILTINS, |program| {
        program.each("hash", &[], &keys)
    });
    let (answers, _, stats) = recorded.unwrap_or_else(|error| panic!("{error}"));
    let answers = answers.unwrap();
    assert!(
        answers
            .values
            .iter()
            .all(|answer| *answer == Datum::Int(16))
    );
    assert_eq!(stats.questions, count as u64);
}

#[test]
fn state_that_grows_from_call_to_call_ends_at_the_memory_limit() {
    for state in [
        "state = [[]]\ndef grow():\n    for i in range(10000):\n        state[0] = [state[0]]\n",
        "state = [None]\ndef held(x):\n    return lambda: x\ndef grow():\n    for i in range(10000):\n        state[0] = held(state[0])\n",
        "state = [None]\ndef grow():\n    for i in range(10000):\n        def held(x=state[0]):\n            return x\n        state[0] = held\n",
        "_state = [[]]\ndef grow():\n    for i in range(10000):\n        _state[0] = [_state[0]]\n",
        "state = []\ndef grow():\n    state.append([state, [0] * 10000])\n",
    ] {
        let text = format!("{state}\ndef hash(key):\n    grow()\n    return 1\n");
        let limits = Limits {
            memory_bytes: 16 << 20,
            ..Limits::default()
        };
        let source = Source {
            name: "hash.star",
            text: &text,
        };
        let keys: Vec<String> = (0..1000).map(|index| index.to_string()).collect();
        let recorded = record(source, &limits, 1, &[HASH], BUILTINS, |program| {
            program.each("hash", &[], &keys)
        });
        let error = recorded.unwrap_err();
        assert_eq!(error.kind, Kind::Limit, "{error}");
        assert!(error.message.contains("memory"), "{error}");
    }
}
