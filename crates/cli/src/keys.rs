//! `--keys`: a file of the user's own keys, for the system `sharding`.

use std::fmt::Display;
use std::path::PathBuf;

use faultline_hashes::key_file::{self, BYTES_MAX, KeyFile, KeyFileError, Table};
use faultline_run::{Panes, Run};
use faultline_sim::Span;
use faultline_systems::sharding::{INFO, RENDEZVOUS_MAX, own_keys};
use faultline_systems::text::grouped;

use crate::failure::{Failure, say};
use crate::input;

/// The parameter that counts the keys.
pub const COUNT: &str = "keys";
/// The time that a run needs besides moving the keys: half to wait for the scheduled change to the
/// cluster, which starts the move, and half for the last messages.
const MARGIN: Span = Span::from_secs(2);

#[derive(clap::Args)]
pub struct KeysFile {
    /// For sharding: a file of your own keys, one to a line and up to 100,000, or - for standard
    /// input.
    #[arg(long, value_name = "FILE")]
    keys: Option<PathBuf>,
    /// The column of --keys that holds the keys: its heading, or its number from 1.
    #[arg(long, value_name = "COLUMN", requires = "keys")]
    key_column: Option<String>,
}

impl KeysFile {
    pub fn is_given(&self) -> bool {
        self.keys.is_some()
    }

    /// Refuses a flag that would save the run without its keys.
    pub fn refuse_saving(&self, flag: &str) -> Result<(), Failure> {
        self.refuse(
            flag,
            "a link or run file cannot hold your keys, and would replay with others; share the \
             file of keys and this command instead",
        )
    }

    /// Refuses a flag that would set the number of keys.
    pub fn refuse_counting(&self, flag: &str) -> Result<(), Failure> {
        self.refuse(flag, "the file decides how many keys there are")
    }

    fn refuse(&self, flag: &str, why: &str) -> Result<(), Failure> {
        if self.is_given() {
            return Err(Failure::Refused(format!(
                "{flag} cannot be used with --keys: {why}"
            )));
        }
        Ok(())
    }

    /// Parses a file of keys. Without `--key-column`, each whole line of a table is one key, like a
    /// composite key.
    fn read(
        &self,
        bytes: &[u8],
        refused: &dyn Fn(&dyn Display) -> Failure,
    ) -> Result<KeyFile, Failure> {
        let table = Table::new(&key_file::text_of(bytes).map_err(|why| refused(&why))?);
        if let Some(name) = &self.key_column {
            return table.keys_named(name).map_err(|why| refused(&why));
        }
        let column_hint = table.has_several_columns().then(|| {
            let columns = table.columns_in_words();
            format!("has the columns {columns}; use --key-column to say which holds the keys")
        });
        match (table.whole_lines(), column_hint) {
            (Ok(mut file), column_hint) => {
                file.notes
                    .extend(column_hint.map(|column_hint| format!("The file {column_hint}.")));
                Ok(file)
            }
            (Err(KeyFileError::Columns(_) | KeyFileError::TooLong(_)), Some(column_hint)) => {
                Err(refused(&format!("the file {column_hint}")))
            }
            (Err(why), _) => Err(refused(&why)),
        }
    }

    /// Gives the run these keys and, if it `may_extend`, enough time to move them all.
    pub fn apply(&self, run: &mut Run, may_extend: bool) -> Result<(), Failure> {
        let Some(path) = &self.keys else {
            return Ok(());
        };
        let refused =
            |why: &dyn Display| Failure::Refused(format!("--keys {}: {why}", path.display()));
        if run.system != INFO.name {
            let why = format!(
                "only the system sharding takes keys, and this is {}",
                run.system
            );
            return Err(refused(&why));
        }
        let bytes = input::bytes(path, "a file of keys", BYTES_MAX).map_err(|why| refused(&why))?;
        let KeyFile { keys, notes } = self.read(&bytes, &refused)?;
        for note in notes {
            say(&format!("note: {note}"));
        }
        run.set(Panes::All, &[(COUNT.to_owned(), keys.len().to_string())]);
        let mut params = run
            .params
            .iter()
            .chain(run.panes.iter().flat_map(|pane| &pane.set));
        if keys.len() > RENDEZVOUS_MAX as usize && params.any(|(_, value)| value == "rendezvous") {
            let limit = grouped(RENDEZVOUS_MAX.into());
            say(&format!(
                "note: Rendezvous hashing uses only the first {limit} keys."
            ));
        }
        // Invalid parameters are refused when the run opens.
        if may_extend && let Ok(values) = INFO.values(&run.params) {
            let transfer_nanos = values.span("transfer_gap").as_nanos() * keys.len() as u64;
            run.at = run.at.max(transfer_nanos + MARGIN.as_nanos());
        }
        own_keys::install(keys);
        Ok(())
    }
}
