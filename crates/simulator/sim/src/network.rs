//! The network model, which decides each message's latency and whether it arrives.
//!
//! A message passes these stages when it is sent:
//! 1. a cut link or a partition between the two ends drops it;
//! 2. the first [`Rule`] that matches decides: pass, delay, drop or duplicate;
//! 3. the link loses, delays, reorders or duplicates it at random.
//!
//! A message is also dropped if its link is cut when it arrives. So no message crosses a partition
//! that is in force when it is sent or delivered, but a partition that begins and heals in between
//! has no effect.
//!
//! Each message has its own random stream, derived from the seed, sender and number, so its random
//! draws do not depend on any other message.
//!
//! Every stage draws from it even when switched off, so that switching one on changes no other.

mod link;
mod rule;
mod wiring;

pub use link::{Latency, Link};
pub use rule::{Rule, Verdict};

use litemap::LiteMap;
use std::borrow::Cow;

use crate::{LinkChange, MessageId, NodeId, Purpose, Span, Stream, Time};
use wiring::Wiring;

/// The most rules that can be in force at once.
pub const RULES_MAX: usize = 256;

/// The network's decision about a message, made when it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SendOutcome {
    Arrives { at: Time, copy_at: Option<Time> },
    Cut,
    DroppedByRule,
    Lost,
}

/// The simulated network: its links' latency and loss, partitions and message rules.
#[derive(Clone, Debug, PartialEq)]
pub struct Network {
    link: Link,
    links: LiteMap<(NodeId, NodeId), Link>,
    /// For each entry of `links`, the settings in which it differs from the default link. A
    /// network-wide fault never makes that link better than these settings.
    overrides: LiteMap<(NodeId, NodeId), Link>,
    wiring: Wiring,
    /// Cut links. They are kept separately so that a restored link has its previous settings.
    cuts: Vec<(NodeId, NodeId)>,
    /// The group of each node, empty when there is no partition.
    groups: Vec<u32>,
    /// Partitions, loss and duplication do not affect the links of this node or higher ones.
    exempt_from: NodeId,
    rules: Vec<(Rule, u32)>,
    slowness: LiteMap<NodeId, f64>,
    /// The latest arrival per link, kept only where the link is first in, first out.
    arrivals: LiteMap<(NodeId, NodeId), Time>,
    /// Whether every link uses the default settings, and those only add latency.
    plain: bool,
    /// Cached, because it is checked whenever a message is sent or arrives.
    has_cuts: bool,
}

/// The group of nodes that a partition does not name.
const NO_GROUP: u32 = u32::MAX;

impl Network {
    /// A network whose links are all alike.
    pub fn new(link: Link) -> Self {
        let mut network = Self {
            link,
            links: LiteMap::new(),
            overrides: LiteMap::new(),
            wiring: Wiring::default(),
            cuts: Vec::new(),
            groups: Vec::new(),
            exempt_from: NodeId(u32::MAX),
            rules: Vec::new(),
            slowness: LiteMap::new(),
            arrivals: LiteMap::new(),
            plain: false,
            has_cuts: false,
        };
        network.refresh();
        network
    }

    /// A network on which every message takes the same time.
    pub fn constant(latency: Span) -> Self {
        Self::new(Link::new(Latency::Constant(latency)))
    }

    /// A network whose latency is uniformly distributed from 50% to 150% of `latency`.
    pub fn around(latency: Span) -> Self {
        Self::uniform(latency.scaled(0.5), latency.scaled(1.5))
    }

    /// A network with uniformly distributed latency, which can reorder messages.
    pub fn uniform(min: Span, max: Span) -> Self {
        Self::new(Link::new(Latency::Uniform { min, max }))
    }

    /// The settings of links that have none of their own.
    pub fn default_link(&self) -> &Link {
        &self.link
    }

    /// Sets all links that have no settings of their own.
    pub fn set_default_link(&mut self, link: Link) {
        self.link = link;
        self.refresh();
    }

    /// The settings of one direction of a link.
    pub fn link(&self, from: NodeId, to: NodeId) -> &Link {
        self.links.get(&(from, to)).unwrap_or(&self.link)
    }

    /// Gives one direction of a link its own settings.
    pub fn set_link(&mut self, from: NodeId, to: NodeId, link: Link) {
        self.has_cuts |= link.cut;
        self.links.insert((from, to), link);
        self.overrides.insert((from, to), link.without(&self.link));
        self.refresh();
    }

    /// Applies a network-wide fault. A link with a setting of its own gets the worse of the two.
    pub(crate) fn change_all_links(&mut self, change: &dyn Fn(&mut Link)) {
        change(&mut self.link);
        for ((_, link), link_overrides) in self.links.iter_mut().zip(self.overrides.values()) {
            change(link);
            link.worsen_to(link_overrides);
        }
        self.refresh();
    }

