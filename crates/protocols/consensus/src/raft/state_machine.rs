//! The replicated state machine to which log entries are applied: a chat, and a key-value store.

use std::fmt::{self, Display};

use faultline_runtime::SharedVec;
use faultline_sim::NodeId;
use faultline_view::Label;
use litemap::LiteMap;
use sha2::{Digest, Sha256};

/// The SHA-256 digest of a password: the chat never sees the password itself.
pub type PasswordHash = [u8; 32];

/// Hashes a password.
pub fn hash(password: &str) -> PasswordHash {
    Sha256::digest(password.as_bytes()).into()
}

/// A command for the state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Posts a public message.
    Say {
        text: Label,
    },
    CreateAccount {
        name: Label,
        password: PasswordHash,
    },
    DeleteAccount {
        name: Label,
    },
    Login {
        name: Label,
        password: PasswordHash,
    },
    /// The names that match a pattern, in which `*` stands for any characters.
    ListAccounts {
        pattern: Label,
    },
    Send {
        from: Label,
        to: Label,
        text: Label,
    },
    /// Lists the messages to a user and marks them as read.
    ReadMessages {
        of: Label,
    },
    /// Deletes one of the messages to a user.
    DeleteMessage {
        of: Label,
        number: u32,
    },
    Put {
        key: Label,
        value: Label,
    },
    Get {
        key: Label,
    },
}

/// A short form that fits a log entry's box.
impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::CreateAccount { name, .. } => write!(f, "new {name}"),
            Self::DeleteAccount { name } => write!(f, "delete {name}"),
            Self::Login { name, .. } => write!(f, "{name} in"),
            Self::ListAccounts { pattern } => write!(f, "list {pattern}"),
            Self::Say { text } | Self::Send { text, .. } => f.write_str(text),
            Self::ReadMessages { of } => write!(f, "{of} reads"),
            Self::DeleteMessage { number, .. } => write!(f, "delete {number}"),
            Self::Put { key, value } => write!(f, "{key} = {value}"),
            Self::Get { key } => write!(f, "{key}?"),
        }
    }
}

/// The state machine's response as text; `Err` if it rejected the request.
pub type Response = Result<Label, Label>;

#[derive(Clone, Debug, PartialEq, Eq)]
struct Account {
    name: Label,
    password: PasswordHash,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Message {
    number: u32,
    from: Label,
    to: Label,
    text: Label,
    is_read: bool,
    /// How many public messages came before it.
    after_texts: usize,
}

/// A client's last request number, and the response to it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Session {
    client: NodeId,
    number: u32,
    response: Response,
}

/// The state machine. It is identical on all nodes that have applied the same number of entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StateMachine {
    /// The public messages.
    pub texts: SharedVec<Label>,
    accounts: Vec<Account>,
    messages: Vec<Message>,
    last_message: u32,
    /// The key-value store.
    pub values: LiteMap<Label, Label>,
    /// Each client's session, so that a duplicate request is applied only once (section 6.3 of the
    /// dissertation).
    sessions: Vec<Session>,
}

impl StateMachine {
    /// Applies a request, unless it has been applied before.
    pub fn apply(&mut self, client: NodeId, number: u32, request: &Request) {
        if self.response(client, number).is_some() {
            return;
        }
        let response = self.respond(request);
        self.sessions.retain(|session| session.client != client);
        self.sessions.push(Session {
            client,
            number,
            response,
        });
    }

    /// The response to a request, if it has been applied. Only the latest is kept, because a client
    /// sends one request at a time.
    pub fn response(&self, client: NodeId, number: u32) -> Option<&Response> {
        let of_client = self
            .sessions
            .iter()
            .find(|session| session.client == client);
        of_client
            .filter(|last| last.number >= number)
            .map(|last| &last.response)
    }

