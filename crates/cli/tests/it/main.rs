//! The built `faultline`, called as a user calls it.

mod agreement_protocols;
mod brief;
mod byzantine;
mod chain;
mod chandy_lamport;
mod characters;
mod check;
mod command_line;
mod common;
mod compat;
#[cfg(unix)]
mod course_repository;
mod datacenter;
mod design;
mod distribution;
mod early_ends;
mod edits;
mod engine_faults;
mod exploration;
#[cfg(unix)]
mod external;
mod failover;
mod fsync;
#[cfg(unix)]
mod github;
mod glomers;
mod goals;
mod grade;
mod gradebook;
mod guides;
mod hash_advice;
mod hashes;
mod history;
mod host;
mod incident;
#[cfg(unix)]
mod install;
mod invalidation;
mod jobs;
#[cfg(unix)]
mod kept_program;
mod lab;
mod learner_code;
mod load;
mod maelstrom;
mod manual;
mod mapreduce;
mod migrate;
mod node;
mod outbox;
mod protocol;
mod protocol_settings;
mod quiz;
mod raft;
mod recovery;
mod republishing;
mod runs;
mod saved;
mod scratch;
mod session_guarantees;
mod shuffle_sharding;
mod site;
mod story;
mod sweep;
mod swim;
mod time_protocols;
mod total_order;
mod trials;
mod two_generals;
mod verify;
