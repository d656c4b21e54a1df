//! Why a confirmed write is gone.

use faultline_sim::{Fault, NodeId, Time};

use super::{CauseChain, Content, words};
use crate::design::settings::Replication;
use crate::status::{Anomaly, AnomalyKind, LossCause};

impl CauseChain<'_> {
    fn blame_disruption(&mut self, machine: NodeId, until: Time) {
        let design = self.replay.run().system.design();
        if let Some((at, disruption)) = self.faults.cause_of_disk_loss(machine, until, design) {
            let sentence = disruption.sentence(design);
            self.blame(machine, at, None, sentence);
        }
    }

    pub(super) async fn lost(&mut self, anomaly: &Anomaly) {
        let Anomaly {
            at,
            request,
            machine,
            kind: AnomalyKind::Lost { cause, .. },
            ..
        } = *anomaly
        else {
            return;
        };
        let name = self.name(machine);
        let write = words::request(request);
        // Follow the write up to its loss, unless the cause is a lost disk or a power cut. Those
        // may come long after the write, and nothing in between matters.
        let trail = self
            .replay
            .trail(request, |trail| {
                trail.now >= at || matches!(cause, LossCause::DiskLost | LossCause::NotFlushed)
            })
            .await;
        let verdict = match cause {
            LossCause::NotCopied { successor, .. } => {
                let plan = self.replay.run().config();
                let settings = plan.parts[plan.part_of(machine)].database;
                let remark = settings
                    .filter(|settings| settings.replication == Replication::Async)
                    .map(|settings| {
                        format!(
                            " and replies at once. It replicates new writes only every {}",
                            words::duration(settings.replicate_every)
                        )
                    });
                self.write(&trail, &remark.unwrap_or_default());
                let promoted = self.failover(machine, at).await.unwrap_or(at);
                self.missing_copy(&trail, successor, promoted);
                if trail
                    .packets
                    .sent_to(successor, Content::Copy)
                    .any(|packet| packet.sent <= promoted)
                {
                    format!(
                        "{} did not have {write} when it took over",
                        self.name(successor)
                    )
                } else {
                    format!("{name} had not sent {write} to {}", self.name(successor))
                }
            }
            LossCause::SplitBrain { successor } => {
                self.write(&trail, ", believing that it is the primary");
                let stored = trail
                    .visits
                    .iter()
                    .filter(|visit| visit.node == machine)
                    .filter_map(|visit| visit.stored);
                self.failover(
                    machine,
                    stored.filter(|stored| *stored <= at).max().unwrap_or(at),
                )
                .await;
                format!(
                    "{} does not have {write} and accepts nothing more from {name}",
                    self.name(successor)
                )
            }
            LossCause::Skipped => {
                self.write(&trail, "");
                format!("Nothing else has stored {write}")
            }
            LossCause::NotFlushed => {
                self.write(&trail, " in memory, and does not wait for the disk");
                self.blame_disruption(machine, at);
                format!("{name} had not flushed {write} to its disk")
            }
            LossCause::DiskLost => {
                self.write(&trail, "");
                self.blame_disruption(machine, at);
                self.fault(self.faults.latest(at, |fault| {
                    *fault
                        == Fault::Restart {
                            node: machine,
                            empty_disk: true,
                        }
                }));
                self.failover(machine, at).await;
                format!("Nothing restores {write} from another disk")
            }
        };
        self.blame(machine, at, None, format!("{verdict}, so it is lost."));
    }
}
