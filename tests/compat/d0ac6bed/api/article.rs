// The public API of faultline_article in release d0ac6bed, generated from rustdoc's JSON.
// Compiling this file is the test.

use faultline_article::{Article, Edition, Solutions};
use faultline_course::{Course, Diagnostic, Lesson};
use faultline_course::author::{Files, Selection};
use faultline_run::Engine;
use std::fmt::Debug;

// faultline_article

fn article_type(it: &Article) {}
fn article_new(files: &Files, lesson: &Lesson, solutions: &Solutions) -> Article { Article::new(files, lesson, solutions) }
fn article_illustrate(this: &mut Article, engine: Option<&dyn Engine>) -> Vec<String> { Article::illustrate(this, engine) }
fn article_text(this: &Article) -> String { Article::text(this) }
fn article_mistakes(this: &Article) -> &[Diagnostic] { Article::mistakes(this) }
fn article_dropped(this: &Article) -> &[String] { Article::dropped(this) }
fn article_directions(this: &Article) -> &[String] { Article::directions(this) }
fn article_traits() where Article: Clone + Send + Sync {}
fn edition_type<'a>(it: &Edition<'a>) {}
fn edition_new<'a>(course: &'a Course, title: Option<&'a str>) -> Edition<'a> { <Edition<'a>>::new(course, title) }
fn edition_files<'a>(this: &Edition<'a>, article: &Article) -> [(String, Vec<u8>); 2] { <Edition<'a>>::files(this, article) }
fn edition_index<'a>(this: &Edition<'a>) -> (String, Vec<u8>) { <Edition<'a>>::index(this) }
fn edition_traits<'a>(it: Edition<'a>) -> impl Send + Sync { it }
fn solutions_variants(it: &Solutions) {
    match it {
        Solutions::Shown => {}
        Solutions::Withheld(field0) => { has_type::<Vec<String>>(field0); }
        _ => {}
    }
}
fn solutions_traits() where Solutions: Clone + Debug + PartialEq + Send + Sync {}
fn call_lint(selection: &Selection) -> Vec<Diagnostic> { faultline_article::lint(selection) }
fn call_sources_of(files: &Files, lesson: &Lesson) -> Files { faultline_article::sources_of(files, lesson) }
