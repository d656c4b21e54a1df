//! How the data centre responds to the user's faults.
//!
//! Timeouts, retransmissions and health checks have nothing to detect until something fails, and
//! would multiply the events of every capacity search. So they start with the first fault.

use faultline_runtime::Scene;
use faultline_sim::{Fault, NodeId};

use super::DataCenter;
use super::process::{MachineCommand, USERS};

pub fn on_fault(run: &mut Scene<DataCenter>, fault: &Fault) {
    if can_stall(fault) && !run.system.expects_faults {
        run.system.expects_faults = true;
        for node in run.ids().skip(1) {
            run.world.disk_mut(node).expects_faults = true;
            if !run.is_down(node) {
                run.world.command(node, MachineCommand::Watch);
            }
        }
    }
    if let Fault::Restart { node, .. } = *fault
        && node != USERS
    {
        configure(run, node);
    }
}

/// Whether a fault can leave a node waiting for a reply that does not come.
fn can_stall(fault: &Fault) -> bool {
    match fault {
        Fault::Loss { percent } => *percent > 0.0,
        Fault::Heal
        | Fault::Latency { .. }
        | Fault::Duplicate { .. }
        | Fault::Slow { .. }
        | Fault::Offset { .. }
        | Fault::Clock { .. } => false,
        _ => true,
    }
}

/// Gives a new or restarted machine the role and routes that the program chose for it.
pub fn configure(run: &mut Scene<DataCenter>, node: NodeId) {
    let machine = &run.system.machines[node.index() - 1];
    run.world.disk_mut(node).expects_faults = run.system.expects_faults;
    run.world
        .command(node, MachineCommand::Become(machine.role()));
    if !machine.routes.is_empty() {
        let command = run.system.routing(node, machine.routes.clone());
        run.world.command(node, command);
    }
}
