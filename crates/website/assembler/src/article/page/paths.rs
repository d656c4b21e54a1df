//! Shortens SVG paths by using relative coordinates. A grid of dots or a ring of arcs repeats the
//! same offsets but never the same positions, so it then compresses several times better.

const PATH_PREFIX: &str = "<path d=\"";

/// Splits SVG markup into its elements, which must not be nested.
pub fn elements(shapes: &str) -> impl Iterator<Item = &str> {
    let runs = shapes.split_inclusive("</text>");
    let elements = runs.flat_map(|run| run.split_inclusive("/>"));
    elements
        .map(str::trim)
        .filter(|element| !element.is_empty())
}

/// The same shapes with relative paths, and nothing between them.
pub fn compact(shapes: &str) -> String {
    let shorter = |shape: &str| {
        let (data, rest) = shape.strip_prefix(PATH_PREFIX)?.split_once('"')?;
        Some(format!("{PATH_PREFIX}{}\"{rest}", relative(data)?))
    };
    elements(shapes)
        .map(|shape| shorter(shape).unwrap_or_else(|| shape.to_owned()))
        .collect()
}

/// Converts path data to relative coordinates. None for a command that `faultline_view::svg` is not
/// known to write. That module rounds to tenths, so counting in tenths loses nothing.
fn relative(mut data: &str) -> Option<String> {
    let tenths = |text: &str| Some((text.parse::<f64>().ok()? * 10.0).round() as i64);
    let mut out = String::new();
    let mut pen = (0, 0);
    let mut start = (0, 0);
    while let Some((command, rest)) = data.split_at_checked(1) {
        let (numbers, next) = rest.split_at(rest.find(char::is_alphabetic).unwrap_or(rest.len()));
        data = next;
        out += &command.to_lowercase();
        match (command, numbers) {
            ("z", "") => pen = start,
            ("h", "0") => out.push('0'),
            ("M" | "L" | "A", _) => {
                let mut words = numbers.rsplitn(3, ' ');
                let y = tenths(words.next()?)?;
                let x = tenths(words.next()?)?;
                out.extend(words.flat_map(|arc| [arc, " "]));
                out += &format!(
                    "{} {}",
                    (x - pen.0) as f64 / 10.0,
                    (y - pen.1) as f64 / 10.0
                );
                pen = (x, y);
                if command == "M" {
                    start = pen;
                }
            }
            _ => return None,
        }
    }
    Some(out.replace(" -", "-"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elements_are_found_however_they_are_laid_out() {
        let all = ["<rect/>", "<text>a /&gt; b</text>", "<path d=\"M1 2\"/>"];
        for gap in ["", "\n", "\n  "] {
            assert!(elements(&(all.join(gap) + gap)).eq(all));
        }
    }

    #[test]
    fn every_command_starts_where_the_last_one_ended() {
        let path = relative("M10 20A5 5 0 0 1 12.5 19L3 4zM11 20h0M12 20h0");
        assert_eq!(path.unwrap(), "m10 20a5 5 0 0 1 2.5-1l-9.5-15zm1 0h0m1 0h0");
        let unknown = "<path d=\"M1 2Q3 4 5 6\"/>";
        assert_eq!(compact(unknown), unknown);
    }

    #[test]
    fn steps_add_up_to_the_last_place_without_drift() {
        for seed in faultline_testing::seeds(20, 2_000) {
            let place = |index: u64| (seed * 7_919 * index * index % 9_001) as f64 / 10.0 - 40.0;
            let path: String = (1..=500)
                .map(|index| format!("M{:.1} 0", place(index)))
                .collect();
            let path = relative(&path).unwrap();
            let sum: f64 = path.split(['m', ' ']).flat_map(str::parse::<f64>).sum();
            assert!((sum - place(500)).abs() < 1e-6);
        }
    }
}
