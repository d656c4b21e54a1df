//! A few keys with their hashes and nodes, which show what a hash function does.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::display::Rect;
use faultline_view::mechanism::Pen;

use super::super::placement::{Key, KeyId};
use super::lookup::{hash_label, name};
use super::ring::marker;
use super::{Sharding, StoreId, tone};

/// The numbers of the sample keys: one each with one, two and three digits, then consecutive ones.
const SAMPLE_KEYS: [usize; 5] = [3, 42, 500, 501, 502];

pub struct Samples(Vec<(KeyId, String, StoreId)>);

impl Samples {
    pub fn new(run: &Scene<Sharding>) -> Self {
        let sample = |key: usize| {
            let hash = hash_label(run.config(), *run.config().hashes.get(key)?);
            Some((KeyId(key), hash, run.system.nodes().replicas_of(key)[0]))
        };
        Self(SAMPLE_KEYS.into_iter().filter_map(sample).collect())
    }

    pub fn describe(&self) -> Vec<String> {
        let samples = self.0.iter();
        samples
            .map(|(key, hash, node)| {
                format!("The hash of {key} is {hash}, which picks node {node}.")
            })
            .collect()
    }

    pub fn paint(&self, area: Rect, pen: &mut Pen) {
        let rows = SAMPLE_KEYS.len() as f32 + 1.0;
        let cell_positions =
            |row: usize| [0.02, 0.57, 0.91].map(|x| area.at(x, (row as f32 + 0.5) / rows));
        let style = pen.scaled((area.height / pen.unit / 15.0).clamp(1.0, 1.2), Tone::Ink);
        let [left, middle, right] = cell_positions(0);
        pen.text("Key", left, style.bold());
        pen.text("Hash", middle, style.bold().centered());
        pen.text("Node", right, style.bold().centered());
        let radius = (area.height / rows * 0.42).min(pen.unit);
        for (index, (key, hash, node)) in self.0.iter().enumerate() {
            let [left, middle, right] = cell_positions(index + 1);
            pen.text(&name(&Key::Own(*key)), left, style);
            pen.text(hash, middle, style.centered());
            marker(*node, right, radius, tone(*node), pen);
        }
    }
}
