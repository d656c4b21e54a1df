//! The terminal's answer to a lookup, and its sharding scripts. Those imitate the scripts in the
//! workshop guide, a tutorial written for real machines.

use faultline_runtime::typed::{CommandLine, Guide, Script, Typed};
use faultline_runtime::{CommandError, Lab};

use super::mechanism::hash_label;
use super::placement::Key;
use super::{Sharding, user_lookup};

pub const GUIDE: Guide = Guide::new(SCRIPTS, |_| Vec::new());

const SCRIPTS: &[Script] = &[
    Script::new("visualize_rebalancing.py", &[], |_, _| {
        Ok(Typed::experiment("strategy", &["modulo", "ring"]))
    }),
    // Runs a real lookup, because a learner's hash function can only be called as part of the run.
    Script::new("router.py", &[], |_, _| {
        Ok(Typed::answer([format!("lookup {GUIDE_KEY}")], route))
    }),
    Script::new("self.strategy", &["..."], choose_strategy),
];

/// The key that the guide's router looks up.
const GUIDE_KEY: &str = "user_123";

/// Handles the line of `router.py` that chooses the strategy, which the guide asks its reader to
/// change.
fn choose_strategy(_: &Lab, line: &CommandLine) -> Result<Typed, CommandError> {
    let call = line.arguments.concat();
    let (strategy, name) = match call.split('(').next() {
        Some("ModuloStrategy") => ("modulo", "modulo hashing"),
        Some("ConsistentHashingStrategy") => ("ring", "consistent hashing"),
        _ => {
            let allowed = "use ModuloStrategy() or ConsistentHashingStrategy(self.nodes)";
            return Err(CommandError(allowed.into()));
        }
    };
    Ok(Typed {
        set: vec![("strategy".into(), strategy.into())],
        ..Typed::text(format!("router.py now uses {name}."))
    })
}

fn route(lab: &Lab) -> String {
    let run = lab.scene::<Sharding>();
    let Some((_, owner)) = user_lookup(run).filter(|(asked, _)| asked.key.to_string() == GUIDE_KEY)
    else {
        return "The client is not responding.".into();
    };
    let down = if run.is_down(owner.node()) {
        ", which is down"
    } else {
        ""
    };
    format!("Key '{GUIDE_KEY}' maps to {}{down}", owner.long_name())
}

/// Answers `lookup KEY` and `locate KEY`.
pub fn lookup(line: &CommandLine) -> Option<Typed> {
    let (verb, key) = line.text.trim().split_once(char::is_whitespace)?;
    let key = key.trim().to_owned();
    matches!(verb, "lookup" | "locate")
        .then(|| Typed::answer([line.text.clone()], move |lab| describe_location(lab, &key)))
}

fn describe_location(lab: &Lab, text: &str) -> String {
    let run = lab.scene::<Sharding>();
    let keys = run.config();
    let key = run.config().key(text);
    // Answer only if the run has looked up or located this key. A learner's program is replayed
    // from its tape, which has hashes only for the keys that the run has used.
    let is_asked = user_lookup(run).is_some_and(|(asked, _)| asked.key == key);
    if !is_asked && run.system.located.as_ref() != Some(&key) {
        return "The client is not responding.".into();
    }
    let hash = keys.hash(&key);
    let owner = run.system.nodes().owner(&key, hash);
    let how = match keys.strategy {
        Some(_) => format!("hashes to {} and belongs", hash_label(keys, hash)),
        None => "is routed".to_owned(),
    };
    let down = if run.is_down(owner.node()) {
        ", which is down"
    } else {
        ""
    };
    let stored = match key {
        Key::Own(_) => "",
        Key::Text(_) => " Nothing is stored under that key.",
    };
    format!("{text} {how} to node {owner}{down}.{stored}")
}
