//! The topic's main actions, which stand among its settings.

use faultline_session::Session;
use faultline_view::{Label, NodeKind, View};

/// The labels and commands of the actions that fit the cluster on the stage.
pub fn actions(session: &Session) -> Vec<(&'static str, &'static str)> {
    let all = session.system().playground.actions.iter().copied();
    all.filter(|(_, command)| is_possible(session, command))
        .collect()
}

/// The nodes in a view that can be removed from the cluster.
pub fn removable_nodes(session: &Session, view: &View) -> Vec<Label> {
    let mut commands = session.system().commands.iter();
    if !commands.any(|command| command.usage == "remove <node>") {
        return Vec::new();
    }
    let nodes = view.cluster.nodes.iter();
    nodes
        .filter(|node| node.kind != NodeKind::Client)
        .filter(|node| is_possible(session, &format!("remove {}", node.name)))
        .map(|node| node.name.clone())
        .collect()
}

fn is_possible(session: &Session, command: &str) -> bool {
    (0..session.pane_count()).any(|pane| session.lab(pane).can_read(command))
}
