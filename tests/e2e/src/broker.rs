//! Runs a private mosquitto MQTT broker on loopback, for the tests of live rooms.

use std::fs::File;
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use anyhow::{Context as _, Result, ensure};

use crate::TIMEOUT;

/// Debian's path for mosquitto, which is outside an ordinary user's `PATH`.
const DEBIAN_PATH: &str = "/usr/sbin/mosquitto";
const CONFIGURATION_FILE: &str = "mosquitto.conf";

/// An MQTT broker that takes WebSocket connections, until it is dropped.
pub struct Broker {
    port: u16,
    /// The folder that holds the broker's configuration and log.
    folder: PathBuf,
    program: PathBuf,
    process: Option<Child>,
}

impl Broker {
    /// Starts a broker on a free port.
    pub fn start() -> Result<Self> {
        let [tcp_port, port] = free_ports()?;
        // Beside the test's executable, because the temporary folder may forbid running programs.
        let folder = env::current_exe()?.with_file_name(format!("mosquitto-{port}"));
        fs::create_dir_all(&folder)?;
        // Some versions refuse to start without a plain listener.
        let settings = format!(
            "allow_anonymous true\n\
             listener {tcp_port} 127.0.0.1\n\
             listener {port} 127.0.0.1\n\
             protocol websockets\n\
             socket_domain ipv4\n"
        );
        fs::write(folder.join(CONFIGURATION_FILE), settings)?;
        let mut broker = Self {
            port,
            program: program(&folder)?,
            folder,
            process: None,
        };
        broker.restart()?;
        Ok(broker)
    }

    /// The broker's address, as an instructor would type it.
    pub fn address(&self) -> String {
        format!("ws://127.0.0.1:{}", self.port)
    }

    /// Kills the broker, so that it forgets every client and message.
    pub fn stop(&mut self) {
        if let Some(mut process) = self.process.take() {
            let _ = process.kill();
            let _ = process.wait();
        }
    }

    /// Starts the broker afresh at the same address, and waits until it listens.
    pub fn restart(&mut self) -> Result<()> {
        self.stop();
        let log = self.folder.join("stderr.log");
        let process = Command::new(&self.program)
            .arg("-c")
            .arg(self.folder.join(CONFIGURATION_FILE))
            .stderr(File::create(&log)?)
            .spawn()
            .context("mosquitto did not start; is it installed?")?;
        let process = self.process.insert(process);
        let began = Instant::now();
        while TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).is_err() {
            ensure!(
                process.try_wait()?.is_none() && began.elapsed() < TIMEOUT,
                "mosquitto is not listening for WebSocket connections. It said:\n{}",
                fs::read_to_string(&log)?
            );
            thread::sleep(Duration::from_millis(20));
        }
        Ok(())
    }
}

impl Drop for Broker {
    fn drop(&mut self) {
        self.stop();
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// The executable to start. Ubuntu's AppArmor profile for the system's broker lets it read only
/// the configuration in `/etc/mosquitto`, so the test runs a copy of its own.
fn program(folder: &Path) -> Result<PathBuf> {
    if !Path::new(DEBIAN_PATH).exists() {
        return Ok("mosquitto".into());
    }
    // Copy with `cp`. If this process wrote the copy, another test's child could inherit the open
    // file, and starting the copy would fail with "Text file busy".
    let status = Command::new("cp").arg(DEBIAN_PATH).arg(folder).status()?;
    ensure!(status.success(), "{DEBIAN_PATH} could not be copied");
    Ok(folder.join("mosquitto"))
}

fn free_ports() -> Result<[u16; 2]> {
    let bind = || TcpListener::bind((Ipv4Addr::LOCALHOST, 0));
    let first = bind()?;
    let second = bind()?;
    Ok([first.local_addr()?.port(), second.local_addr()?.port()])
}
