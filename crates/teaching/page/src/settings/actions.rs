//! The topic's main actions, which stand among its settings.

use faultline_session::Session;
use faultline_view::{Label, NodeKind, TopologyNode, View};

use crate::faults;

/// The labels and commands of the actions that fit the cluster on the stage.
pub fn actions(session: &Session) -> Vec<(&'static str, &'static str)> {
    let all = session.system().playground.actions.iter().copied();
    all.filter(|(_, command)| is_possible(session, command))
        .collect()
}

/// The nodes in a pane's view that can leave the cluster, each with the command that removes it.
pub fn removable_nodes(session: &Session, pane: usize, view: &View) -> Vec<(Label, String)> {
    let lab = session.lab(pane);
    let mut commands = session.system().commands.iter();
    let has_members = commands.any(|command| command.usage == "remove-member <node>");
    let removal = |node: &TopologyNode| {
        let name = &node.name;
        let command = if has_members && node.kind == NodeKind::Server {
            format!("remove-member {name}")
        } else {
            faults::shard_removal(lab, name)?
        };
        Some((name.clone(), command))
    };
    view.cluster.nodes.iter().filter_map(removal).collect()
}

fn is_possible(session: &Session, command: &str) -> bool {
    (0..session.pane_count()).any(|pane| session.lab(pane).can_read(command))
}
