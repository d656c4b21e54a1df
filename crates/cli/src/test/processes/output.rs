//! The output of all nodes, in one bounded queue. A node that floods it has to wait.

use std::io::{self, Read};
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, SyncSender};
use std::thread;

use faultline_sim::{NodeId, Time};

use super::clock::Clock;

const CHUNK_BYTES: usize = 8 << 10;
const CHUNKS_MAX: usize = 64;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stream {
    Stdout,
    Stderr,
}

/// One incarnation of a node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Source {
    pub node: NodeId,
    pub process: u32,
}

pub struct Chunk {
    pub at: Time,
    pub source: Source,
    pub stream: Stream,
    /// The bytes that were read; empty at the end of the stream.
    pub bytes: Vec<u8>,
}

pub struct Output {
    clock: Arc<Clock>,
    sender: SyncSender<Chunk>,
    receiver: Receiver<Chunk>,
    /// A chunk that is held back because it was written after the simulator's current time.
    held: Option<Chunk>,
}

impl Output {
    pub fn new(clock: Arc<Clock>) -> Self {
        let (sender, receiver) = mpsc::sync_channel(CHUNKS_MAX);
        Self {
            clock,
            sender,
            receiver,
            held: None,
        }
    }

    /// Reads a stream to its end on a thread of its own.
    pub fn follow(
        &self,
        source: Source,
        stream: Stream,
        mut pipe: impl Read + Send + 'static,
    ) -> io::Result<()> {
        let clock = Arc::clone(&self.clock);
        let sender = self.sender.clone();
        let read_all = move || {
            let mut buffer = [0; CHUNK_BYTES];
            loop {
                let length = match pipe.read(&mut buffer) {
                    Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                    result => result.unwrap_or(0),
                };
                let chunk = Chunk {
                    at: clock.now(),
                    source,
                    stream,
                    bytes: buffer[..length].to_vec(),
                };
                if sender.send(chunk).is_err() || length == 0 {
                    return;
                }
            }
        };
        thread::Builder::new().spawn(read_all).map(drop)
    }

    /// Waits for the next chunk of output that was written no later than `until`.
    pub fn next(&mut self, until: Time) -> Option<Chunk> {
        if self.held.is_none() {
            self.held = self.receiver.recv_timeout(self.clock.remaining(until)).ok();
        }
        self.clock.keep_near(until);
        self.held.take_if(|chunk| {
            // The clock may have been set back since the chunk was timestamped.
            chunk.at = chunk.at.min(self.clock.now());
            chunk.at <= until
        })
    }
}
