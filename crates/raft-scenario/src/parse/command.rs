//! Parses commands: what follows a time.

use super::parser::{Keywords, NO_COMMAND, Parser, limited, names};
use crate::command::ANY_MESSAGE;
use crate::kind::Kind;
use crate::nearest::synonym;
use crate::setting::READS;
use crate::text::choice::OPERATION;
use crate::text::values::{self, Participants, is_client};
use crate::{Command, Fault, Keys, Link, Load, LoadKind, Pace, ParseError, Setting, limits};
use raft_core::{Change, Duration, NodeId};
use raft_trace::{Endpoint, Handling, Operation, PacketKind, Plan};

/// Why some commands cannot name the leader.
const RUNS: &str = "whoever leads is already running";

/// The commands other than faults.
const COMMANDS: &Keywords<Command> = &[
    ("stall", |p| {
        Ok(Command::Stall(p.server()?, p.time(&limits::DISK)?))
    }),
    ("clock-jump", |p| {
        Ok(Command::ClockJump(p.server()?, values::jump(p.token())?))
    }),
    ("timeout", |p| Ok(Command::Timeout(p.server()?))),
    ("transfer", |p| p.transfer()),
    ("add", |p| {
        p.server().and_then(|id| p.change(Change::AddVoter(id)))
    }),
    ("learner", |p| {
        p.server().and_then(|id| p.change(Change::AddLearner(id)))
    }),
    ("remove", |p| {
        p.server().and_then(|id| p.change(Change::Remove(id)))
    }),
    ("voters", |p| {
        p.server_list().and_then(|ids| p.change(Change::Voters(ids)))
    }),
    ("recover", |p| Ok(Command::Recover(p.server_list()?))),
    ("snapshot", |p| Ok(Command::Snapshot(p.server()?))),
    ("partition", |p| Ok(Command::Partition(p.groups()?))),
    ("heal", |_| Ok(Command::Heal)),
    ("cut", |p| Ok(Command::Cut(p.link()?))),
    ("mend", |p| Ok(Command::Mend(p.link()?))),
    ("drop", |p| p.handle(Handling::Drop)),
    ("hold", |p| p.handle(Handling::Hold)),
    ("deliver", |p| p.handle(Handling::Deliver)),
    ("duplicate", |p| p.handle(Handling::Duplicate)),
    ("clients", |p| p.add_clients()),
    ("load", |p| p.load()),
    ("set", |p| Ok(Command::Set(p.setting()?))),
    ("off", |p| Ok(Command::Set(Setting::Rule(p.rule()?, false)))),
    ("on", |p| Ok(Command::Set(Setting::Rule(p.rule()?, true)))),
    ("say", |p| p.say()),
    ("end", |_| Ok(Command::End)),
];

/// The words that can follow a time.
pub(crate) fn command_words() -> Vec<&'static str> {
    let faults = Fault::ALL.iter().map(|fault| fault.word());
    faults.chain(names(COMMANDS)).collect()
}

pub(crate) const OPERATIONS: &Keywords<Operation> = &[
    ("put", |p| {
        let (key, value) = values::pair(p.token())?;
        Ok(match p.acknowledged_by_leader()? {
            true => Operation::LeaderWrite {
                key,
                value: Some(value),
            },
            false => Operation::Put { key, value },
        })
    }),
    ("del", |p| {
        let key = p.key()?;
        Ok(match p.acknowledged_by_leader()? {
            true => Operation::LeaderWrite { key, value: None },
            false => Operation::Del { key },
        })
    }),
    ("get", |p| p.get()),
];

pub(crate) const LOADS: &Keywords<Option<LoadKind>> = &[
    ("put", |_| Ok(Some(LoadKind::Put))),
    ("get", |_| Ok(Some(LoadKind::Get))),
    ("del", |_| Ok(Some(LoadKind::Del))),
    ("mixed", |p| Ok(Some(LoadKind::Mixed(values::share(p.token())?)))),
    ("stop", |_| Ok(None)),
];

