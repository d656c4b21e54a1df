//! The studio's own commands, which inject or repair a fault in a whole zone, part or connection.

use faultline_runtime::commands::Words;
use faultline_runtime::text::{capitalised, excerpt, grouped, listed};
use faultline_runtime::{CommandError, CommandSpec};
use faultline_sim::{Fault, LinkChange, NodeId};

use crate::design::{Design, Part, zone_letter};

/// The most links that may be cut. Every message is compared with every cut link, so more would
/// stall the run.
const CUTS_MAX: u32 = 1_000;

pub(crate) const COMMANDS: &[CommandSpec] = &[
    CommandSpec {
        usage: "slow-part <part> <factor>",
        label: "Slow down a part",
        help: "Slows all of a part's machines by this factor; 1 is normal speed.",
    },
    CommandSpec {
        usage: "lose-replies <caller> <part>",
        label: "Lose responses",
        help: "Drops the responses on a connection until the network heals. Its requests still \
               arrive.",
    },
    CommandSpec {
        usage: "lose-zone <zone>",
        label: "Lose a zone",
        help: "Destroys the machines in a zone, and their disks, as in lose-zone a.",
    },
    CommandSpec {
        usage: "isolate-zone <zone>",
        label: "Cut off a zone",
        help: "Cuts a zone off from the clients and the other zones. Its machines keep running.",
    },
    CommandSpec {
        usage: "restore-zone <zone>",
        label: "Restore a zone",
        help: "Reconnects a zone, and starts any of its machines that are down.",
    },
    CommandSpec {
        usage: "power-cut [target]",
        label: "Cut the power",
        help: "Cuts the power to a machine, a part, a zone (power-cut zone a) or, by default, \
               everything. Writes that have not been flushed are lost.",
    },
    CommandSpec {
        usage: "power-on [target]",
        label: "Restore the power",
        help: "Starts the same machines again from their disks.",
    },
];

/// A fault that affects many machines at once, or its repair. Zones count from 0.
#[derive(Clone, Copy, PartialEq)]
pub enum Disruption {
    /// A part's machines slow down by this factor.
    Slow(usize, f64),
    /// A connection drops its responses.
    LoseReplies(usize),
    /// A zone's machines and disks are destroyed.
    LoseZone(u32),
    /// A zone is cut off from everything else.
    IsolateZone(u32),
    /// A zone is reconnected, and its machines start.
    RestoreZone(u32),
    /// Machines stop, and lose what they have not flushed.
    PowerCut(Target),
    /// They start again.
    PowerOn(Target),
}

/// Some of a design's machines.
#[derive(Clone, Copy, PartialEq)]
pub enum Target {
    /// All but the clients and outside services.
    All,
    /// Those in a zone. A design without zones is all in the first.
    Zone(u32),
    /// Those of a part.
    Part(usize),
    /// Only one.
    Machine(NodeId),
}

impl Disruption {
    /// Parses a command, or returns `None` if its first word is not one of the studio's.
    pub fn read(words: &Words, design: &Design) -> Option<Result<Self, CommandError>> {
        let mut usages = COMMANDS.iter().map(|spec| spec.usage);
        let usage = usages.find(|usage| usage.split(' ').next() == Some(words.verb()))?;
        let zone = || read_zone(words.arguments::<1>(usage)?[0], design);
        Some(match words.verb() {
            "slow-part" => words
                .arguments(usage)
                .and_then(|arguments| read_slow(arguments, design)),
            "lose-replies" => words
                .arguments(usage)
                .and_then(|arguments| read_replies(arguments, design)),
            "lose-zone" => zone().map(Self::LoseZone),
            "isolate-zone" => zone().map(Self::IsolateZone),
            "restore-zone" => zone().map(Self::RestoreZone),
            "power-cut" => Target::read(words.rest(), design).map(Self::PowerCut),
            _ => Target::read(words.rest(), design).map(Self::PowerOn),
        })
    }

    /// The disruption that a command causes, if it is one of the studio's and fits the design.
    pub fn of(command: &str, design: &Design) -> Option<Self> {
        Self::read(&Words::new(command).ok()?, design)?.ok()
    }

