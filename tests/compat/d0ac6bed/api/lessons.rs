// The public API of faultline_lessons in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_course::Course;
use faultline_course::author::Selection;
use faultline_lessons::Playgrounds;
use std::collections::BTreeMap;

// faultline_lessons

fn call_page_files_of(selection: &Selection, course: &Course, playgrounds: &Playgrounds) -> BTreeMap<String, Vec<u8>> { faultline_lessons::page_files_of(selection, course, playgrounds) }
