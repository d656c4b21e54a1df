//! Adapts a `break` goal for use as an incident's response.

use std::slice;

use faultline_lesson::goals::{Goal, Terms};
use faultline_run::error::listed;
use faultline_systems::{SystemInfo, Values};

/// Adapts an incident's response goal, in which the learner picks from action cards. Time then runs
/// long enough after each action for its effect to show. The solution is also rewritten with the
/// cards' exact commands, so that the page can build the solution's run for comparison without
/// playing it. Any other goal is returned unchanged.
pub fn adapt(mut goal: Goal, system: &SystemInfo) -> Result<Goal, String> {
    let is_act = !goal.is_challenge();
    let terms = match &mut goal.terms {
        Terms::Break(terms) if is_act && terms.stop_on.is_none() => terms,
        _ => return Ok(goal),
    };
    terms.plays_out = true;
    let cards: Vec<String> = terms
        .rules
        .iter()
        .filter_map(|rule| Some(rule.button()?.0.to_owned()))
        .collect();
    let as_card_command = |line: &String| {
        if goal.run_of(slice::from_ref(line)).is_some() {
            return Ok(line.clone());
        }
        let lab = (system.start)(&Values::defaults(system.params), goal.start.seed);
        let normalised = lab.normal_form(line);
        let card = cards
            .iter()
            .find(|card| normalised.is_ok() && lab.normal_form(card) == normalised);
        card.cloned().ok_or_else(|| {
            let allowed = listed(cards.iter().map(String::as_str));
            format!("the solution's {line:?} is not the command of a card; allowed: {allowed}")
        })
    };
    goal.solution = goal
        .solution
        .iter()
        .map(as_card_command)
        .collect::<Result<_, _>>()?;
    Ok(goal)
}
