//! Whose functions place the keys: SHA-256 and a strategy, or what a learner wrote.

use std::rc::Rc;

use super::hashing::Hash;
use faultline_runtime::code::{Datum, Program};
use faultline_runtime::text::listed;

/// A program's function from a text to a number.
const HASH: &str = "hash";
/// A program's function from a key to the name of a node, of the global `nodes`.
pub const GET_NODE: &str = "get_node";
/// So many keys are asked for twice: a hash must always say the same.
const ASKED_TWICE: usize = 8;
/// How wide rings are, bits: the first of these that holds every key's hash.
const WIDTHS: [u32; 4] = [32, 64, 128, 256];

/// It names no key, so that every test that runs into it says the same.
pub const TOO_BIG: &str = "your number is too big: add & 0xFFFFFFFF to keep only its last 32 bits";

/// An integer of more than 256 bits reaches us only as the engine's description of it.
pub fn is_too_big(value: &Datum) -> bool {
    matches!(value, Datum::Other(what) if what.starts_with("an integer above"))
}

#[derive(Clone, Debug)]
pub enum Hasher {
    Sha256,
    /// A learner's `hash(key)`.
    Learner(Rc<dyn Program>),
    /// A learner's `get_node(key)`; SHA-256 is for pictures alone.
    Router(Rc<dyn Program>),
}

impl Hasher {
    /// The hash of each text, and the steps that a program took for all of them.
    pub fn hash_all(&self, texts: &[String]) -> (Vec<Hash>, u64) {
        let Self::Learner(program) = self else {
            return (texts.iter().map(|text| Hash::of(text)).collect(), 0);
        };
        let read = super::returned::read;
        let (hashes, steps) = ask(&**program, HASH, &[], texts, read);
        let again = &texts[..texts.len().min(ASKED_TWICE)];
        let (second, _) = ask(&**program, HASH, &[], again, read);
        let changed = again.iter().zip(hashes.iter().zip(&second));
        if let Some((text, _)) = changed.into_iter().find(|(_, (one, other))| one != other) {
            let what = format!(
                "hash({text:?}) returns a different number each time, so a stored key would \
                 not be found"
            );
            program.refuse(HASH, &what);
        }
        (hashes, steps)
    }

    /// The index of the node that a learner's router names for each key.
    pub fn route_all(&self, keys: &[String], nodes: &[String]) -> Vec<u32> {
        let Self::Router(program) = self else {
            return vec![0; keys.len()];
        };
        let read = |value: &Datum, key: &str| {
            let is_named = |node: &String| matches!(value, Datum::Text(text) if text == node);
            let index = nodes.iter().position(is_named).map(|index| index as u32);
            index.ok_or_else(|| {
                format!(
                    "get_node must return one of the nodes, {}, but get_node({key:?}) is {}",
                    listed(nodes, "or"),
                    value.describe()
                )
            })
        };
        let context = [("nodes", nodes.to_vec())];
        ask(&**program, GET_NODE, &context, keys, read).0
    }

    /// How many bits the hashes have, for pictures of the ring. A learner's hash says how wide
    /// it is by its largest value alone.
    pub fn width_bits(&self, hashes: &[Hash]) -> u32 {
        let bits = match self {
            Self::Learner(_) => hashes.iter().map(|hash| hash.bits()).max().unwrap_or(0),
            Self::Sha256 | Self::Router(_) => 256,
        };
        let wide_enough = |width: &u32| *width >= bits;
        WIDTHS.into_iter().find(wide_enough).unwrap_or(256)
    }

    /// What jump hashing starts from: the leading 64 bits of SHA-256, the last 64 of a learner's
    /// number, whose leading ones may all be zero.
    pub fn jump_key(&self, hash: Hash) -> u64 {
        match self {
            Self::Learner(_) => hash.0[3],
            Self::Sha256 | Self::Router(_) => hash.0[0],
        }
    }
}

/// What a program's function answers for each text, and the steps it took. The first answer that
/// is of no use ends the program, so nobody sees what stands in for the answers then.
fn ask<T: Clone + Default>(
    program: &dyn Program,
    function: &'static str,
    context: &[(&'static str, Vec<String>)],
    texts: &[String],
    read: impl Fn(&Datum, &str) -> Result<T, String>,
) -> (Vec<T>, u64) {
    let answers = program.each(function, context, texts).unwrap_or_default();
    let pairs = answers.values.iter().zip(texts);
    let values: Result<Vec<T>, String> = pairs.map(|(value, text)| read(value, text)).collect();
    let mut values = values.unwrap_or_else(|what| {
        program.refuse(function, &what);
        Vec::new()
    });
    values.resize(texts.len(), T::default());
    (values, answers.steps)
}