    /// Sets the topology of the lowest-numbered nodes: `neighbours[n]` lists those that node `n`
    /// has a link to. A message between two of them then needs a path of intact links. Other nodes
    /// stay directly connected to everyone.
    pub fn set_wiring(&mut self, neighbours: Vec<Vec<NodeId>>) {
        self.wiring = Wiring::new(neighbours);
        self.refresh();
    }

    /// Confines partitions, loss and duplication to the links among the first `nodes` nodes. Other
    /// nodes, such as a test's clients, can reach every side of a partition.
    pub fn confine_faults(&mut self, nodes: u32) {
        self.exempt_from = NodeId(nodes);
        self.refresh();
    }

    fn is_exposed(&self, from: NodeId, to: NodeId) -> bool {
        from.max(to) < self.exempt_from
    }

    /// Changes one direction of a link. From then on it has its own settings instead of the default
    /// ones, unless the change only cuts or restores it.
    pub fn change_link(&mut self, from: NodeId, to: NodeId, change: &LinkChange) {
        if let Some(cut) = change.cut {
            self.cuts.retain(|link| *link != (from, to));
            self.cuts.extend(cut.then_some((from, to)));
        }
        let settings = LinkChange {
            cut: None,
            ..*change
        };
        if settings == LinkChange::default() {
            return self.refresh();
        }
        let mut link = *self.link(from, to);
        if let Some((min, max)) = change.latency {
            link.latency = Latency::Uniform { min, max };
        }
        link.loss_percent = change.loss_percent.unwrap_or(link.loss_percent);
        link.duplicate_percent = change.duplicate_percent.unwrap_or(link.duplicate_percent);
        self.set_link(from, to, link);
    }

    /// Splits the network: nodes of different groups do not reach each other.
    /// Nodes in no group form one more.
    pub fn partition(&mut self, groups: &[Vec<NodeId>]) {
        let last = groups.iter().flatten().map(|node| node.index()).max();
        self.groups.clear();
        self.groups
            .resize(last.map_or(0, |last| last + 1), NO_GROUP);
        for (group, nodes) in (0u32..).zip(groups) {
            for node in nodes {
                self.groups[node.index()] = group;
            }
        }
        self.refresh();
    }

    /// Heals the partition and restores every cut link.
    pub fn heal(&mut self) {
        self.groups.clear();
        self.cuts.clear();
        self.link.cut = false;
        for (_, link) in self.links.iter_mut() {
            link.cut = false;
        }
        self.refresh();
    }

    /// Whether a partition is in force.
    pub fn is_partitioned(&self) -> bool {
        !self.groups.is_empty()
    }

    /// Whether a partition is in force or a link is cut.
    pub fn has_cuts(&self) -> bool {
        self.has_cuts
    }

    /// A node's group in the current partition; `None` if the partition does not list the node.
    pub fn group(&self, node: NodeId) -> Option<u32> {
        let group = self.groups.get(node.index()).copied();
        group.filter(|&group| group != NO_GROUP)
    }

