// The public API of faultline_sim in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_sim::{Action, FaultKind, Flight, Kernel, MessageAction, MessageId, Model, Monitor,
    Network, Outbox, PendingTimer, Placed, Process, Property, Span, Time, World};
use faultline_sim::property::Goal;

// faultline_sim

fn action_traits<C>(it: Action<C>) -> impl Send where C: Send { it }
fn action_traits_2<C>(it: Action<C>) -> impl Sync where C: Sync { it }
fn flight_traits<'a, M>(it: Flight<'a, M>) -> impl Send + Sync where M: Sync { it }
fn kernel_message_ids(this: &Kernel) -> impl Iterator<Item = MessageId> { Kernel::message_ids(this) }
fn kernel_held_since(this: &Kernel, id: MessageId) -> Option<Time> { Kernel::held_since(this, id) }
fn message_action_hold() { has_type::<MessageAction>(&MessageAction::HOLD); }
fn message_action_deliver() { has_type::<MessageAction>(&MessageAction::DELIVER); }
fn message_action_held_until() { has_type::<Time>(&MessageAction::HELD_UNTIL); }
fn monitor_eventually_with_deadline<W>(this: &mut Monitor<W>, name: &'static str, text: &'static str, survives: &'static [FaultKind], deadline: Span, goal: impl Fn(&W) -> Goal + Send + Sync + 'static) { <Monitor<W>>::eventually_with_deadline(this, name, text, survives, deadline, goal) }
fn monitor_traits<W>(it: Monitor<W>) -> impl Send + Sync { it }
fn network_confine_faults(this: &mut Network, nodes: u32) { Network::confine_faults(this, nodes) }
fn outbox_traits<'a, P: Process>(it: Outbox<'a, P>) -> impl Send where <P as Process>::Config: Sync + Send, <P as Process>::Disk: Send, <P as Process>::Line: Send, <P as Process>::Message: Send, <P as Process>::Timer: Send, <P as Process>::Command: Send { it }
fn outbox_traits_2<'a, P: Process>(it: Outbox<'a, P>) -> impl Sync where <P as Process>::Config: Sync + Send, <P as Process>::Disk: Sync, <P as Process>::Line: Sync, <P as Process>::Message: Sync, <P as Process>::Timer: Sync, <P as Process>::Command: Sync { it }
fn pending_timer_traits<'a, T>(it: PendingTimer<'a, T>) -> impl Send + Sync where T: Sync { it }
fn placed_traits<M: Model>(it: Placed<M>) -> impl Send where <M as Model>::Command: Send, <M as Model>::Refused: Send { it }
fn placed_traits_2<M: Model>(it: Placed<M>) -> impl Sync where <M as Model>::Command: Sync, <M as Model>::Refused: Sync { it }
fn property_traits<W>(it: Property<W>) -> impl Send + Sync { it }
fn world_enforce_fifo<P: Process>(this: &mut World<P>) { <World<P>>::enforce_fifo(this) }
fn world_traits<P: Process>(it: World<P>) -> impl Send where <P as Process>::Config: Sync + Send, P: Send, <P as Process>::Disk: Send, <P as Process>::Line: Send, <P as Process>::Message: Send, <P as Process>::Timer: Send, <P as Process>::Command: Send { it }
fn world_traits_2<P: Process>(it: World<P>) -> impl Sync where <P as Process>::Config: Sync + Send, P: Sync, <P as Process>::Disk: Sync, <P as Process>::Line: Sync, <P as Process>::Message: Sync, <P as Process>::Timer: Sync, <P as Process>::Command: Sync { it }
