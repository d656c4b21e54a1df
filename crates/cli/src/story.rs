//! Runs a story's programs, for the commands that print it.

use faultline_experiments::story_results::{HashStep, StoryResults, hashes_address, recordings_of};
use faultline_hashes::{Linked, Playground};
use faultline_lesson::Lesson;
use faultline_lesson::hash_batch::{HashBatch, HashedBatch};
use faultline_script::{HashRunner, Source};
use faultline_systems::sharding;

use crate::failure::{Failure, one_line, say};
use crate::program;

/// The results of a story's programs and hash functions. A step whose program fails gets a warning,
/// because the rest is still worth printing.
pub fn results(story: &Lesson) -> Result<StoryResults, Failure> {
    let mut results = StoryResults::default();
    for step in 0..story.steps.len() {
        let warn = |why: &dyn std::fmt::Display| {
            let line = format!("warning: step {} has no picture: {why}", step + 1);
            say(&one_line(&line));
        };
        for request in recordings_of(story, step) {
            if results.recording(&request).is_none() {
                match program::record(&request, program::UNNAMED) {
                    Ok(recorded) => results.recordings.push((request, recorded)),
                    Err(why) => warn(&why),
                }
            }
        }
        if let Some(address) = hashes_address(story, step)
            && results.hashes_at(story, step).is_none()
        {
            match hash_step(address)? {
                Some(hashes) => results.hashes.push(hashes),
                None => warn(&"its address in the hash playground is damaged"),
            }
        }
    }
    Ok(results)
}

fn hash_step(address: &str) -> Result<Option<HashStep>, Failure> {
    let Some(Ok(Linked { setup, .. })) = Linked::from_address(address) else {
        return Ok(None);
    };
    let mut playground = Playground::new(setup, Vec::new());
    while let Some(batch) = playground.next_batch() {
        playground.receive(&hash(&batch)?);
    }
    while playground.work() {}
    Ok(playground.drawing().map(|drawing| HashStep {
        address: address.to_owned(),
        drawing,
        sentence: playground.sentence().unwrap_or_default().to_string(),
    }))
}

fn hash(batch: &HashBatch) -> Result<HashedBatch, Failure> {
    let runner = HashRunner {
        spec: (sharding::INFO.code.as_ref()).expect("a ring takes a hash function"),
        read: sharding::returned::words,
        clock: program::timed_engine(program::UNNAMED)?.limits.clock,
    };
    let source = Source {
        name: program::UNNAMED,
        text: &batch.code,
    };
    let mut answer = HashedBatch::default();
    match runner.run(source, &batch.keys) {
        Ok(hashed) => answer.hashes = hashed.hashes,
        Err(error) => answer.error = Some(error.into()),
    }
    Ok(answer)
}
