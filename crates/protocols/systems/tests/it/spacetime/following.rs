//! Tests of a space-time model that is kept up to date while the user seeks and edits the run.

use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_systems::sharding::INFO;
use faultline_systems::{SpaceTimeModel, Window};
use faultline_view::{Selection, SpaceTime};

use super::{full_diagram, full_window, lab, place, run, seek, trace};

/// The next number from a linear congruential generator.
fn next(state: &mut u64, below: u64) -> u64 {
    *state = state
        .wrapping_mul(6_364_136_223_846_793_005)
        .wrapping_add(1_442_695_040_888_963_407);
    (*state >> 33) % below
}

/// A diagram without the commands' IDs, or anything that depends on whether they have applied yet.
fn comparable(mut diagram: SpaceTime) -> SpaceTime {
    for message in &mut diagram.messages {
        message.command = None;
    }
    for mark in &mut diagram.marks {
        mark.refused = None;
        if mark.command.take().is_some() {
            mark.id = "command".into();
        }
    }
    diagram
}

/// After any seeks and edits, a model that was updated throughout matches one built from scratch.
#[test]
fn a_model_that_followed_equals_a_fresh_one() {
    for seed in 0..12u64 {
        let mut random = seed;
        let mut lab: Lab = lab(&[("keys", "60")], &[]);
        let mut model = SpaceTimeModel::new();
        let mut actions = Vec::new();
        for _ in 0..40 {
            let at = Time::from_millis(next(&mut random, 1_800));
            let ids: Vec<u64> = lab.commands().iter().map(|command| command.id).collect();
            let pick = next(&mut random, ids.len().max(1) as u64) as usize;
            let texts = [
                "crash A",
                "restart A",
                "partition A|B,C",
                "heal",
                "pause B",
                "resume B",
                "loss 30",
                "add",
                "lookup key_3",
                "duplicate A.5",
                "delay A.9 200ms",
                "drop A.12",
            ];
            let text = texts[next(&mut random, texts.len() as u64) as usize];
            let action = match (next(&mut random, 6), ids.get(pick)) {
                (0, _) => lab.insert(at, text).map(|_| format!("{at} {text}")).ok(),
                (1, Some(id)) => lab
                    .edit(*id, at, text)
                    .map(|()| format!("edit {id} {at} {text}"))
                    .ok(),
                (2, Some(id)) => lab.remove(*id).then(|| format!("remove {id}")),
                (3, _) => {
                    lab = lab.clone();
                    None
                }
                _ => {
                    seek(&mut lab, at);
                    Some(format!("seek {at}"))
                }
            };
            actions.extend(action);
            // Sometimes update in small batches.
            let batch = if next(&mut random, 2) == 0 {
                37
            } else {
                usize::MAX
            };
            while !model.update(&lab, batch) {}
            let mut ahead = (INFO.start)(lab.values(), lab.seed());
            for command in lab.commands() {
                place(&mut ahead, command.at, &command.text);
            }
            seek(&mut ahead, model.known());
            let mut fresh = SpaceTimeModel::new();
            assert!(fresh.update(&ahead, usize::MAX));
            let window = Window {
                from: Time::from_millis(700),
                to: Time::from_millis(1_700),
                ..full_window(&lab)
            };
            let followed = comparable(model.diagram(lab.now(), &window));
            let expected = comparable(fresh.diagram(lab.now(), &window));
            for (message, other) in followed.messages.iter().zip(&expected.messages) {
                assert_eq!(message, other, "seed {seed}: {actions:#?}");
            }
            assert_eq!(followed, expected, "seed {seed}: {actions:#?}");
        }
    }
}

#[test]
fn going_back_keeps_what_came_next_until_it_is_edited() {
    let mut lab = run(&[], "2s");
    let mut model = SpaceTimeModel::new();
    assert!(model.update(&lab, usize::MAX));
    let window = full_window(&lab);
    let full = model.diagram(lab.now(), &window);
    seek(&mut lab, Time::from_millis(1_200));
    assert!(model.update(&lab, usize::MAX));
    let back = model.diagram(lab.now(), &window);
    assert_eq!(back.messages, full.messages);
    assert_eq!(
        (back.cursor_ns, back.known_ns),
        (1_200_000_000, 2_000_000_000)
    );
    // Inserting a command at a future time that the model has already seen discards everything
    // after that time.
    place(&mut lab, Time::from_millis(1_500), "crash A");
    assert!(model.update(&lab, usize::MAX));
    let edited = model.diagram(lab.now(), &window);
    assert_eq!(edited.known_ns, 1_499_999_999);
    assert!(
        edited
            .messages
            .iter()
            .all(|message| message.sent_ns < 1_500_000_000)
    );
    assert!(edited.messages.len() < full.messages.len());
    // The model can be reused for another run.
    let other = run(&[], "1s");
    model.update(&other, usize::MAX);
    model.forget();
    assert_eq!(model.known(), Time::ZERO);
}

#[test]
fn a_selected_message_or_mark_has_its_time() {
    let lab = run(&[("1s", "crash B")], "2s");
    let mut model = SpaceTimeModel::new();
    model.update(&lab, usize::MAX);
    let diagram = model.diagram(lab.now(), &full_window(&lab));
    for message in diagram.messages.iter().step_by(17) {
        let seen = model.when(&Selection::Message(message.id.clone()));
        let expected = (Time(message.sent_ns), Time(message.end_ns()));
        assert_eq!(seen, Some(expected), "{}", message.id);
    }
    for mark in &diagram.marks {
        let at = Time(mark.at_ns);
        let seen = model.when(&Selection::Mark(mark.id.clone()));
        assert_eq!(seen, Some((at, at)), "{}", mark.id);
    }
    for entry in trace(&lab).iter().step_by(31) {
        let seen = model.when(&Selection::Mark(format!("e{}", entry.id).into()));
        assert_eq!(seen, Some((entry.at, entry.at)), "entry {}", entry.id);
    }
    for odd in ["", "e", "e0", "e99999999", "99", "x"] {
        assert_eq!(model.when(&Selection::Mark(odd.into())), None, "{odd:?}");
    }
    assert_eq!(model.when(&Selection::Node("B".into())), None);
}

#[test]
fn traffic_counts_every_message_once() {
    let lab = run(&[], "3s");
    let mut model = SpaceTimeModel::new();
    model.update(&lab, usize::MAX);
    let sent = full_diagram(&lab).messages.len() as u64;
    let mut parts = [7; 30];
    model.traffic(lab.now(), &mut parts);
    assert_eq!(parts.iter().map(|part| u64::from(*part)).sum::<u64>(), sent);
    model.traffic(Time::ZERO, &mut parts);
    model.traffic(lab.now(), &mut []);
}
