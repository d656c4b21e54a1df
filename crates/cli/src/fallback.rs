//! Moving a run from the system `lab` to `maelstrom` when it needs that system's workloads or
//! services.

use faultline_run::{Panes, Run};
use faultline_systems::{Values, maelstrom};

use crate::failure::{Failure, say};

/// The parameter that enables Maelstrom's services, such as `lin-kv`, in a run of `lab`.
pub const SERVICES: &str = "services";

/// The largest cluster that is moved to `maelstrom` when it calls a service. A larger one stays in
/// `lab`, because scripts expect that system's metrics.
const MOVED_NODES_MAX: u32 = 9;

/// Moves a run of `lab` to `maelstrom` if it has a setting, such as a workload, that only
/// `maelstrom` accepts.
pub fn extend_lab(run: &mut Run) {
    if run.system == "lab" && maelstrom::is_needed(&run.params, &run.code) {
        run.system = maelstrom::INFO.name.into();
    }
}

/// Calls `work` on a run. If `requested_system` is `lab` and the program turns out to call a
/// service, prints a note and calls `work` again with services enabled. The call is detected by
/// running the program, never from its text.
pub fn with_services<R>(
    requested_system: &str,
    mut run: Run,
    mut work: impl FnMut(Run) -> Result<R, Failure>,
) -> Result<R, Failure> {
    let may_add_services =
        requested_system == "lab" && run.params.iter().all(|(name, _)| name != SERVICES);
    match work(run.clone()) {
        Err(Failure::NeedsServices(_)) if may_add_services => {}
        result => return result,
    }
    if suits_maelstrom(&run) {
        say(
            "note: the program calls a service, so it runs in the system maelstrom; \
             --set services=true keeps it in lab",
        );
        run.system = maelstrom::INFO.name.into();
    } else {
        say("note: the program calls a service, so it runs with --set services=true");
        run.set(Panes::All, &[(SERVICES.into(), "true".into())]);
    }
    work(run)
}

/// Whether a run can be moved to `maelstrom`. One that sets `cables` cannot, because only `lab`
/// routes messages over those links.
fn suits_maelstrom(run: &Run) -> bool {
    let values = Values::parse(maelstrom::INFO.params, &run.params);
    values.is_ok_and(|values| values.read::<u32>("nodes") <= MOVED_NODES_MAX)
        && run.params.iter().all(|(name, _)| name != "cables")
}
