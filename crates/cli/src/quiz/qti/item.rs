//! One question of a QTI package.

use faultline_view::svg::escaped;

use crate::quiz::markup::{self, paragraph};
use crate::quiz::pool::Item;

/// The names of the feedback blocks, from which Canvas tells when to show each.
const GENERAL_FEEDBACK: &str = "general_fb";
const INCORRECT_FEEDBACK: &str = "general_incorrect_fb";

/// The parts that differ between a number and a choice.
struct Response {
    question_type: &'static str,
    input: String,
    /// The `respcondition` elements that mark the answer and select its feedback.
    marking: String,
    feedback: String,
}

/// The XML of one question. `picture` is the path of its image in the package.
pub fn write(item: &Item, id: &str, title: &str, picture: &str) -> String {
    let Response {
        question_type,
        input,
        marking,
        feedback: mistake_feedback,
    } = if item.unit.is_some() {
        numeric_response(item)
    } else {
        choice_response(item)
    };
    let source = format!("%24IMS-CC-FILEBASE%24/{picture}");
    format!(
        "<item ident=\"{id}\" title=\"{}\">\n\
         <itemmetadata><qtimetadata>{}{}</qtimetadata></itemmetadata>\n\
         <presentation>{}\n{input}</presentation>\n<resprocessing><outcomes>\
         <decvar maxvalue=\"100\" minvalue=\"0\" varname=\"SCORE\" vartype=\"Decimal\"/>\
         </outcomes>\n{}{marking}</resprocessing>\n{}{mistake_feedback}</item>\n",
        escaped(title),
        field("question_type", question_type),
        field("points_possible", "1"),
        material(&markup::question(item, &source)),
        show_if("<other/>", GENERAL_FEEDBACK),
        feedback(GENERAL_FEEDBACK, &markup::solution(item))
    )
}

/// The response to a numeric question. Canvas gives full marks for every number that a condition
/// names, whatever its score, so the usual mistakes cannot have conditions. They are listed
/// together in the feedback on any wrong answer.
fn numeric_response(item: &Item) -> Response {
    let value = escaped(&item.correct_option().value);
    let is_right = format!(
        "<or>{}<and><vargte respident=\"response1\">{value}</vargte>\
         <varlte respident=\"response1\">{value}</varlte></and></or>",
        equals(&value)
    );
    let mistakes = item.options.iter().filter_map(|option| {
        let (label, explanation) = (&option.label, option.feedback.as_ref()?);
        Some(paragraph(&format!("If you answered {label}:")) + &paragraph(explanation))
    });
    Response {
        question_type: "numerical_question",
        input: "<response_str ident=\"response1\" rcardinality=\"Single\">\
                <render_fib fibtype=\"Decimal\"><response_label ident=\"answer1\"/></render_fib>\
                </response_str>"
            .to_owned(),
        marking: score_if(&is_right) + &show_if("<other/>", INCORRECT_FEEDBACK),
        feedback: feedback(INCORRECT_FEEDBACK, &mistakes.collect::<String>()),
    }
}

fn choice_response(item: &Item) -> Response {
    let (mut labels, mut marking, mut mistake_feedback) =
        (String::new(), String::new(), String::new());
    for (option, id) in item.options.iter().zip(1_usize..) {
        let label = material(&paragraph(&option.label));
        labels += &format!("<response_label ident=\"{id}\">{label}</response_label>\n");
        if let Some(explanation) = &option.feedback {
            let name = format!("{id}_fb");
            marking += &show_if(&equals(&id.to_string()), &name);
            mistake_feedback += &feedback(&name, &paragraph(explanation));
        }
    }
    Response {
        question_type: "multiple_choice_question",
        input: format!(
            "<response_lid ident=\"response1\" rcardinality=\"Single\">\
             <render_choice>\n{labels}</render_choice></response_lid>"
        ),
        marking: marking + &score_if(&equals(&(item.answer + 1).to_string())),
        feedback: mistake_feedback,
    }
}

fn field(label: &str, entry: &str) -> String {
    format!(
        "<qtimetadatafield><fieldlabel>{label}</fieldlabel>\
         <fieldentry>{entry}</fieldentry></qtimetadatafield>"
    )
}

fn material(html: &str) -> String {
    let html = escaped(html);
    format!("<material><mattext texttype=\"text/html\">{html}</mattext></material>")
}

fn feedback(name: &str, html: &str) -> String {
    let material = material(html);
    format!("<itemfeedback ident=\"{name}\"><flow_mat>{material}</flow_mat></itemfeedback>\n")
}

fn equals(value: &str) -> String {
    format!("<varequal respident=\"response1\">{value}</varequal>")
}

fn show_if(condition: &str, feedback: &str) -> String {
    format!(
        "<respcondition continue=\"Yes\"><conditionvar>{condition}</conditionvar>\
         <displayfeedback feedbacktype=\"Response\" linkrefid=\"{feedback}\"/></respcondition>\n"
    )
}

fn score_if(condition: &str) -> String {
    format!(
        "<respcondition continue=\"No\"><conditionvar>{condition}</conditionvar>\
         <setvar action=\"Set\" varname=\"SCORE\">100</setvar></respcondition>\n"
    )
}
