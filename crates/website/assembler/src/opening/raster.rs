//! Fills polygons by scanlines, with smooth edges.

use super::outline::Path;

/// The scanlines in a row of pixels. Along each, coverage is exact.
const SCANLINES: usize = 5;

pub struct Raster {
    pub width: usize,
    pub height: usize,
    /// Red, green and blue, row by row.
    pub pixels: Vec<[u8; 3]>,
}

/// Where an edge crosses a scanline.
struct Crossing {
    line: usize,
    x: f32,
    winding: i32,
}

impl Raster {
    pub fn new((width, height): (usize, usize), colour: &str) -> Self {
        Self {
            width,
            height,
            pixels: vec![channels(colour); width * height],
        }
    }

    /// Fills by the non-zero rule, with a colour of the form `#rrggbb`.
    pub fn fill(&mut self, paths: &[Path], colour: &str, opacity: f32) {
        let (crossings, colour) = (self.crossings(paths), channels(colour));
        let mut coverage = vec![0.0_f32; self.width];
        for row in crossings.chunk_by(|one, other| one.line / SCANLINES == other.line / SCANLINES) {
            let mut winding = 0;
            // The winding number is zero again at the end of each scanline.
            for (from, to) in row.iter().zip(&row[1..]) {
                winding += from.winding;
                if winding != 0 {
                    let span = coverage.iter_mut().enumerate().take(to.x.ceil() as usize);
                    for (x, covered) in span.skip(from.x as usize) {
                        *covered += to.x.min(x as f32 + 1.0) - from.x.max(x as f32);
                    }
                }
            }
            let pixels = self.pixels[row[0].line / SCANLINES * self.width..].iter_mut();
            for (pixel, covered) in pixels
                .zip(&mut coverage)
                .filter(|(_, covered)| **covered > 0.0)
            {
                let alpha = std::mem::take(covered) / SCANLINES as f32 * opacity;
                for (old, new) in pixel.iter_mut().zip(colour) {
                    *old = (f32::from(*old) * (1.0 - alpha) + f32::from(new) * alpha + 0.5) as u8;
                }
            }
        }
    }

    /// From top to bottom, and then from left to right.
    fn crossings(&self, paths: &[Path]) -> Vec<Crossing> {
        let line_at =
            |y: f32| ((y * SCANLINES as f32).round() as usize).min(self.height * SCANLINES);
        let edges = paths
            .iter()
            .flat_map(|path| path.iter().zip(path.iter().cycle().skip(1)));
        let mut crossings = Vec::new();
        for (from, to) in edges {
            let (start, end) = (line_at(from.y), line_at(to.y));
            crossings.extend((start.min(end)..start.max(end)).map(|line| {
                let y = (line as f32 + 0.5) / SCANLINES as f32;
                let part = ((y - from.y) / (to.y - from.y)).clamp(0.0, 1.0);
                Crossing {
                    line,
                    x: from.toward(*to, part).x,
                    winding: if start < end { 1 } else { -1 },
                }
            }));
        }
        crossings.sort_by(|one, other| one.line.cmp(&other.line).then(one.x.total_cmp(&other.x)));
        crossings
    }
}

fn channels(colour: &str) -> [u8; 3] {
    let number = u32::from_str_radix(colour.trim_start_matches('#'), 16);
    let [_, channels @ ..] = number.unwrap_or_default().to_be_bytes();
    channels
}