    /// The command that causes this disruption, in normal form.
    pub fn command(self, design: &Design) -> String {
        let id = |part: usize| design.parts[part].id();
        let power = |verb: &str, target| match target {
            Target::All => verb.to_owned(),
            Target::Part(part) => format!("{verb} {}", id(part)),
            _ => format!("{verb} {}", target.called(design)),
        };
        match self {
            Self::Slow(part, factor) => format!("slow-part {} {factor}", id(part)),
            Self::LoseReplies(index) => {
                let ends = &design.connections[index];
                format!("lose-replies {} {}", id(ends.from), id(ends.to))
            }
            Self::LoseZone(zone) => format!("lose-zone {}", zone_letter(zone)),
            Self::IsolateZone(zone) => format!("isolate-zone {}", zone_letter(zone)),
            Self::RestoreZone(zone) => format!("restore-zone {}", zone_letter(zone)),
            Self::PowerCut(target) => power("power-cut", target),
            Self::PowerOn(target) => power("power-on", target),
        }
    }

    /// Describes the disruption in one sentence, in the present tense.
    pub fn sentence(self, design: &Design) -> String {
        let name = self.target(design).called(design);
        capitalised(&match self {
            Self::Slow(_, factor) => describe_speed(&name, factor),
            Self::LoseReplies(index) => format!(
                "Responses from {name} stop reaching {}.",
                design.parts[design.connections[index].from].label()
            ),
            Self::LoseZone(_) => format!("{name} is lost, with all its machines and disks."),
            Self::IsolateZone(_) => format!("{name} is cut off."),
            Self::RestoreZone(_) => format!("{name} is restored."),
            Self::PowerCut(_) => format!("{name} loses power."),
            Self::PowerOn(_) => format!("{name} has power again."),
        })
    }

    /// The machines that the disruption affects.
    pub fn target(self, design: &Design) -> Target {
        match self {
            Self::Slow(part, _) => Target::Part(part),
            Self::LoseReplies(index) => Target::Part(design.connections[index].to),
            Self::LoseZone(zone) | Self::IsolateZone(zone) | Self::RestoreZone(zone) => {
                Target::Zone(zone)
            }
            Self::PowerCut(target) | Self::PowerOn(target) => target,
        }
    }

    /// The simulator's faults that make up this disruption, apart from its effect on disks.
    pub(crate) fn faults(self, design: &Design) -> Vec<Fault> {
        let nodes = self.target(design).machines(design);
        let each = |fault: &dyn Fn(NodeId) -> Fault| -> Vec<Fault> {
            nodes.iter().copied().map(fault).collect()
        };
        let restart = |node| Fault::Restart {
            node,
            empty_disk: false,
        };
        match self {
            Self::Slow(_, factor) => each(&|node| Fault::Slow { node, factor }),
            Self::LoseReplies(index) => {
                let change = LinkChange {
                    cut: Some(true),
                    ..LinkChange::default()
                };
                let callers = Target::Part(design.connections[index].from).machines(design);
                let cuts = |to| each(&|from| Fault::Link { from, to, change });
                callers.into_iter().flat_map(cuts).collect()
            }
            Self::LoseZone(_) | Self::PowerCut(_) => each(&|node| Fault::Crash { node }),
            Self::IsolateZone(_) => vec![Fault::Partition {
                groups: vec![nodes],
            }],
            Self::RestoreZone(_) => [vec![Fault::Heal], each(&restart)].concat(),
            Self::PowerOn(_) => each(&restart),
        }
    }
}

impl Target {
    /// The target's machines, in order.
    pub fn machines(self, design: &Design) -> Vec<NodeId> {
        let mut machines = Vec::new();
        let mut nodes = (0..).map(NodeId);
        for (index, part) in design.parts.iter().enumerate() {
            for (machine, node) in (0..part.machines()).zip(&mut nodes) {
                let is_included = match self {
                    Self::All => part.kind.is_hosted(),
                    Self::Zone(zone) => {
                        part.kind.is_hosted() && design.zone_of(index, machine).unwrap_or(0) == zone
                    }
                    Self::Part(selected) => index == selected,
                    Self::Machine(selected) => node == selected,
                };
                machines.extend(is_included.then_some(node));
            }
        }
        machines
    }

