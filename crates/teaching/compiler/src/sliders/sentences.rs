//! Works out what a step's slider says at each of its stops, for lint and for its author to read.

use faultline_experiments::{Comparison, Outcome, Sentence, StepWording, checked_sentence};
use faultline_lesson::Course;
use faultline_lesson::slider::Slider;
use faultline_run::{Engine, Panes, Run};
use faultline_session::Session;
use faultline_sim::Time;

/// For each of a slider's stops, its sentence or why it has none. `run` is the step's own.
pub fn sentences_at_stops(
    course: &Course,
    run: &Run,
    slider: &Slider,
    engine: Option<&dyn Engine>,
) -> Vec<Result<Sentence, String>> {
    let only_pane = run.panes.iter().position(|pane| pane.id == slider.pane);
    let play = |stop: Option<&String>| -> Result<(Session, Outcome), String> {
        let start = Run {
            at: 0,
            ..run.clone()
        };
        let mut session = Session::open(course, start).map_err(|why| why.to_string())?;
        if let Some(stop) = stop {
            let panes = only_pane.map_or(Panes::All, Panes::Only);
            let adjusted = session.adjust(panes, &[(slider.param.clone(), stop.clone())]);
            adjusted.map_err(|why| why.to_string())?;
        }
        let moment = Time::from_nanos(run.at);
        if let Some(request) = session.recording(moment) {
            let engine = engine.ok_or("its program needs the Python engine")?;
            let recorded = engine.record(&request);
            let recorded = recorded.map_err(|why| format!("its program fails at {why}"))?;
            session.play(recorded).map_err(|why| why.to_string())?;
        }
        let mut outcome = Outcome::of(&session);
        outcome.set_end(moment);
        while !outcome.is_complete() {
            outcome.advance(u64::MAX);
        }
        Ok((session, outcome))
    };
    let lessons_own = play(None);
    let sentence = |stop: &String| {
        let (_, before) = lessons_own.as_ref().map_err(String::clone)?;
        let (session, after) = play(Some(stop))?;
        let panes = 0..session.pane_count();
        let titles: Vec<_> = panes
            .map(|pane| session.view(pane).title.to_string())
            .collect();
        let wording = StepWording {
            says: slider.says.clone(),
            pane: only_pane.unwrap_or_else(|| session.followed_pane()),
        };
        let comparison = Comparison {
            after: &after,
            before: Some(before),
            question: None,
            step: Some(&wording),
            titles: &titles,
        };
        checked_sentence(comparison).map_err(|why| why.to_string())
    };
    slider.stops.iter().map(sentence).collect()
}

/// Says so if an author's sentence fails at some stop, or has the same figures at all of them.
pub(super) fn check(
    course: &Course,
    run: &Run,
    slider: &Slider,
    engine: Option<&dyn Engine>,
) -> Result<(), String> {
    let mut figures_by_stop = Vec::new();
    let sentences = sentences_at_stops(course, run, slider, engine);
    for (stop, sentence) in slider.stops.iter().zip(sentences) {
        let param = &slider.param;
        let claims = sentence
            .map_err(|why| format!("this sentence fails with {param} = {stop}: {why}"))?
            .claims;
        let measured = claims
            .into_iter()
            .filter(|claim| !claim.figure.is_setting());
        // A figure that only chose among wordings has no words of its own.
        let as_read = measured.map(|claim| match claim.words.as_str() {
            "" => claim.figure.to_string(),
            _ => claim.words,
        });
        figures_by_stop.push(as_read.collect::<Vec<_>>());
    }
    if figures_by_stop.iter().all(|it| *it == figures_by_stop[0]) {
        return Err(
            "this sentence has the same figures at every stop: quote one that the slider \
                    changes by this step's moment, or set slider = false"
                .to_owned(),
        );
    }
    Ok(())
}