const PACES: &Keywords<Pace> = &[
    ("every", |p| {
        Ok(Pace::Every {
            time: p.time(&limits::CLIENT)?,
            queue: p.queue()?,
        })
    }),
    ("after", |p| Ok(Pace::After(p.time(&limits::PAUSE)?))),
];

impl Parser<'_> {
    pub(crate) fn command(&mut self) -> Result<Command, ParseError> {
        let token = self.cursor.peek();
        self.no_leader = None;
        let command = if is_client(token) {
            self.operation()?
        } else {
            let word = self.cursor.peek_word();
            let chosen = self.name("a client such as C1, or a command:", &command_words());
            let chosen = chosen.map_err(|error| match synonym(&error.found, &["put", "get", "del"]) {
                Some(_) if error.found == word.text => word.unexpected(OPERATION),
                _ => error,
            })?;
            match Fault::ALL.get(chosen) {
                Some(fault) => self.fault(*fault)?,
                None => (COMMANDS[chosen - Fault::ALL.len()].1)(self)?,
            }
        };
        self.no_leader = Some(NO_COMMAND);
        self.check_protocol(token, command, Command::protocol)
    }

    fn fault(&mut self, fault: Fault) -> Result<Command, ParseError> {
        self.no_leader = fault.ends_another().then_some(RUNS);
        Ok(Command::Fault(fault, self.server_list()?))
    }

    pub(crate) fn operation(&mut self) -> Result<Command, ParseError> {
        let token = self.token();
        let client = self.participants().client(token)?;
        let operation = self.choose("an operation:", OPERATIONS)?;
        let (via, within) = (self.via()?, self.within()?);
        Ok(Command::Client {
            client,
            operation,
            via,
            within,
        })
    }

    /// Parses what follows `drop`: `m17`, `AppendEntries S1->S2` or `message S1->S2`.
    pub(crate) fn handle(&mut self, handling: Handling) -> Result<Command, ParseError> {
        if let Some(message) = values::message(self.cursor.peek()) {
            self.token();
            return Ok(Command::Handle(handling, message));
        }
        let protocol = self.scenario.protocol;
        let is_possible = |kind: &PacketKind| kind.protocol().is_none_or(|only| only == protocol);
        let kinds: Vec<PacketKind> = PacketKind::ALL.iter().copied().filter(is_possible).collect();
        let mut names: Vec<&str> = kinds.iter().map(|kind| kind.name()).collect();
        names.push(ANY_MESSAGE);
        let chosen = self.name("a message such as m17, or its kind:", &names)?;
        let Link { from, to } = self.link()?;
        Ok(Command::Plan(Plan {
            handling,
            kind: kinds.get(chosen).copied(),
            from,
            to,
        }))
    }

    /// Parses `get x` or `get x lease`.
    pub(crate) fn get(&mut self) -> Result<Operation, ParseError> {
        let key = self.key()?;
        let mut modes = READS.words();
        modes.retain(|name| *name != "log");
        if self.cursor.clone().name(&modes).is_some()
            && let Some(mode) = READS.read(&mut self.cursor)?
        {
            return Ok(Operation::Read { key, mode });
        }
        self.cursor.possible(&modes);
        Ok(Operation::Get { key })
    }

    /// Parses `clients 2`. The lines below can name the new clients from this time on.
    fn add_clients(&mut self) -> Result<Command, ParseError> {
        let count = values::small_number(self.token(), 1..=limits::CLIENTS)?;
        self.added_clients.push((self.time, count));
        Ok(Command::Clients(count))
    }

    pub(crate) fn load(&mut self) -> Result<Command, ParseError> {
        let token = self.token();
        let client = self.participants().client(token)?;
        let Some(kind) = self.choose("an operation:", LOADS)? else {
            return Ok(Command::LoadStop(client));
        };
        let load = Load {
            kind,
            pace: self.choose("a pace:", PACES)?,
            keys: self.keys()?,
            acknowledged_by_leader: kind != LoadKind::Get && self.acknowledged_by_leader()?,
            via: self.via()?,
            within: self.within()?,
        };
        Ok(Command::Load { client, load })
    }

    /// Parses the optional `acknowledged-by leader` after a write.
    fn acknowledged_by_leader(&mut self) -> Result<bool, ParseError> {
        if !self.cursor.keyword("acknowledged-by") {
            return Ok(false);
        }
        match self.token() {
            token if token.text == "leader" => Ok(true),
            token => Err(token.unknown("leader: without this, a majority acknowledges", &["leader"])),
        }
    }

    /// Parses the optional `queue 100`.
    fn queue(&mut self) -> Result<u32, ParseError> {
        match self.cursor.keyword("queue") {
            true => values::small_number(self.token(), 1..=limits::QUEUE),
            false => Ok(1),
        }
    }

    /// Parses the optional `on x` or `of 10 keys`.
    fn keys(&mut self) -> Result<Keys, ParseError> {
        if self.cursor.keyword("on") {
            return self.key().map(Keys::One);
        }
        if !self.cursor.keyword("of") {
            return Ok(Keys::InTurn);
        }
        let count = values::small_number(self.token(), 1..=limits::KEYS)?;
        match self.cursor.keyword("keys") {
            true => Ok(Keys::Of(count)),
            false => Err(self.token().unexpected("the word keys, as in \"of 10 keys\"")),
        }
    }

    pub(crate) fn say(&mut self) -> Result<Command, ParseError> {
        let (text, token) = self.cursor.quoted()?;
        if text.is_empty() {
            return Ok(Command::Say(text.into(), None)); // ends the comment
        }
        let text = limited(token, &text, limits::SAY)?.into();
        let condition = match self.cursor.keyword("while") {
            true => Some(self.condition()?),
            false => None,
        };
        Ok(Command::Say(text, condition))
    }

    pub(crate) fn groups(&mut self) -> Result<Vec<Vec<Endpoint>>, ParseError> {
        let participants = self.participants();
        let mut named = Vec::new();
        let mut groups = Vec::new();
        loop {
            groups.push(self.list(&mut named, |token| participants.endpoints(token))?);
            match self.cursor.peek().text {
                "|" => {
                    while self.cursor.peek().text == "|" {
                        self.token();
                    }
                }
                _ if groups.len() == 1 => {
                    return Err(self.token().unexpected("| and the other group, as in S1 S2 | S3"));
                }
                _ => return Ok(groups),
            }
        }
    }

    /// Parses `transfer S1->S2`.
    pub(crate) fn transfer(&mut self) -> Result<Command, ParseError> {
        let token = self.token();
        let participants = Participants {
            clients: 0,
            ..self.participants()
        };
        match participants.link(token)? {
            Link {
                from: Endpoint::Server(from),
                to: Endpoint::Server(to),
            } => Ok(Command::Transfer(from, to)),
            _ => Err(token.unexpected("two servers, such as S1->S2")),
        }
    }

    /// Parses the optional `via S1` after a membership change.
    pub(crate) fn change(&mut self, change: Change) -> Result<Command, ParseError> {
        let via = self.via()?;
        Ok(Command::Change { change, via })
    }

    pub(crate) fn via(&mut self) -> Result<Option<NodeId>, ParseError> {
        match self.cursor.keyword("via") {
            true => self.server().map(Some),
            false => Ok(None),
        }
    }

    /// Parses the optional `within 500ms` after an operation.
    fn within(&mut self) -> Result<Option<Duration>, ParseError> {
        match self.cursor.keyword("within") {
            true => self.time(&limits::CLIENT).map(Some),
            false => Ok(None),
        }
    }
}
