//! Describes a run's cluster for the stage. A system supplies only what the runtime cannot know.

use std::borrow::Cow;

use faultline_sim::{Flight, NodeId, Payload, Process, World};
use faultline_view::{Label, Tone, Topology, TopologyNode};

use super::topology::Picture;
use super::{Scene, System};

/// How a message looks in flight.
#[derive(Clone, Debug)]
pub struct MessageStyle {
    pub(super) name: Cow<'static, str>,
    pub(super) detail: Option<Label>,
    pub(super) tone: Tone,
    pub(super) reply: bool,
}

impl MessageStyle {
    /// A solid disc, labelled with the message's name in the protocol.
    pub fn request(name: impl Into<Cow<'static, str>>) -> Self {
        Self {
            name: name.into(),
            detail: None,
            tone: Tone::Series(0),
            reply: false,
        }
    }

    /// A hollow disc.
    pub fn reply(name: impl Into<Cow<'static, str>>) -> Self {
        Self {
            reply: true,
            ..Self::request(name)
        }
    }

    /// Sets the colour, which is blue by default.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// Adds a second line, such as "term 3".
    #[must_use]
    pub fn detail(self, detail: impl Into<Label>) -> Self {
        let detail = Some(detail.into());
        Self { detail, ..self }
    }
}

type NodeFn<'a> = Box<dyn Fn(NodeId) -> Option<TopologyNode> + 'a>;
type MessageFn<'a, M> = Box<dyn Fn(&Flight<'_, M>) -> MessageStyle + 'a>;
type TimerFn<'a, T> = Box<dyn Fn(&T) -> bool + 'a>;
type LinkFn<'a> = Box<dyn Fn(NodeId, NodeId) -> bool + 'a>;

/// Builds [`View::cluster`](faultline_view::View::cluster). Crashes, pauses, partitions and dropped
/// messages come from the run itself.
#[must_use]
pub struct ClusterView<'a, P: Process> {
    world: &'a World<P>,
    names: &'a [Label],
    node: NodeFn<'a>,
    message: MessageFn<'a, P::Message>,
    timers: Option<(&'static str, TimerFn<'a, P::Timer>)>,
    links: Option<LinkFn<'a>>,
}

impl<'a, P: Process> ClusterView<'a, P> {
    /// Every node as a named circle and every message under its own name, without timers.
    pub fn of<S: System<Process = P>>(run: &'a Scene<S>) -> Self {
        Self {
            world: &run.world,
            names: &run.names,
            node: Box::new(|_| Some(TopologyNode::default())),
            message: Box::new(|flight| MessageStyle::request(flight.message.label())),
            timers: None,
            links: None,
        }
    }

    /// Describes each node; `None` hides it and its messages. An empty label becomes its name.
    pub fn nodes(mut self, node: impl Fn(NodeId) -> Option<TopologyNode> + 'a) -> Self {
        self.node = Box::new(node);
        self
    }

    /// Styles each message.
    pub fn messages(
        mut self,
        style: impl Fn(&Flight<'_, P::Message>) -> MessageStyle + 'a,
    ) -> Self {
        self.message = Box::new(style);
        self
    }

    /// Shows on each node the next timer to fire among those that `is_shown` accepts. The legend
    /// calls these timers `name`.
    pub fn timers(mut self, name: &'static str, is_shown: impl Fn(&P::Timer) -> bool + 'a) -> Self {
        self.timers = Some((name, Box::new(is_shown)));
        self
    }

    /// Draws only the links that `linked` accepts. It is called for both directions of each pair,
    /// and the link is drawn if either call returns true.
    pub fn links(mut self, linked: impl Fn(NodeId, NodeId) -> bool + 'a) -> Self {
        self.links = Some(Box::new(linked));
        self
    }

    /// The cluster at the run's present moment.
    pub fn build(self) -> Topology {
        let world = self.world;
        let mut picture = Picture::of(world, self.names, &self.node, &self.message);
        let mut timer_name = "";
        if let Some((name, is_shown)) = &self.timers {
            timer_name = name;
            for timer in world.pending_timers().filter(|timer| is_shown(timer.timer)) {
                picture.add_timer(timer.node, timer.due, timer.left(world.now()));
            }
        }
        let mut cluster = picture.finish(world.network(), self.links.as_deref());
        cluster.timer_name = timer_name.into();
        for node in cluster
            .nodes
            .iter_mut()
            .filter(|node| node.label.is_empty())
        {
            node.label = node.name.clone();
        }
        cluster
    }
}