    /// Whether messages from one node to another are lost by a partition or a cut link.
    /// A node always reaches itself.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.is_cut_directly(from, to) || self.wiring.separates(from, to)
    }

    fn is_cut_directly(&self, from: NodeId, to: NodeId) -> bool {
        self.has_cuts
            && from != to
            && (self.group(from) != self.group(to) && self.is_exposed(from, to)
                || self.cuts.contains(&(from, to))
                || self.link(from, to).cut)
    }

    /// The rules in force, each with the number of messages that it has matched.
    pub fn rules(&self) -> impl Iterator<Item = (&Rule, u32)> {
        self.rules.iter().map(|(rule, matched)| (rule, *matched))
    }

    /// Adds a rule after the others; ignored beyond [`RULES_MAX`].
    pub fn add_rule(&mut self, rule: Rule) {
        if self.rules.len() < RULES_MAX {
            self.rules.push((rule, 0));
            self.refresh();
        }
    }

    /// Removes all rules.
    pub fn clear_rules(&mut self) {
        self.rules.clear();
        self.refresh();
    }

    /// Slows a node down: its messages, out and in, take `factor` times as long.
    pub fn set_slowness(&mut self, node: NodeId, factor: f64) {
        if factor == 1.0 {
            self.slowness.remove(&node);
        } else {
            self.slowness.insert(node, factor);
        }
        self.refresh();
    }

    /// A node's slowdown factor; 1 is normal speed.
    pub fn slowness(&self, node: NodeId) -> f64 {
        self.slowness.get(&node).copied().unwrap_or(1.0)
    }

    /// Whether every link only adds the default latency, so that sending can skip the checks for
    /// cuts, rules and loss.
    #[inline]
    pub(crate) fn is_plain(&self) -> bool {
        self.plain
    }

    fn refresh(&mut self) {
        self.has_cuts = self.is_partitioned()
            || !self.cuts.is_empty()
            || self.link.cut
            // Scan the links only if something was cut before. Scanning on every change would make
            // setting up thousands of links quadratic.
|| self.has_cuts && self.links.iter().any(|(_, link)| link.cut);
        let mut wiring = std::mem::take(&mut self.wiring);
        wiring.reroute(|from, to| self.is_cut_directly(from, to));
        self.wiring = wiring;
        self.plain = self.links.is_empty()
            && self.cuts.is_empty()
            && self.groups.is_empty()
            && self.rules.is_empty()
            && self.slowness.is_empty()
            && self.link.only_adds_latency();
        if self.plain {
            self.arrivals.clear();
        }
    }

    /// The latency on a plain network.
    #[inline]
    pub(crate) fn plain_latency(&self, seed: u64, id: MessageId) -> Span {
        match self.link.latency {
            Latency::Constant(span) => span,
            other => other.draw(&mut Stream::derive(seed, Purpose::Network, id.as_u64())),
        }
    }

    /// Decides whether and when a message arrives, at the time that it is sent. A `latency` given
    /// by the sender replaces the link's.
    pub(crate) fn send_outcome(
        &mut self,
        seed: u64,
        now: Time,
        id: MessageId,
        to: NodeId,
        label: &dyn Fn() -> Cow<'static, str>,
        latency: Option<Span>,
    ) -> SendOutcome {
        let from = id.from;
        if self.is_cut(from, to) {
            return SendOutcome::Cut;
        }
        let link = *self.link(from, to);
        let mut stream = Stream::derive(seed, Purpose::Network, id.as_u64());
        // Every stage draws even when it is disabled, so that enabling one does not change the
        // draws of the others.
        let sampled_latency = link.latency.draw(&mut stream);
        let mut lost = false;
        let mut held_back = false;
        let mut is_duplicated = false;
        let mut extra = Span::ZERO;
        let mut copy_latency = Span::ZERO;
        // The stream is used only for this message, so skipping unused draws affects nothing else.
        if !link.is_reliable() || !self.rules.is_empty() {
            lost = stream.percent(link.loss_percent) && self.is_exposed(from, to);
            held_back = stream.percent(link.reorder_percent);
            extra = stream.span(Span::ZERO, link.reorder_by);
            is_duplicated = stream.percent(link.duplicate_percent) && self.is_exposed(from, to);
            copy_latency = link.latency.draw(&mut stream);
        }

        let mut delay = Span::ZERO;
        let mut duplicate = is_duplicated;
        match self.verdict(from, to, label, &mut stream) {
            Verdict::Pass => {}
            Verdict::Drop => return SendOutcome::DroppedByRule,
            Verdict::Delay(span) => delay = span,
            Verdict::Duplicate => duplicate = true,
        }
        if lost {
            return SendOutcome::Lost;
        }
        if held_back {
            delay += extra;
        }
        let factor = self.slowness(from) * self.slowness(to);
        let time = |latency: Span| {
            let latency = if factor == 1.0 {
                latency
            } else {
                latency.scaled(factor)
            };
            now + latency + delay
        };
        let mut at = time(latency.unwrap_or(sampled_latency));
        if link.fifo && !held_back {
            let latest = self.arrivals.entry((from, to)).or_insert(Time::ZERO);
            at = at.max(*latest);
            *latest = at;
        }
        let copy_at = duplicate.then(|| time(latency.unwrap_or(copy_latency)).max(at));
        SendOutcome::Arrives { at, copy_at }
    }

    /// Sets the time before which nothing more arrives over a FIFO link.
    pub(crate) fn set_latest_arrival(&mut self, link: (NodeId, NodeId), at: Time) {
        self.arrivals.insert(link, at);
    }

    fn verdict(
        &mut self,
        from: NodeId,
        to: NodeId,
        label: &dyn Fn() -> Cow<'static, str>,
        stream: &mut Stream,
    ) -> Verdict {
        for (rule, matched) in &mut self.rules {
            let matches = rule.from.is_none_or(|node| node == from)
                && rule.to.is_none_or(|node| node == to)
                && rule.limit.is_none_or(|limit| *matched < limit)
                && rule.label.as_deref().is_none_or(|text| label() == text);
            if matches && stream.percent(rule.percent) {
                *matched = matched.saturating_add(1);
                return rule.verdict;
            }
        }
        Verdict::Pass
    }

    /// About how many bytes the network holds.
    pub(crate) fn size_bytes(&self) -> usize {
        (self.links.len() + self.overrides.len()) * size_of::<((NodeId, NodeId), Link)>()
            + self.wiring.size_bytes()
            + self.groups.len() * size_of::<u32>()
            + self.rules.len() * size_of::<(Rule, u32)>()
            + self.arrivals.len() * size_of::<((NodeId, NodeId), Time)>()
            + self.slowness.len() * size_of::<(NodeId, f64)>()
    }
}
