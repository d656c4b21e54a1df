//! One hash function's results so far.

use std::rc::Rc;

use faultline_run::ProgramError;
use faultline_systems::sharding::hashing::Hash;
use faultline_systems::sharding::known::KnownHash;
use faultline_systems::sharding::quality::{
    Avalanche, Collisions, NodeChange, Probes, Range, Rebalance,
};

use crate::{Function, Tab};

/// The hash that places virtual nodes on the ring when a program, such as `int(key)`, fails on
/// their labels. Its values are scaled to the program's range, or one node would own all the keys.
pub(crate) const LABEL_FALLBACK: KnownHash = KnownHash::Murmur3;

/// A list of texts that every function hashes.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Input {
    Keys,
    /// The labels of the ring's virtual nodes.
    Labels,
    /// The inputs of the avalanche test: sample keys, each followed by slightly changed copies.
    Probes,
    /// The key on the *One key* tab.
    Key,
    /// That key's shorter prefixes. They are separate because a program may accept the key but fail
    /// on a prefix.
    Prefixes,
}

impl Input {
    pub const ALL: [Self; 5] = [
        Self::Keys,
        Self::Labels,
        Self::Probes,
        Self::Key,
        Self::Prefixes,
    ];

    /// The inputs that a tab's picture needs.
    pub fn of(tab: Tab) -> &'static [Self] {
        match tab {
            Tab::Spread => &[Self::Keys, Self::Labels],
            Tab::Collisions => &[Self::Keys],
            Tab::Avalanche => &[Self::Probes],
            Tab::OneKey => &[Self::Key, Self::Prefixes],
        }
    }
}

/// The texts of each [`Input`].
pub(crate) type Inputs = [Rc<[String]>; Input::ALL.len()];

/// The hashes computed so far for one input, in the order of its texts.
#[derive(Clone, Default)]
pub(crate) struct Hashed {
    pub hashes: Vec<Hash>,
    /// The error that stopped the hashing.
    pub error: Option<ProgramError>,
    /// The program's output for the first batch.
    pub printed: Vec<String>,
}

/// A function's hashes, and each test's result once it has all that it needs.
#[derive(Clone)]
pub struct Results {
    pub(crate) function: Function,
    pub(crate) built_in: Option<KnownHash>,
    pub(crate) hashed: [Hashed; Input::ALL.len()],
    pub(crate) advice: Option<String>,
    /// The spread, and the keys that moved.
    pub rebalance: Option<Rc<Rebalance>>,
    /// The colliding keys.
    pub collisions: Option<Collisions>,
    /// The avalanche grid.
    pub avalanche: Option<Rc<Avalanche>>,
}

impl Results {
    pub(crate) fn new(function: Function) -> Self {
        Self {
            built_in: function.built_in(),
            function,
            hashed: Default::default(),
            advice: None,
            rebalance: None,
            collisions: None,
            avalanche: None,
        }
    }

    /// Whether the function passes a tab's test; none while that is not known.
    pub fn passes(&self, tab: Tab) -> Option<bool> {
        match tab {
            Tab::Spread => {
                let rebalance = self.rebalance.as_ref()?;
                (!rebalance.is_good() || rebalance.ring.is_conclusive())
                    .then(|| rebalance.is_good())
            }
            Tab::Collisions => self.collisions.as_ref()?.passes(),
            Tab::Avalanche => self.avalanche.as_deref().map(Avalanche::is_good),
            Tab::OneKey => None,
        }
    }

    /// The error that keeps a tab's picture from appearing. Its line is 0 if the engine failed.
    pub fn error(&self, tab: Tab) -> Option<&ProgramError> {
        self.error_on(Input::Keys)
            .or(self.error_on(Input::of(tab)[0]))
    }

    /// The program's output for the first keys, or for the one key.
    pub fn printed(&self, tab: Tab) -> &[String] {
        let input = if tab == Tab::OneKey {
            Input::Key
        } else {
            Input::Keys
        };
        &self.hashed[input as usize].printed
    }

    pub(crate) fn error_on(&self, input: Input) -> Option<&ProgramError> {
        self.hashed[input as usize].error.as_ref()
    }

    /// The texts that the function has yet to hash. A program that fails on the keys is given
    /// nothing more.
    pub(crate) fn remaining<'a>(&self, input: Input, inputs: &'a Inputs) -> &'a [String] {
        if self
            .error_on(Input::Keys)
            .or(self.error_on(input))
            .is_some()
        {
            return &[];
        }
        &inputs[input as usize][self.hashed[input as usize].hashes.len()..]
    }

    /// All of an input's hashes, if they are there.
    pub(crate) fn complete(&self, input: Input, inputs: &Inputs) -> Option<&[Hash]> {
        let hashes = &self.hashed[input as usize].hashes;
        (hashes.len() == inputs[input as usize].len()).then_some(hashes)
    }

    /// Drops an input's hashes, and what was worked out from them.
    pub(crate) fn forget(&mut self, input: Input) {
        self.hashed[input as usize] = Hashed::default();
        match input {
            Input::Keys => {
                self.rebalance = None;
                self.collisions = None;
                self.advice = None;
            }
            Input::Labels => self.rebalance = None,
            Input::Probes => self.avalanche = None,
            Input::Key | Input::Prefixes => {}
        }
    }

    /// Runs one test whose hashes have all arrived. Returns false if no test was ready.
    pub(crate) fn run_next_test(
        &mut self,
        inputs: &Inputs,
        probes: &Probes,
        change: NodeChange,
    ) -> bool {
        let [keys, labels, probed] =
            [Input::Keys, Input::Labels, Input::Probes].map(|input| self.complete(input, inputs));
        if let (None, Some(keys)) = (&self.collisions, keys) {
            self.collisions = Some(Collisions::new(&inputs[Input::Keys as usize], keys));
        } else if let (None, Some(keys), Some(labels)) = (&self.rebalance, keys, labels) {
            self.rebalance = Some(Rc::new(Rebalance::new(keys, labels, change)));
        } else if let (None, Some(keys), Some(_)) =
            (&self.rebalance, keys, self.error_on(Input::Labels))
        {
            let from = Range::of_bits(32);
            let to = Range::of(keys.iter().copied());
            let place = |label: &String| to.at(from.turn(LABEL_FALLBACK.hash(label)));
            let labels: Vec<Hash> = inputs[Input::Labels as usize].iter().map(place).collect();
            self.rebalance = Some(Rc::new(Rebalance::new(keys, &labels, change)));
        } else if let (None, Some(hashes)) = (&self.avalanche, probed) {
            self.avalanche = Some(Rc::new(Avalanche::new(probes, hashes)));
        } else {
            return false;
        }
        true
    }
}
