//! Every system has a live mechanism view and a playground whose scenarios run.

use faultline_sim::Time;
use faultline_systems::{Lab, SystemInfo, Values, registry};
use faultline_view::display::{DisplayList, Size, TargetKind};
use faultline_view::mechanism::{self, Focus};
use faultline_view::{NodeStatus, sentences};

fn start_busy(info: &SystemInfo) -> Lab {
    let params: Vec<_> = info
        .busy
        .iter()
        .map(|(name, value)| (name.to_string(), value.to_string()))
        .collect();
    (info.start)(&Values::parse(info.params, &params).unwrap(), 1)
}

fn paint(lab: &Lab) -> DisplayList {
    let mut list = DisplayList::new();
    mechanism::paint(
        &lab.view(),
        Size::new(740.0, 390.0),
        &Focus::default(),
        &mut list,
    );
    list
}

/// Moves on to the middle of the next message that is drawn.
fn seek_to_visible_message(lab: &mut Lab) {
    for _ in 0..10_000 {
        if let Some(pace) = lab.pace() {
            lab.seek(lab.now() + pace.flight.scaled(0.3), u64::MAX);
            if paint(lab)
                .targets()
                .iter()
                .any(|target| target.kind == TargetKind::Message)
            {
                return;
            }
        }
        lab.step();
    }
    panic!("{} never shows a message", lab.info().name);
}

#[test]
fn every_mechanism_shows_messages_and_scrubs_back_to_the_same_picture() {
    for info in registry() {
        let mut lab = start_busy(info);
        seek_to_visible_message(&mut lab);
        let first_time = lab.now();
        let picture = paint(&lab);
        lab.seek(first_time + faultline_sim::Span::from_secs(3), u64::MAX);
        assert!(paint(&lab) != picture, "{} stands still", info.name);
        lab.seek(first_time, u64::MAX);
        assert!(
            paint(&lab) == picture,
            "{} looks different the second time",
            info.name
        );
    }
}

#[test]
fn a_node_on_the_stage_can_be_crashed_and_says_so() {
    for info in registry() {
        let mut lab = start_busy(info);
        lab.seek(Time::from_millis(300), u64::MAX);
        let before = paint(&lab);
        let nodes = before
            .targets()
            .iter()
            .rfind(|target| target.kind == TargetKind::Node);
        let name = before.str(
            nodes
                .unwrap_or_else(|| panic!("{} has no node", info.name))
                .id,
        );
        lab.insert(lab.now(), &format!("crash {name}")).unwrap();
        let view = lab.view();
        let node = view.cluster.nodes.iter().find(|node| *node.name == *name);
        assert_eq!(
            node.map(|node| node.status),
            Some(NodeStatus::Down),
            "{}",
            info.name
        );
        assert!(
            paint(&lab).find(TargetKind::Node, name).is_some(),
            "{}",
            info.name
        );
        let description = sentences::mechanism(&view).join(" ");
        assert!(
            description.contains("crashed"),
            "{}: {description}",
            info.name
        );
    }
}