    /// The target's name within a sentence.
    pub fn called(self, design: &Design) -> String {
        match self {
            Self::All => "the whole site".to_owned(),
            Self::Zone(zone) => format!("zone {}", zone_letter(zone)),
            Self::Part(part) => design.parts[part].label(),
            Self::Machine(node) => design.machine_names().swap_remove(node.index()),
        }
    }

    fn read(text: &str, design: &Design) -> Result<Self, CommandError> {
        let lower = text.to_ascii_lowercase();
        if let Some(zone) = lower.strip_prefix("zone ") {
            return read_zone(zone.trim(), design).map(Self::Zone);
        }
        let mut names = design.machine_names().into_iter();
        let machine = names.position(|name| name.eq_ignore_ascii_case(text));
        match (design.find(text), machine) {
            (Some(part), _) if design.parts[part].kind.is_hosted() => Ok(Self::Part(part)),
            (Some(part), _) => Err(CommandError(format!(
                "you do not supply the power for {0}; use crash {0} or restart {0}",
                design.parts[part].id()
            ))),
            (None, Some(index)) => Ok(Self::Machine(NodeId(index as u32))),
            (None, None) if text.is_empty() || lower == "all" => Ok(Self::All),
            (None, None) => Err(CommandError(format!(
                "there is no part or machine '{}'; name one, or a zone such as 'zone a', or \
                 nothing for the whole site",
                excerpt(text)
            ))),
        }
    }
}

/// Says that a part or a machine is now `factor` times slower than normal.
pub(crate) fn describe_speed(name: &str, factor: f64) -> String {
    match factor {
        1.0 => format!("{name} is back to normal speed."),
        ..1.0 => format!("{name} speeds up."),
        _ => format!("{name} becomes {factor} times slower."),
    }
}

fn read_zone(text: &str, design: &Design) -> Result<u32, CommandError> {
    let letters = || (0..design.zones()).map(|zone| zone_letter(zone).to_string());
    let found = letters().position(|letter| letter.eq_ignore_ascii_case(text));
    found.map(|zone| zone as u32).ok_or_else(|| {
        let allowed = match design.zones() {
            1 => "this design is all in zone a until you set its zones".to_owned(),
            _ => format!("use {}", listed(letters(), "or")),
        };
        CommandError(format!("there is no zone '{}'; {allowed}", excerpt(text)))
    })
}

fn read_part(text: &str, design: &Design) -> Result<usize, CommandError> {
    design.find(text).ok_or_else(|| {
        CommandError(format!(
            "there is no part '{}'; use {}",
            excerpt(text),
            listed(design.parts.iter().map(Part::id), "or")
        ))
    })
}

fn read_slow([part, factor]: [&str; 2], design: &Design) -> Result<Disruption, CommandError> {
    let part = read_part(part, design)?;
    match faultline_runtime::number::read(factor) {
        Some(factor @ 0.001..=1000.0) => Ok(Disruption::Slow(part, factor)),
        _ => Err(CommandError(format!(
            "factor '{}' is not allowed; use a number from 0.001 to 1000",
            excerpt(factor)
        ))),
    }
}

fn read_replies([from, to]: [&str; 2], design: &Design) -> Result<Disruption, CommandError> {
    let (from, to) = (read_part(from, design)?, read_part(to, design)?);
    let [caller, callee] = [from, to].map(|part| &design.parts[part]);
    let links = caller.machines() * callee.machines();
    match design.connection(from, to) {
        None => Err(CommandError(format!(
            "{} does not call {}; name a caller, and then a part that it calls",
            caller.id(),
            callee.id()
        ))),
        Some(_) if links > CUTS_MAX => Err(CommandError(format!(
            "that connection joins {} pairs of machines, and the limit is {}; set its message \
             loss instead",
            grouped(links.into()),
            grouped(CUTS_MAX.into())
        ))),
        Some(index) => Ok(Disruption::LoseReplies(index)),
    }
}
