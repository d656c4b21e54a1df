//! A log on disk that keeps its start and its end when it outgrows a limit.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;

use faultline_systems::text::grouped;

pub struct LogFile {
    file: BufWriter<File>,
    /// How many more bytes go straight to the file.
    head_bytes_left: usize,
    tail: VecDeque<u8>,
    tail_max: usize,
    omitted: u64,
    /// The first write error, which is reported at the end so as not to disturb the test.
    write_result: io::Result<()>,
}

impl LogFile {
    pub fn create(path: &Path, limit: usize) -> io::Result<Self> {
        let tail_max = limit / 16;
        Ok(Self {
            file: BufWriter::new(File::create(path)?),
            head_bytes_left: limit - tail_max,
            tail: VecDeque::new(),
            tail_max,
            omitted: 0,
            write_result: Ok(()),
        })
    }

    pub fn write(&mut self, line: &str) {
        self.head_bytes_left = self.head_bytes_left.saturating_sub(line.len() + 1);
        if self.head_bytes_left > 0 {
            return self.try_write(|file| writeln!(file, "{line}"));
        }
        self.tail.extend(line.as_bytes());
        self.tail.push_back(b'\n');
        while self.tail.len() > self.tail_max
            && let Some(end) = self.tail.iter().position(|byte| *byte == b'\n')
        {
            self.tail.drain(..=end);
            self.omitted += 1;
        }
    }

    pub fn flush(&mut self) {
        self.try_write(Write::flush);
    }

    fn try_write(&mut self, write: impl FnOnce(&mut BufWriter<File>) -> io::Result<()>) {
        if self.write_result.is_ok() {
            self.write_result = write(&mut self.file);
        }
    }

    pub fn finish(&mut self) -> io::Result<()> {
        std::mem::replace(&mut self.write_result, Ok(()))?;
        if self.omitted > 0 {
            writeln!(
                self.file,
                "[Faultline left out {} lines here.]",
                grouped(self.omitted)
            )?;
        }
        io::copy(&mut self.tail, &mut self.file)?;
        self.file.flush()
    }
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::LogFile;

    #[test]
    fn a_long_log_keeps_its_start_and_its_end() {
        let path = env::temp_dir().join(format!("faultline-log-{}", process::id()));
        let mut log = LogFile::create(&path, 160).unwrap();
        (1000..3000).for_each(|line| log.write(&line.to_string()));
        log.finish().unwrap();
        let text = fs::read_to_string(&path).unwrap();
        fs::remove_file(path).unwrap();
        assert!(text.starts_with("1000\n1001\n"));
        assert!(text.ends_with("1028\n[Faultline left out 1,969 lines here.]\n2998\n2999\n"));
    }
}
