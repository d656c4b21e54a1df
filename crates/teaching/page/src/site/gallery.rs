//! The order of the gallery of playgrounds, and the lesson whose picture each one borrows.

use faultline_lesson::Course;

/// A system's name, title and summary, as `systems.bin` has them.
pub type System = (String, String, String);

/// The title of the first shelf, if the course teaches any key topic.
pub const KEY_TOPICS: &str = "Key topics";

/// The studio's system name. The studio is a tool, so it has its own picture instead of a lesson's.
const STUDIO: &str = "studio";

/// A playground in the gallery.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Exhibit<'a> {
    /// The system's name.
    pub system: &'a str,
    /// The card's heading.
    pub title: &'a str,
    /// A sentence on what to try, or on what the system does.
    pub line: &'a str,
    /// The slug of the lesson that lends its picture, if the course has one on this system.
    pub lesson: Option<&'a str>,
}

/// Playgrounds under a heading.
#[derive(Debug, PartialEq)]
pub struct Shelf<'a> {
    /// The heading.
    pub title: &'a str,
    /// The playgrounds; there is at least one.
    pub exhibits: Vec<Exhibit<'a>>,
}

const fn key_topic(
    system: &'static str,
    lesson: &'static str,
    title: &'static str,
    line: &'static str,
) -> Exhibit<'static> {
    Exhibit {
        system,
        title,
        line,
        lesson: Some(lesson),
    }
}

const KEY_TOPIC_EXHIBITS: [Exhibit<'static>; 7] = [
    key_topic(
        "service",
        "03-balancing",
        "Load balancing",
        "Raise the load or switch the policy, and see whose queue grows.",
    ),
    key_topic(
        "rate-limit",
        "04-rate-limiting",
        "Rate limiting",
        "Send a burst of requests, and see which ones each limiter lets through.",
    ),
    key_topic(
        "sharding",
        "05-sharding",
        "Consistent hashing",
        "Add or remove a node, and count the keys that have to move.",
    ),
    key_topic(
        "quorum",
        "06-quorums",
        "Quorums",
        "Choose how many replicas must answer, and catch a stale read.",
    ),
    key_topic(
        "gossip",
        "08-gossip",
        "Gossip",
        "Grow the cluster or lose messages, and time how fast an update spreads.",
    ),
    key_topic(
        "bully",
        "09-bully",
        "Leader election",
        "Crash the leader or split the network, and see who takes over.",
    ),
    key_topic(
        "breaker",
        "10-breaker",
        "Circuit breaker",
        "Cause an outage, and tune the breaker until the server recovers.",
    ),
];

/// Every system once: the key topics that the course teaches, then the others under the track that
/// first uses them, and last those without a lesson.
pub fn arrange<'a>(course: &'a Course, systems: &'a [System]) -> Vec<Shelf<'a>> {
    let lessons_on = |system: &'a str| {
        course
            .syllabus()
            .filter(move |lesson| lesson.opening.system == system)
    };
    let key_topics = KEY_TOPIC_EXHIBITS.into_iter().filter_map(|key_topic| {
        let lesson = lessons_on(key_topic.system)
            .find(|lesson| key_topic.lesson == Some(&lesson.slug))
            .or_else(|| lessons_on(key_topic.system).next())?;
        let lesson = Some(lesson.slug.as_str());
        Some(Exhibit {
            lesson,
            ..key_topic
        })
    });
    let key_topics: Vec<_> = key_topics.collect();
    let mut unplaced: Vec<_> = systems
        .iter()
        .filter(|(name, ..)| {
            name != STUDIO && key_topics.iter().all(|key_topic| key_topic.system != name)
        })
        .map(|(system, title, line)| Exhibit {
            system,
            title,
            line,
            lesson: None,
        })
        .collect();
    let mut shelves = vec![Shelf {
        title: KEY_TOPICS,
        exhibits: key_topics,
    }];
    for track in &course.tracks {
        let exhibits = course.lessons_of(track).filter_map(|lesson| {
            let is_its_system = |exhibit: &Exhibit| exhibit.system == lesson.opening.system;
            let exhibit = unplaced.remove(unplaced.iter().position(is_its_system)?);
            let lesson = Some(lesson.slug.as_str());
            Some(Exhibit { lesson, ..exhibit })
        });
        shelves.push(Shelf {
            title: &track.title,
            exhibits: exhibits.collect(),
        });
    }
    shelves.push(Shelf {
        title: "Beyond this course",
        exhibits: unplaced,
    });
    shelves.retain(|shelf| !shelf.exhibits.is_empty());
    shelves
}
