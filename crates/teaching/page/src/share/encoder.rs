//! Encodes frames as a looping GIF. Each frame holds only the pixels that have changed since the
//! one before.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::iter::repeat_n;

use gif::{DisposalMethod, EncodingError, Frame, Repeat};

/// Red, green, blue and alpha.
type Pixel = [u8; 4];

/// A transparent pixel, through which the previous frame shows.
const UNCHANGED: Pixel = [0; 4];
/// The most opaque colours in a frame. The palette has one more entry, the first, which is
/// transparent.
const MAX_COLOURS: usize = 255;

/// A GIF that is being written.
pub struct Encoder {
    file: gif::Encoder<Vec<u8>>,
    width: u16,
    previous: Vec<u8>,
}

impl Encoder {
    /// Begins a file with this width and height in pixels.
    ///
    /// # Errors
    /// Memory has run out.
    pub fn new(width: u16, height: u16) -> Result<Self, EncodingError> {
        let mut file = gif::Encoder::new(Vec::new(), width, height, &[])?;
        file.set_repeat(Repeat::Infinite)?;
        let previous = UNCHANGED.repeat(usize::from(width) * usize::from(height));
        Ok(Self {
            file,
            width,
            previous,
        })
    }

    /// Adds an opaque frame of the file's size, with four bytes to a pixel.
    ///
    /// # Errors
    /// Memory has run out.
    pub fn add(&mut self, rgba: Vec<u8>, duration_ms: u16) -> Result<(), EncodingError> {
        let stride = usize::from(self.width) * size_of::<Pixel>();
        let rows = || rgba.chunks(stride).zip(self.previous.chunks(stride));
        let top = rows().position(|(new, old)| new != old).unwrap_or(0);
        let bottom = rows().rposition(|(new, old)| new != old).unwrap_or(0) + 1;
        let band = top * stride..bottom * stride;
        let runs = changes(&rgba[band.clone()], &self.previous[band]);
        let (palette, indices) = palette(&runs);
        let mut buffer = Vec::new();
        for (pixel, length) in &runs {
            buffer.extend(repeat_n(indices[pixel], *length));
        }
        self.previous = rgba;
        self.file.write_frame(&Frame {
            delay: duration_ms / 10,
            dispose: DisposalMethod::Keep,
            transparent: Some(0),
            top: top as u16,
            width: self.width,
            height: (bottom - top) as u16,
            palette: Some(palette),
            buffer: buffer.into(),
            ..Frame::default()
        })
    }

    /// The whole file.
    ///
    /// # Errors
    /// Memory has run out.
    pub fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.file.into_inner()
    }
}

/// The new pixels as runs of one colour, which is [`UNCHANGED`] where the old ones will do.
fn changes(new: &[u8], old: &[u8]) -> Vec<(Pixel, usize)> {
    let mut runs: Vec<(Pixel, usize)> = Vec::new();
    for (new, old) in new.as_chunks::<4>().0.iter().zip(old.as_chunks::<4>().0) {
        let pixel = if new == old { UNCHANGED } else { *new };
        match runs.last_mut() {
            Some((last, length)) if *last == pixel => *length += 1,
            _ => runs.push((pixel, 1)),
        }
    }
    runs
}

/// The commonest colours, and the index of the nearest of them for every colour.
///
/// A quantiser for photographs would shift the flat colours a little from frame to frame, and
/// whatever moves would leave a trail. Here only the shades on smoothed edges are approximated.
fn palette(runs: &[(Pixel, usize)]) -> (Vec<u8>, BTreeMap<Pixel, u8>) {
    let mut counts = BTreeMap::<Pixel, usize>::new();
    for (pixel, length) in runs.iter().filter(|(pixel, _)| *pixel != UNCHANGED) {
        *counts.entry(*pixel).or_default() += length;
    }
    let mut colours = Vec::from_iter(counts);
    colours.sort_by_key(|(_, count)| Reverse(*count));
    let commonest: Vec<_> = colours
        .iter()
        .take(MAX_COLOURS)
        .map(|(pixel, _)| *pixel)
        .collect();
    let mut indices = BTreeMap::from([(UNCHANGED, 0)]);
    for (pixel, _) in colours {
        let nearest = (1..=u8::MAX)
            .zip(&commonest)
            .min_by_key(|(_, other)| distance(pixel, **other));
        indices.extend(nearest.map(|(index, _)| (pixel, index)));
    }
    let entries = [UNCHANGED].into_iter().chain(commonest);
    let bytes = entries.flat_map(|[red, green, blue, _]| [red, green, blue]);
    (bytes.collect(), indices)
}

fn distance(colour: Pixel, other: Pixel) -> u32 {
    let squared = |channel: usize| u32::from(colour[channel].abs_diff(other[channel])).pow(2);
    squared(0) + squared(1) + squared(2)
}
