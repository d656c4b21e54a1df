//! A node's standard input, which never blocks the test and knows how much has been read.

use std::collections::VecDeque;
use std::io::{self, PipeReader, PipeWriter, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;

use faultline_sim::{Span, Time};

use super::os;

/// Long lines are written in chunks of this size, so that reading part of a line counts as
/// progress.
const CHUNK_BYTES: usize = 4 << 10;

pub struct Input {
    queue: Option<Sender<String>>,
    /// The node's end of the pipe, kept only to measure what waits there.
    pipe: PipeReader,
    queued: u64,
    written: Arc<AtomicU64>,
    read: u64,
    /// The byte offset of each line that the node has not yet been seen to read.
    unread_starts: VecDeque<u64>,
    /// When the node last read something, or had nothing to read.
    last_progress: Time,
}

impl Input {
    /// Opens the input, and also returns the pipe's end that becomes the node's standard input.
    pub fn open(now: Time) -> io::Result<(Self, PipeReader)> {
        let (reader, writer) = io::pipe()?;
        let (queue, lines) = mpsc::channel();
        let input = Self {
            queue: Some(queue),
            pipe: reader.try_clone()?,
            queued: 0,
            written: Arc::default(),
            read: 0,
            unread_starts: VecDeque::new(),
            last_progress: now,
        };
        let written = Arc::clone(&input.written);
        thread::Builder::new().spawn(move || feed(writer, lines, &written))?;
        Ok((input, reader))
    }

    pub fn write(&mut self, line: String) {
        if let Some(queue) = &self.queue {
            self.unread_starts.push_back(self.queued);
            self.queued += line.len() as u64;
            let _ = queue.send(line);
        }
    }

    pub fn close(&mut self) {
        self.queue = None;
    }

    /// How many bytes have not fitted into the pipe yet.
    pub fn backlog(&self) -> u64 {
        self.queued - self.written.load(Ordering::Acquire)
    }

    pub const fn has_been_read(&self) -> bool {
        self.read > 0
    }

    /// How many bytes the node has read.
    fn measure_read(&mut self) -> u64 {
        let written = self.written.load(Ordering::Acquire);
        let read = written.saturating_sub(os::unread(&self.pipe));
        let started_lines = self.unread_starts.partition_point(|start| *start < read);
        self.unread_starts.drain(..started_lines);
        read
    }

    pub fn unread_lines(&mut self) -> usize {
        self.measure_read();
        self.unread_starts.len()
    }

    /// For how long input has been waiting without any of it being read.
    pub fn measure_stall(&mut self, now: Time) -> Span {
        let read = self.measure_read();
        if read > self.read || read == self.queued {
            self.read = read;
            self.last_progress = now;
        }
        now.since(self.last_progress)
    }

    /// Forgets a stall that was not the node's fault.
    pub const fn reset_stall(&mut self, now: Time) {
        self.last_progress = now;
    }
}

fn feed(mut pipe: PipeWriter, lines: Receiver<String>, written: &AtomicU64) -> io::Result<()> {
    for line in lines {
        for chunk in line.as_bytes().chunks(CHUNK_BYTES) {
            pipe.write_all(chunk)?;
            written.fetch_add(chunk.len() as u64, Ordering::Release);
        }
    }
    Ok(())
}
