//! The pages: a course's articles and their index. Every address in them is relative.

mod body;
mod chart;
mod ending;
mod figure;
mod paths;
mod prose;

use faultline_lesson::{Course, Lesson};
use faultline_session::exports::html;
use faultline_session::sharing::menu;
use faultline_view::svg::escaped;

pub(crate) use chart::chart;
pub(crate) use figure::picture;
pub use paths::compact as compact_svg;

use crate::article::Article;
use crate::article::parts::Part;

/// The relative path from an article to the site's root.
const ROOT: &str = "../../";
const WORDS_PER_MINUTE: usize = 180;
const CONTENT_SECURITY_POLICY: &str = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; object-src 'none'; \
                      base-uri 'none'; form-action 'none'";

/// The course and site name, which all the articles of a site share.
pub struct Edition<'a> {
    course: &'a Course,
    name: &'a str,
}

/// The parts that differ between pages. `main` is HTML.
struct Page<'a> {
    root: &'a str,
    title: &'a str,
    description: &'a str,
    main: &'a str,
}

impl<'a> Edition<'a> {
    /// The articles of a course, under its own title if it has one.
    pub fn new(course: &'a Course, title: Option<&'a str>) -> Self {
        let name = title.unwrap_or("Faultline");
        Self { course, name }
    }

    /// An article's files by their addresses in the site: its page, and its figures' runs.
    pub fn files(&self, article: &Article) -> [(String, Vec<u8>); 2] {
        let figures = article.parts.iter().filter_map(|part| match part {
            Part::RunFigure(run_figure) => Some(&run_figure.still.as_ref()?.figure),
            _ => None,
        });
        let figures = postcard::to_vec(&figures.collect::<Vec<_>>());
        let figures = figures.expect("figures are plain data");
        let slug = &article.lesson.slug;
        [
            (
                format!("read/{slug}/index.html"),
                self.page(article).into_bytes(),
            ),
            (format!("course/{slug}.figures.bin"), figures),
        ]
    }

    fn page(&self, article: &Article) -> String {
        let lesson = &article.lesson;
        let slug = escaped(&lesson.slug);
        let definitions = html::definitions(&lesson.terms);
        let topic = if lesson.subtitle.is_empty() {
            String::new()
        } else {
            format!("<b>{}</b>", escaped(&lesson.title))
        };
        let main = format!(
            "<article data-lesson=\"{slug}\">\n\
             <p class=topic>{topic}<a id=steps href=\"{ROOT}#/{slug}\">Step by step</a></p>\n\
             <h1>{}</h1>\n{}{}</article>\n{}{}",
            escaped(article.headline()),
            body::html(article, &self.byline(article)),
            ending::html(article),
            self.neighbours(lesson),
            definitions.replace("href=\"#/", &format!("href=\"{ROOT}#/")),
        );
        self.document(&Page {
            root: ROOT,
            title: &match lesson.subtitle.as_str() {
                "" => lesson.title.clone(),
                question => format!("{}: {question}", lesson.title),
            },
            description: &lesson.promise,
            main: &main,
        })
    }

    /// The address and content of the gallery of all articles.
    pub fn index(&self) -> (String, Vec<u8>) {
        let description = "Every lesson of the course as an illustrated article, with figures that \
                           come from real simulations.";
        let mut main = format!("<h1>Articles</h1>\n<p class=meta>{description}</p>\n");
        for track in &self.course.tracks {
            let [title, summary] = [&track.title, &track.summary].map(|text| escaped(text));
            main += &format!("<h2>{title}</h2>\n<p>{summary}</p>\n<ul class=gallery>\n");
            for lesson in self.course.lessons_of(track) {
                let [slug, title, subtitle] =
                    [&lesson.slug, &lesson.title, &lesson.subtitle].map(|text| escaped(text));
                main += &format!(
                    "<li><a href=\"{slug}/\"><img loading=lazy alt=\"\" width=208 height=116 \
                     src=\"../course/{slug}.thumbnail.svg\"><b>{title}</b> {subtitle}</a></li>\n"
                );
            }
            main += "</ul>\n";
        }
        let page = self.document(&Page {
            root: "../",
            title: "Articles",
            description,
            main: &main,
        });
        ("read/index.html".to_owned(), page.into_bytes())
    }

    fn byline(&self, article: &Article) -> String {
        let words = article.text().split_whitespace().count();
        let minutes = words.div_ceil(WORDS_PER_MINUTE).max(2);
        let link = |slug: &String| {
            let title = escaped(&self.course.lesson(slug)?.title);
            Some(format!("<a href=\"../{slug}/\">{title}</a>"))
        };
        let required: Vec<_> = article.lesson.requires.iter().filter_map(link).collect();
        let prerequisites = if required.is_empty() {
            String::new()
        } else {
            format!(
                " and builds on {}",
                faultline_systems::text::listed(required, "and")
            )
        };
        let switch = if article.parts.iter().any(Part::hides_answer) {
            " <label id=answers><input type=checkbox>Show answers as I read</label>"
        } else {
            ""
        };
        format!(
            "<span>This takes {minutes} minutes{prerequisites}. \
             Every figure is a <span class=scripted>live </span>simulation.</span>{switch}"
        )
    }

    fn neighbours(&self, lesson: &Lesson) -> String {
        let is_other = |other: &&Lesson| other.slug != lesson.slug;
        let previous = self.course.syllabus().take_while(is_other).last();
        let next = self.course.syllabus().skip_while(is_other).nth(1);
        let mut links = String::new();
        for (relation, word, other) in [("prev", "Previous", previous), ("next", "Next", next)] {
            if let Some(Lesson { slug, title, .. }) = other {
                let title = escaped(title);
                links +=
                    &format!("<a rel={relation} href=\"../{slug}/\">{word} <b>{title}</b></a>");
            }
        }
        format!(
            "<nav class=neighbours aria-label=\"Other articles\">{links}\
             <p><a href=\"../\">All articles</a><a href=\"{ROOT}#/glossary\">Glossary</a></p></nav>\n"
        )
    }

    fn document(&self, page: &Page) -> String {
        format!(
            include_str!("page/document.html"),
            policy = CONTENT_SECURITY_POLICY,
            root = page.root,
            name = escaped(self.name),
            title = escaped(page.title),
            description = escaped(page.description),
            menu = menu::html(page.root, Some(menu::ARTICLES)),
            main = page.main,
        )
    }
}
