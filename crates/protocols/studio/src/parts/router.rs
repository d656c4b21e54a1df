//! A shard router. It asks the shard that should have a key by now, which redirects it while the
//! key has yet to move, so it has no state to lose.

use super::Behaviour;
use crate::machine::{Call, Context, Memo, Task};
use crate::plan::Plan;

#[derive(Clone)]
pub(crate) struct Router {
    /// The connection to each part that is a shard.
    connections: Vec<Option<usize>>,
}

impl Router {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let connections = (0..plan.parts.len()).map(|to| plan.design.connection(part, to));
        Self {
            connections: connections.collect(),
        }
    }
}

impl Behaviour for Router {
    fn on_request(&mut self, task: Task, cx: &mut Context) {
        if let Some(shards) = &cx.plan.shards
            && let Some(connection) =
                self.connections[shards.owner_at(cx.out.clock(), task.request.key)]
        {
            cx.call(Call::new(task, connection, Memo::None));
        }
    }
}
