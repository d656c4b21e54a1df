//! The lessons that we ship, as files and compiled.

use std::path::Path;
use std::sync::LazyLock;

use faultline_compiler::compile;
use faultline_lesson::Course;
use faultline_lesson::parser::Files;

pub fn lessons() -> Files {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../lessons");
    let mut files = Files::new();
    let mut folders = vec![root.clone()];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).expect("the lessons folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let name = path.strip_prefix(&root).expect("within the folder");
            let name = name.to_string_lossy().replace('\\', "/");
            files.insert(name, std::fs::read_to_string(&path).expect("a text file"));
        }
    }
    files
}

/// The real course, which is compiled once because that takes longer than most tests.
pub fn course() -> Course {
    static COURSE: LazyLock<Course> = LazyLock::new(|| compile(&lessons()).expect("no faults"));
    COURSE.clone()
}