    fn respond(&mut self, request: &Request) -> Response {
        match request {
            Request::Say { text } => {
                self.texts.push(text.clone());
                Ok("added".into())
            }
            Request::CreateAccount { name, .. } if self.account(name).is_some() => {
                Err("Username already exists.".into())
            }
            Request::CreateAccount { name, password } => {
                self.accounts.push(Account {
                    name: name.clone(),
                    password: *password,
                });
                Ok(format!("New account '{name}' created.").into())
            }
            Request::DeleteAccount { name } => {
                self.accounts.retain(|account| account.name != *name);
                self.messages.retain(|message| message.to != *name);
                Ok(format!("Account '{name}' deleted.").into())
            }
            Request::Login { name, password } => match self.account(name) {
                None => Err("No such user.".into()),
                Some(account) if account.password != *password => Err("Incorrect password.".into()),
                Some(_) => {
                    let unread = self.messages_to(name).filter(|message| !message.is_read);
                    let unread = unread.count();
                    Ok(format!("Logged in as '{name}'. Unread messages: {unread}.").into())
                }
            },
            Request::ListAccounts { pattern } => {
                let names = self.accounts.iter().map(|account| &*account.name);
                let names: Vec<&str> = names.filter(|name| matches(pattern, name)).collect();
                Ok(if names.is_empty() {
                    "No accounts.".into()
                } else {
                    names.join(", ").into()
                })
            }
            Request::Send { to, .. } if self.account(to).is_none() => {
                Err("Recipient does not exist.".into())
            }
            Request::Send { from, to, text } => {
                self.last_message += 1;
                self.messages.push(Message {
                    number: self.last_message,
                    from: from.clone(),
                    to: to.clone(),
                    text: text.clone(),
                    is_read: false,
                    after_texts: self.texts.len(),
                });
                Ok(format!("Message sent to '{to}': {text}").into())
            }
            Request::ReadMessages { of } => {
                let line = |message: &Message| {
                    format!("{} {}: {}", message.number, message.from, message.text)
                };
                let lines: Vec<String> = self.messages_to(of).map(line).collect();
                let read = self.messages.iter_mut().filter(|message| message.to == *of);
                read.for_each(|message| message.is_read = true);
                Ok(if lines.is_empty() {
                    "No messages.".into()
                } else {
                    lines.join("; ").into()
                })
            }
            Request::DeleteMessage { of, number } => {
                let before = self.messages.len();
                let is_target = |message: &Message| message.to == *of && message.number == *number;
                self.messages.retain(|message| !is_target(message));
                if self.messages.len() < before {
                    Ok(format!("Message {number} deleted.").into())
                } else {
                    Err(format!("There is no message {number} to '{of}'.").into())
                }
            }
            Request::Put { key, value } => {
                self.values.insert(key.clone(), value.clone());
                Ok("stored".into())
            }
            Request::Get { key } => Ok(self.value(key)),
        }
    }

    /// A key's value; empty if it was never written.
    pub fn value(&self, key: &str) -> Label {
        self.values.get(key).cloned().unwrap_or_default()
    }

    /// Every message, with the sender and recipient of a private one.
    pub fn newest_first(&self) -> impl Iterator<Item = (Option<(&Label, &Label)>, &Label)> {
        let mut private = self.messages.iter().rev().peekable();
        let mut public = self.texts.iter();
        std::iter::from_fn(move || {
            match private.next_if(|message| message.after_texts >= public.len()) {
                Some(message) => Some((Some((&message.from, &message.to)), &message.text)),
                None => Some((None, public.next_back()?)),
            }
        })
    }

    fn account(&self, name: &str) -> Option<&Account> {
        self.accounts.iter().find(|account| &*account.name == name)
    }

    fn messages_to(&self, name: &str) -> impl Iterator<Item = &Message> {
        self.messages
            .iter()
            .filter(move |message| &*message.to == name)
    }

    /// The approximate size of a clone, which shares the public messages.
    pub fn size_bytes(&self) -> usize {
        size_of_val(&*self.accounts) + size_of_val(&*self.messages)
    }
}

/// Whether a name matches a pattern, in which `*` stands for any characters.
fn matches(pattern: &str, name: &str) -> bool {
    let Some((start, rest)) = pattern.split_once('*') else {
        return pattern == name;
    };
    let (between, end) = rest.rsplit_once('*').unwrap_or(("", rest));
    let mut remaining = name.strip_prefix(start);
    for piece in between.split('*').filter(|piece| !piece.is_empty()) {
        remaining = remaining.and_then(|remaining| Some(remaining.split_once(piece)?.1));
    }
    remaining.is_some_and(|remaining| remaining.ends_with(end))
}
