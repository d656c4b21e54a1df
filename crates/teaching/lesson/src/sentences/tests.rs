use super::*;

fn text(words: &str) -> Inline {
    Inline::Text(words.to_owned())
}

#[test]
fn only_the_question_remains_whatever_stands_around_it() {
    let statements = [
        "",
        "It is not committed. ",
        "Node 2 appended “six?”. It took 0.5 s! ",
        "Bob asked “tea?” ",
        "(Nobody knows.) ",
    ];
    let questions = [
        "Who leads? ",
        "What happens to “six?” when it heals? ",
        "After 1.5 s, does a follower, e.g. B, lead? ",
    ];
    for before in statements {
        for question_text in questions {
            for after in ["", "Look at node 2."] {
                let all = format!("{before}{question_text}{after}");
                assert_eq!(question(&[text(&all)]), [text(question_text)], "{all}");
            }
        }
    }
}

#[test]
fn markup_stays_and_a_request_counts_as_a_question() {
    let marked = |words| Inline::Strong(vec![text(words)]);
    let narration = [
        marked("It is down."),
        text(" "),
        marked("n1"),
        text(" or n2?"),
    ];
    assert_eq!(question(&narration), narration[2..]);
    assert_eq!(
        question(&[text("It is down. Pick one.")]),
        [text("Pick one.")]
    );
    assert_eq!(question(&[]), []);
}

/// A bar stands wherever a sentence ends.
#[test]
fn sentences_end_in_any_script_but_not_at_an_abbreviation() {
    for expected in [
        "Look. |Who gives way in Fig. 2 of the handout?",
        "It ends. |Will it take approx. 16 messages, i.e. 2.5 each?",
        "See No. 5, ch. 3 and pp. 10–12. |Is Dr. Chandra right, or Prof. Toueg?",
        "Wait 5 s. |Is it as L. Lamport and J. R. Douceur et al. say?",
        "It reaches node C. |Writes stop at B. |Who leads? |n1 or gRPC?",
        "It has removed B. |Unaware, B serves readers. |etcd or not? |pick one.",
        "Queues, caches, etc. are slow, etc. |Are there n! orders, or 5! = 120?",
        "Count 1, 2, ... N nodes (in the U.S. Navy. Or not) first. |Why?",
        "Mira. |¿Cuántos nodos, p. ej. Raft en la pág. 3, caen? |¡Piensa!",
        "Es läuft. |Gewinnt z. B. Knoten 2 bzw. der 3. Knoten, d. h. Paxos?",
        "Gut. |Was gilt gem. Tab. 2 evtl. Bob zufolge für max. Latenz bzgl. Raft, vgl. Paxos?",
        "It takes 100 rps. |Who leads?",
        "Il dit « non. Jamais ». |Qui gagne, selon M. Dupont ? |Voilà.",
        "已有496个节点。|注意！|还需要多少轮？|请选择。",
        "他说：“快。”|它问“谁是领导？”之后会怎样?|见Fig. 2。",
        "انظر إلى د. أحمد. |كم جولة نحتاج؟ |اختر 2.5 أو 3!",
    ] {
        let found = split(&[text(&expected.replace('|', ""))]);
        let found: Vec<_> = found.iter().map(|sentence| plain(sentence)).collect();
        assert_eq!(found.join("|"), expected);
    }
}

#[test]
fn the_question_is_found_in_any_script_or_where_its_author_has_set_it_apart() {
    for (narration, expected) in [
        ("已有496个节点。还需要多少轮？请选择。", "还需要多少轮？"),
        ("انظر. كم جولة نحتاج؟ اختر.", "كم جولة نحتاج؟"),
        ("انظر. Raft أم Paxos؟", "\u{200f}Raft أم Paxos؟"),
        ("Look. Really?! Pick one.", "Really?!"),
        (
            "Look.\nTake N = 5. Who leads?\nThink.",
            "Take N = 5. Who leads?",
        ),
        ("Look.\nTake N = 5. Pick one.", "Take N = 5. Pick one."),
        ("\nLook. Who leads? Think.", "Look. Who leads? Think."),
    ] {
        assert_eq!(plain_question(&[text(narration)]), expected);
    }
}
