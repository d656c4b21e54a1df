//! A quiz as a QTI 1.2 package for Canvas, with a question group for each kind.
//!
//! Canvas converts it with its QTIMigrationTool, and then recognises only the shapes that its own
//! exporter writes (`lib/cc/qti`), so the package keeps to those.

mod item;

use std::io::{Cursor, Write};

use faultline_sim::Fingerprint;
use faultline_view::svg::escaped;
use zip::result::ZipResult;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipWriter};

use super::Quiz;

const DECLARATION: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

pub fn package(quiz: &Quiz) -> ZipResult<Vec<u8>> {
    let id = identifier(quiz);
    let (mut groups, mut pictures) = (String::new(), Vec::new());
    for (pool, group) in quiz.pools.iter().zip(1..) {
        let mut items = String::new();
        for (item, number) in pool.items.iter().zip(1..) {
            let id = format!("{id}_{group}_{number}");
            // As in R/exams, pictures for Canvas are files rather than data URLs.
            let path = format!("images/{id}.png");
            items += &item::write(item, &id, &format!("{} ({number})", pool.title), &path);
            pictures.push((path, &item.picture.png));
        }
        groups += &question_group(&format!("{id}_{group}"), &pool.title, &items);
    }
    // Students see the title, so it does not name the seed.
    let title = escaped(&format!("Quiz: {}", quiz.topics()));
    let paths = pictures.iter().map(|(path, _)| path.as_str());
    let documents = [
        ("imsmanifest.xml".to_owned(), manifest(&id, paths)),
        (format!("{id}/{id}.xml"), assessment(&id, &title, &groups)),
        (
            format!("{id}/assessment_meta.xml"),
            settings(&id, &title, quiz.pools.len()),
        ),
    ];
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    let options = SimpleFileOptions::default().last_modified_time(DateTime::default());
    for (path, xml) in documents {
        zip.start_file(
            path,
            options.compression_method(CompressionMethod::Deflated),
        )?;
        write!(zip, "{DECLARATION}{xml}")?;
    }
    for (path, png) in pictures {
        zip.start_file(path, options.compression_method(CompressionMethod::Stored))?;
        zip.write_all(png)?;
    }
    Ok(zip.finish()?.into_inner())
}

/// The package's identifier. It is a hash of the questions, because an import can overwrite an
/// earlier one with the same identifiers.
fn identifier(quiz: &Quiz) -> String {
    let mut hash = Fingerprint::new();
    for item in quiz.pools.iter().flat_map(|pool| &pool.items) {
        hash.text(&item.ask);
    }
    format!("faultline_{:016x}", hash.value())
}

fn question_group(id: &str, title: &str, items: &str) -> String {
    format!(
        "<section ident=\"{id}\" title=\"{}\">\n<selection_ordering><selection>\
         <selection_number>1</selection_number>\
         <selection_extension><points_per_item>1</points_per_item></selection_extension>\
         </selection></selection_ordering>\n{items}</section>\n",
        escaped(title)
    )
}

fn assessment(id: &str, title: &str, groups: &str) -> String {
    format!(
        "<questestinterop xmlns=\"http://www.imsglobal.org/xsd/ims_qtiasiv1p2\">\n\
         <assessment ident=\"{id}\" title=\"{title}\">\n\
         <section ident=\"root_section\">\n{groups}</section>\n</assessment>\n</questestinterop>\n"
    )
}

/// The contents of `assessment_meta.xml`, a Canvas-specific file that makes the package a graded
/// quiz. By default Canvas would show the answers and the feedback to each student who submits.
fn settings(id: &str, title: &str, points: usize) -> String {
    format!(
        "<quiz identifier=\"{id}\" xmlns=\"http://canvas.instructure.com/xsd/cccv1p0\">\n\
         <title>{title}</title>\n<quiz_type>assignment</quiz_type>\n\
         <points_possible>{points}</points_possible>\n<shuffle_answers>false</shuffle_answers>\n\
         <hide_results>always</hide_results>\n<show_correct_answers>false</show_correct_answers>\n\
         <allowed_attempts>1</allowed_attempts>\n<available>false</available>\n</quiz>\n"
    )
}

fn manifest<'a>(id: &str, pictures: impl Iterator<Item = &'a str>) -> String {
    let resource = |(number, path): (usize, &str)| {
        format!(
            "<resource identifier=\"{id}_image_{number}\" type=\"webcontent\" href=\"{path}\">\
             <file href=\"{path}\"/></resource>\n"
        )
    };
    let pictures: String = pictures.enumerate().map(resource).collect();
    format!(
        "<manifest identifier=\"{id}_manifest\" \
         xmlns=\"http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1\">\n\
         <metadata><schema>IMS Content</schema><schemaversion>1.1.3</schemaversion></metadata>\n\
         <organizations/>\n<resources>\n\
         <resource identifier=\"{id}\" type=\"imsqti_xmlv1p2\"><file href=\"{id}/{id}.xml\"/>\
         <dependency identifierref=\"{id}_meta\"/></resource>\n\
         <resource identifier=\"{id}_meta\" href=\"{id}/assessment_meta.xml\" \
         type=\"associatedcontent/imscc_xmlv1p1/learning-application-resource\">\
         <file href=\"{id}/assessment_meta.xml\"/></resource>\n\
         {pictures}</resources>\n</manifest>\n"
    )
}
