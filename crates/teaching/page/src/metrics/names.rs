//! Turns a metric's name into readable text.

use faultline_systems::MetricSpec;
use faultline_view::paint::node_name;

/// A name in words, without its unit: `latency p50` for `latency_ms_p50`.
pub fn without_unit(name: &str, unit: &str) -> String {
    let unit = if unit == "%" { "percent" } else { unit };
    let words = name.replace(&format!("_{unit}_"), "_");
    let stripped = words.strip_suffix(&format!("_{unit}"));
    stripped.unwrap_or(&words).replace(['_', '.'], " ")
}

/// A metric's name as people read it: `keys of each node` for `node.<name>.keys`.
pub fn plain(spec: &MetricSpec) -> String {
    let words = |part| without_unit(part, spec.unit);
    match spec.name.split_once(".<").zip(spec.name.split_once(">.")) {
        Some(((owner, _), (_, quantity))) => {
            format!("{} of each {}", words(quantity), words(owner))
        }
        None => words(spec.name),
    }
}

/// A metric's name with its unit.
pub fn titled(spec: &MetricSpec) -> String {
    match spec.unit {
        "" => plain(spec),
        unit => format!("{} ({unit})", plain(spec)),
    }
}

/// The instance that a per-instance metric belongs to: "Node A" for `node.A.keys`.
pub fn place_of(spec: &MetricSpec, name: &str) -> Option<String> {
    let mut parts = spec.name.split('.').zip(name.split('.'));
    let found = parts.find(|(pattern, _)| pattern.starts_with('<'));
    found.map(|(_, instance)| node_name(instance))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn metrics_have_plain_names() {
        let spec = |name, unit| MetricSpec {
            name,
            unit,
            help: "",
        };
        for (spec, name) in [
            (spec("spread_ms", "ms"), "spread (ms)"),
            (spec("latency_ms_p50", "ms"), "latency p50 (ms)"),
            (spec("moved_percent", "%"), "moved (%)"),
            (spec("node.<name>.keys", ""), "keys of each node"),
            (
                spec("client.<name>.wait_ms", "ms"),
                "wait of each client (ms)",
            ),
            (spec("runtime", "s"), "runtime (s)"),
        ] {
            assert_eq!(titled(&spec), name);
        }
        let keys = spec("node.<name>.keys", "");
        assert_eq!(place_of(&keys, "node.A.keys").as_deref(), Some("Node A"));
        assert_eq!(place_of(&spec("keys", ""), "keys"), None);
    }
}
