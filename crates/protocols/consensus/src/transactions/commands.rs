//! The commands that run a transaction.

use super::bank::{Account, Accounts, Request};
use super::process::{Node, NodeCommand, Settings};
use super::{Transactions, coordinators};
use faultline_runtime::commands::Words;
use faultline_runtime::text::excerpt;
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, ReadCommand, Scene};
use faultline_sim::Span;

pub static SPECS: &[CommandSpec] = &[
    CommandSpec {
        usage: "get <one> <other>",
        label: "Read accounts",
        help: "Reads the named accounts, or all accounts, in one transaction.",
    },
    CommandSpec {
        usage: "put <one>=<number> <other>=<number>",
        label: "Set accounts",
        help: "Sets the balances of the named accounts in one transaction.",
    },
    CommandSpec {
        usage: "swap <one> <other>",
        label: "Swap two accounts",
        help: "Swaps the balances of two accounts in one transaction.",
    },
    CommandSpec {
        usage: "transfer <one> <other> <number>",
        label: "Transfer money",
        help: "Transfers coins from the first account to the second. It aborts if the balance \
               is too low.",
    },
    live::RATE,
    live::EVERY,
];

/// The largest amount that a command accepts.
const COINS_MAX: i64 = 1_000_000;
/// The most transactions per second at each coordinator.
const RATE_MAX: f64 = 20.0;

pub fn read(words: &Words, settings: &Settings) -> ReadCommand<Transactions> {
    let names = AccountNames(settings.accounts().collect());
    let request = match words.verb() {
        "get" => names.get(words),
        "put" => names.put(words),
        "swap" => names.swap(words),
        "transfer" => names.transfer(words),
        _ => return live::read_pace(words, "every", RATE_MAX, set_interval),
    };
    Some(request.map(|request| {
        OwnCommand::new(request.to_string(), move |run: &mut Scene<Transactions>| {
            // Use the first idle coordinator, or else the first that is up.
            let running = || coordinators(run).filter(|id| run.is_up(*id));
            let is_free =
                |id: &_| matches!(run.node(*id), Node::Coordinator(coordinator) if coordinator.attempt.is_none());
            let free = running().find(is_free).or_else(|| running().next());
            let free = free.ok_or_else(|| CommandError("no coordinator is up".into()))?;
            run.ask(
                free,
                NodeCommand::Run {
                    request: request.clone(),
                },
            )
        })
    }))
}

fn set_interval(run: &mut Scene<Transactions>, interval: Span) -> Result<(), CommandError> {
    run.reconfigure(live::RATE_MARK).every = interval;
    if interval != live::NEVER {
        run.system.longest_interval = run.system.longest_interval.max(interval);
    }
    let sentence = live::clients_send(run.config().coordinators, interval, true);
    run.system.journal.tell(run.world.now(), sentence);
    for coordinator in coordinators(run) {
        run.world.command(coordinator, NodeCommand::Rate);
    }
    Ok(())
}

/// The accounts that a command can name.
struct AccountNames(Vec<Account>);

impl AccountNames {
    fn get(&self, words: &Words) -> Result<Request, CommandError> {
        let named = self.read(words.rest().split_whitespace())?;
        let accounts = if named.is_empty() {
            self.0.clone()
        } else {
            named
        };
        Ok(Request::Get(Accounts(accounts)))
    }

    fn put(&self, words: &Words) -> Result<Request, CommandError> {
        let usage = "put <one>=<number> <other>=<number>";
        let pairs = words.rest().split_whitespace();
        let pairs: Option<Vec<_>> = pairs.map(|pair| pair.split_once('=')).collect();
        let pairs = pairs.filter(|pairs| !pairs.is_empty());
        let pairs = pairs.ok_or_else(|| {
            let given = excerpt(words.rest());
            CommandError(format!("'put {given}' is not complete; use {usage}"))
        })?;
        let accounts = self.read(pairs.iter().map(|(name, _)| *name))?;
        let coins = pairs.iter().map(|(_, number)| coins(number));
        let coins: Vec<i64> = coins.collect::<Result<_, _>>()?;
        Ok(Request::Put(accounts.into_iter().zip(coins).collect()))
    }

    fn swap(&self, words: &Words) -> Result<Request, CommandError> {
        let [first, second] = words.arguments("swap <one> <other>")?;
        let accounts = self.read([first, second].into_iter())?;
        Ok(Request::Swap([accounts[0], accounts[1]]))
    }

    fn transfer(&self, words: &Words) -> Result<Request, CommandError> {
        let [from, to, number] = words.arguments("transfer <one> <other> <number>")?;
        let accounts = self.read([from, to].into_iter())?;
        Ok(Request::Transfer(
            [accounts[0], accounts[1]],
            coins(number)?,
        ))
    }

    /// Looks up accounts by name, and refuses duplicates.
    fn read<'a>(&self, names: impl Iterator<Item = &'a str>) -> Result<Vec<Account>, CommandError> {
        let mut named = Vec::new();
        for name in names {
            let has_name = |account: &&Account| account.name().eq_ignore_ascii_case(name);
            let account = *self.0.iter().find(has_name).ok_or_else(|| {
                let allowed = Accounts(self.0.clone()).to_string().replace(' ', ", ");
                let name = excerpt(name);
                CommandError(format!(
                    "there is no account '{name}'; the accounts are {allowed}"
                ))
            })?;
            if named.contains(&account) {
                return Err(CommandError(format!("{account} is named twice")));
            }
            named.push(account);
        }
        Ok(named)
    }
}

fn coins(number: &str) -> Result<i64, CommandError> {
    let coins = number
        .parse()
        .ok()
        .filter(|coins| (0..=COINS_MAX).contains(coins));
    coins.ok_or_else(|| {
        let number = excerpt(number);
        CommandError(format!(
            "'{number}' is not a number of coins from 0 to {COINS_MAX}"
        ))
    })
}
