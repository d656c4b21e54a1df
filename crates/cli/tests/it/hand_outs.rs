//! Every command line of the hand-outs does in `faultline repl` what the hand-out says.

use crate::common::repl;

#[test]
fn every_line_of_the_hand_outs_is_answered() {
    let script = include_str!("../hand_outs.txt");
    let mut faults = Vec::new();
    let mut checked = 0;
    for part in script.split("\n@ ").skip(1) {
        let (of, part) = part.split_once('\n').expect("lines");
        let lines = part.lines();
        let typed: String = lines
            .clone()
            .filter_map(|line| line.strip_prefix("$ "))
            .fold(String::new(), |all, line| all + line + "\n");
        let printed = format!("\n{}", repl(of, &typed));
        let mut answers = printed.split("\n$ ").skip(1);
        let mut answer = "";
        for line in lines {
            let (sign, rest) = line.split_at_checked(2).unwrap_or_default();
            checked += 1;
            match sign {
                "$ " => answer = answers.next().unwrap_or_default(),
                "= " if !answer.contains(rest) => faults.push(format!("no {rest:?} in {answer}")),
                "! " if answer.contains(rest) => faults.push(format!("{rest:?} in {answer}")),
                _ => checked -= 1,
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
    assert!(checked > 80, "{checked} lines were checked");
}
