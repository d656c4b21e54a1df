//! Wraps a raster in a PNG file.
//!
//! The png crate would add a second miniz_oxide to every build, and change the features of the one
//! that the page uses.

use miniz_oxide::deflate::compress_to_vec_zlib;

use super::raster::Raster;

/// Eight bits each of red, green and blue, without interlacing.
const PIXEL_FORMAT: [u8; 5] = [8, 2, 0, 0, 0];
const UNFILTERED: u8 = 0;

pub fn encode(raster: &Raster) -> Vec<u8> {
    let size = [raster.width, raster.height].map(|pixels| (pixels as u32).to_be_bytes());
    let mut rows = Vec::new();
    for row in raster.pixels.chunks(raster.width) {
        rows.push(UNFILTERED);
        rows.extend_from_slice(row.as_flattened());
    }
    let mut file = b"\x89PNG\r\n\x1a\n".to_vec();
    for (kind, data) in [
        ("IHDR", [size.as_flattened(), &PIXEL_FORMAT].concat()),
        ("IDAT", compress_to_vec_zlib(&rows, 4)),
        ("IEND", Vec::new()),
    ] {
        let chunk = [kind.as_bytes(), &data].concat();
        file.extend((data.len() as u32).to_be_bytes());
        file.extend(&chunk);
        file.extend(crc32fast::hash(&chunk).to_be_bytes());
    }
    file
}
