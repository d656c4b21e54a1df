//! The images, animations and embeds that a lecturer takes into slides.

use faultline_page::share::animation::{Animation, Frame, SIZE};
use faultline_page::share::encoder::Encoder;
use faultline_page::share::image::Subject;
use faultline_page::state::ViewChoice;
use faultline_page::{Message, clock};
use faultline_session::sharing::Address;
use faultline_view::arrangement::Shown;
use faultline_view::theme::Theme;

use crate::support::{ROUTING, SHARDING, TWO_STORES, Tab};

fn stage(tab: &Tab) -> Subject {
    Subject::of_stage(&tab.state)
}

fn frames(tab: &Tab) -> Vec<Frame> {
    let mut animation = Animation::new(tab.session(), stage(tab)).unwrap();
    let mut frames = Vec::new();
    while !animation.is_over() {
        frames.extend(animation.advance());
        assert!(frames.len() < 550, "it would last more than 30 seconds");
    }
    frames
}

fn shows_time(frame: &Frame, nanos: u64) -> bool {
    frame.picture.texts().contains(&&*clock::seconds(nanos))
}

#[test]
fn an_image_has_both_sides_of_a_comparison_unless_one_is_chosen() {
    let tab = Tab::open(TWO_STORES);
    let sides = |pane| {
        let svg = Subject {
            pane,
            ..stage(&tab).showing(Shown::Result)
        }
        .svg(tab.session(), SIZE, &Theme::LIGHT);
        let (_, drawn) = svg.split_once("</desc>").unwrap();
        ["7 of 19", "0 of 14"].map(|figure| drawn.contains(figure))
    };
    assert_eq!(sides(None), [true, true]);
    assert_eq!(sides(Some(1)), [false, true]);
}

#[test]
fn an_image_of_the_stage_has_only_the_cluster_that_is_on_it() {
    let mut tab = Tab::open(TWO_STORES);
    let clusters = |tab: &Tab, subject: Subject| {
        let picture = subject.paint(tab.session(), SIZE);
        let texts = picture.texts().into_iter();
        texts.filter(|text| *text == "Client").count()
    };
    tab.rest().send(Message::Resized {
        has_room: true,
        can_shrink: false,
    });
    assert_eq!(clusters(&tab, stage(&tab)), 0);
    for shown in [Shown::Both, Shown::Mechanism] {
        tab.send(Message::ChooseView(ViewChoice::Show(shown)));
        assert_eq!((stage(&tab).shown, clusters(&tab, stage(&tab))), (shown, 1));
    }
    assert_eq!(clusters(&tab, stage(&tab).showing(Shown::Mechanism)), 2);
}

#[test]
fn an_image_hides_what_a_goal_hides() {
    let tab = Tab::open(ROUTING);
    let shares = "shares".to_owned();
    assert!(stage(&tab).focus.hidden.contains(&shares));
}

#[test]
fn an_animation_replays_the_last_step_and_holds_its_result() {
    let mut tab = Tab::open("#/09-bully");
    let start = tab.session().now().as_nanos();
    let end = tab.go_on().session().now().as_nanos();
    let frames = frames(&tab);
    let first = &frames[0];
    let last = frames.last().unwrap();
    assert!(start < end && shows_time(first, start) && shows_time(last, end));
    assert!(frames.len() >= 40 && last.duration_ms >= 2_000);
}

#[test]
fn an_opening_is_animated_up_to_what_the_stage_shows() {
    let tab = Tab::open("#/06-quorums");
    let stage = stage(&tab).paint(tab.session(), SIZE);
    let frames = frames(&tab);
    assert_ne!(frames[0].picture.texts(), stage.texts());
    assert_eq!(frames.last().unwrap().picture.texts(), stage.texts());
}

#[test]
fn a_run_that_has_not_begun_says_what_to_do() {
    let mut tab = Tab::open(SHARDING);
    tab.seek(0);
    let why = Animation::new(tab.session(), stage(&tab)).err();
    assert!(why.unwrap().contains("play the run first"));
}

#[test]
fn a_gif_loops_and_decodes_to_its_frames() {
    const SIDE: u16 = 32;
    let paper = [245, 246, 247, 255].repeat(usize::from(SIDE * SIDE));
    // More shades than a palette holds, in the middle rows.
    let mut shaded = paper.clone();
    let shades = (0..300_u16).flat_map(|shade| [(shade / 20) as u8, (shade % 20) as u8, 0, 255]);
    shaded[1_000..2_200].copy_from_slice(&Vec::from_iter(shades));
    let frames = [(&paper, 0), (&shaded, 3), (&paper, 0), (&paper, 0)];
    let mut encoder = Encoder::new(SIDE, SIDE).unwrap();
    for (pixels, _) in frames {
        encoder.add(pixels.clone(), 50).unwrap();
    }
    let file = encoder.finish().unwrap();

    let mut options = gif::DecodeOptions::new();
    options.set_color_output(gif::ColorOutput::RGBA);
    let mut decoder = options.read_info(&file[..]).unwrap();
    let mut screen = vec![[0; 4]; usize::from(SIDE * SIDE)];
    for (expected, tolerance) in frames {
        let frame = decoder.read_next_frame().unwrap().unwrap();
        assert_eq!(frame.delay, 5);
        let band = screen[usize::from(frame.top * SIDE)..].iter_mut();
        for (old, new) in band.zip(frame.buffer.as_chunks::<4>().0) {
            if new[3] > 0 {
                *old = *new;
            }
        }
        let mut channels = screen.as_flattened().iter().zip(expected);
        assert!(channels.all(|(found, expected)| found.abs_diff(*expected) <= tolerance));
    }
    assert_eq!(decoder.repeat(), gif::Repeat::Infinite);
}

#[test]
fn an_embed_with_its_text_offers_no_recap() {
    let address = Address::with_text("#/09-bully?embed");
    assert!(Address::has_text(&address) && !Address::has_text("#/09-bully?step=text&embed"));
    let tab = Tab::open(&address);
    assert!(tab.state.content().can_continue_from(0));
    let last = tab.state.lesson().steps.len() - 1;
    assert!(!tab.state.content().can_continue_from(last));
}
