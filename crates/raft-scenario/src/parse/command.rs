//! Parses commands: what follows a time.

use super::parser::{Keywords, NO_COMMAND, Parser, examples, limited, names};
use crate::command::ANY_MESSAGE;
use crate::kind::Kind;
use crate::nearest::synonym;
use crate::setting::READS;
use crate::text::choice::{Examples, OPERATION};
use crate::text::values::{self, Arrow, Participants, is_client, named_server, starts_with_endpoint};
use crate::{
    CaptionSubject, Command, Fault, Keys, LEADER, Link, Load, LoadKind, Pace, ParseError, Procedure,
    RegionName, Setting, limits,
};
use raft_core::{Change, Duration, Index, NodeId};
use raft_trace::{ClientId, Endpoint, Handling, Operation, PacketKind, Plan, Text};

/// Why some commands cannot name the leader.
const RUNS: &str = "whoever leads is already running";

/// Other names of commands, each with the canonical one.
pub(crate) const ALIASES: &[(&str, &str)] = &[
    ("promote", "add"),
    ("add-voter", "add"),
    ("add-learner", "learner"),
];

const USUAL_COMMANDS: [Examples; 2] = {
    let words = &[
        "put",
        "get",
        "crash",
        "restart",
        "partition",
        "heal",
        "set",
        "say",
        "end",
    ];
    examples("SCENARIO.md#commands", words, words)
};

const USUAL_KINDS: [Examples; 2] = examples(
    "SCENARIO.md#network-commands",
    &[
        "RequestVote",
        "AppendEntries",
        "AppendEntriesReply",
        "Heartbeat",
        ANY_MESSAGE,
    ],
    &["Request", "Response", ANY_MESSAGE],
);

/// The commands other than faults.
const COMMANDS: &Keywords<Vec<Command>> = &[
    ("stall", |p| {
        let (servers, by) = (p.targets(Parser::server_group)?, p.time(&limits::STALL)?);
        Ok(each(servers, |id| Command::Stall(id, by)))
    }),
    ("clock-jump", |p| {
        let (servers, by) = (p.targets(Parser::server_group)?, values::jump(p.token())?);
        Ok(each(servers, |id| Command::ClockJump(id, by)))
    }),
    ("timeout", |p| {
        Ok(each(p.targets(Parser::server_group)?, Command::Timeout))
    }),
    ("transfer", |p| Ok(vec![p.transfer()?])),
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
    ("join", |p| {
        Ok(vec![Command::Procedure(Procedure::Join(p.server()?))])
    }),
    ("retire", |p| {
        Ok(vec![Command::Procedure(Procedure::Retire(p.server()?))])
    }),
    ("failover", |_| Ok(vec![Command::Procedure(Procedure::Failover)])),
    ("cancel", |p| {
        Ok(vec![Command::Cancel(
            p.choose("a command that waits:", PROCEDURES)?,
        )])
    }),
    ("recover", |p| Ok(vec![Command::Recover(p.server_list()?)])),
    ("snapshot", |p| {
        Ok(each(p.targets(Parser::server_group)?, Command::Snapshot))
    }),
    ("partition", |p| Ok(vec![Command::Partition(p.groups()?)])),
    ("isolate", |p| Ok(vec![Command::Isolate(p.server_list()?)])),
    ("heal", |p| Ok(vec![p.heal()?])),
    ("cut", |p| Ok(each(p.links()?, Command::Cut))),
    ("mend", |p| Ok(each(p.links()?, Command::Mend))),
    ("drop", |p| p.handle(Handling::Drop)),
    ("hold", |p| p.handle(Handling::Hold)),
    ("deliver", |p| p.handle(Handling::Deliver)),
    ("duplicate", |p| p.handle(Handling::Duplicate)),
    ("servers", |p| Ok(vec![p.add_servers()?])),
    ("clients", |p| Ok(vec![p.add_clients()?])),
    ("load", |p| p.load()),
    ("set", |p| Ok(each(p.settings()?, Command::Set))),
    ("off", |p| Ok(vec![Command::Set(Setting::Rule(p.rule()?, false))])),
    ("on", |p| Ok(vec![Command::Set(Setting::Rule(p.rule()?, true))])),
    ("say", |p| Ok(vec![p.say()?])),
    ("note", |p| Ok(vec![p.annotation()?])),
    ("end", |_| Ok(vec![Command::End])),
];

const PROCEDURES: &Keywords<Procedure> = &[
    ("join", |p| p.server().map(Procedure::Join)),
    ("retire", |p| p.server().map(Procedure::Retire)),
    ("failover", |_| Ok(Procedure::Failover)),
];

fn each<T>(targets: Vec<T>, command: impl Fn(T) -> Command) -> Vec<Command> {
    targets.into_iter().map(command).collect()
}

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
    /// Parses the rest of a line. A shorthand such as `cut S1<->S2` or `stall S1 S2 1s` gives one command for each link or server.
    pub(crate) fn commands(&mut self) -> Result<Vec<Command>, ParseError> {
        let commands = self.commands_before_clauses()?;
        if self.cursor.clone().name(&["for", "until"]).is_some() {
            return Err(self.token().unexpected(
                "no duration: end it with a later command, as in \"@1s pause S1; @6s resume S1\"",
            ));
        }
        self.cursor.end_of_line()?;
        Ok(commands)
    }

    /// The same without the end of the line, where a step can have more to say.
    pub(super) fn commands_before_clauses(&mut self) -> Result<Vec<Command>, ParseError> {
        let token = self.cursor.peek();
        self.no_leader = None;
        let commands = if is_client(token) {
            let clients = self.client_list()?;
            self.operations_of(clients)?
        } else if self.is_at_operation() {
            if self.participants().clients == 0 {
                return Err(token.unexpected("a command, because this scenario has no client"));
            }
            self.operations_of(vec![ClientId(1)])?
        } else if self.cursor.name(&["steer"]).is_some() {
            vec![self.steer()?]
        } else {
            let chosen = self.command_word()?;
            match Fault::ALL.get(chosen) {
                Some(fault) => vec![self.fault(*fault)?],
                None => (COMMANDS[chosen - Fault::ALL.len()].1)(self)?,
            }
        };
        self.no_leader = Some(NO_COMMAND);
        self.check_only(token, commands[0].protocol())?;
        if self.scenario.program.is_some()
            && matches!(
                commands[0],
                Command::Procedure(Procedure::Join(_) | Procedure::Retire(_))
            )
        {
            return Err(token.unexpected("add or remove, because join and retire need the built-in Raft"));
        }
        Ok(commands)
    }

    /// Whether an operation without a client comes next. It belongs to C1.
    pub(super) fn is_at_operation(&self) -> bool {
        self.cursor
            .clone()
            .name(&["put", "del", "get", "retry"])
            .is_some()
    }

    /// Parses the first word of a command. Returns its position in [`command_words`].
    fn command_word(&mut self) -> Result<usize, ParseError> {
        let words = command_words();
        if let Some(alias) = self.cursor.name(&names(ALIASES)) {
            let position = words.iter().position(|word| *word == ALIASES[alias].1);
            return Ok(position.expect("an alias stands for a command"));
        }
        let word = self.cursor.peek_word();
        let mut ahead = self.cursor.clone();
        ahead.token();
        let names_server = starts_with_endpoint(ahead.peek()); // `delete S1` is no operation
        let chosen = self.name_of_many("a client such as C1, or a command:", &words, &USUAL_COMMANDS);
        chosen.map_err(|error| match synonym(&error.found, &["put", "get", "del"]) {
            Some(_) if error.found == word.text && !names_server => word.unexpected(OPERATION),
            _ => self.suggest_set(error),
        })
    }

    fn heal(&mut self) -> Result<Command, ParseError> {
        if starts_with_endpoint(self.cursor.peek()) {
            return Err(self.token().unexpected(
                "nothing after heal, which repairs the whole network: to end one cut, write \"mend S1<->S2\"",
            ));
        }
        Ok(Command::Heal)
    }

    fn fault(&mut self, fault: Fault) -> Result<Command, ParseError> {
        self.no_leader = fault.ends_another().then_some(RUNS);
        Ok(Command::Fault(fault, self.server_list()?))
    }

    pub(super) fn operations_of(&mut self, clients: Vec<ClientId>) -> Result<Vec<Command>, ParseError> {
        if self.cursor.name(&["retry"]).is_some() {
            let via = self.via()?;
            return Ok(each(clients, |client| Command::Retry(client, via)));
        }
        let (mut operation, mut words) = (self.choose("an operation:", OPERATIONS)?, None);
        if self.words(&mut words)? {
            self.refine(&mut operation)?;
        }
        let via = self.via()?;
        self.words(&mut words)?;
        let within = self.within()?;
        self.words(&mut words)?;
        Ok(each(clients, |client| Command::Client {
            client,
            operation: operation.clone(),
            via,
            within,
            words: words.clone(),
        }))
    }

    /// Parses the optional `as "Ann takes the lock"`. Returns whether it came.
    pub(super) fn words(&mut self, words: &mut Option<Text>) -> Result<bool, ParseError> {
        if words.is_some() || self.cursor.name(&["as"]).is_none() {
            return Ok(false);
        }
        let (text, token) = self.cursor.quoted()?;
        *words = Some(limited(token, text.trim(), limits::WORDS)?.into());
        Ok(true)
    }

    /// Parses what follows `drop`: `m17`, `AppendEntries S1->S2`, `message S1->S2` or `all S1->S2`.
    pub(crate) fn handle(&mut self, handling: Handling) -> Result<Vec<Command>, ParseError> {
        if let Some(message) = values::message(self.cursor.peek()) {
            self.token();
            return Ok(vec![Command::Handle(handling, message)]);
        }
        let first = self.cursor.peek();
        let is_all = self.cursor.name(&["all"]).is_some();
        if is_all && handling == Handling::Duplicate {
            return Err(first.unexpected("one message: to duplicate all, write \"set duplicate 100%\""));
        }
        let next = self.cursor.peek();
        // A server can be called like a kind of message.
        let is_kind =
            next.is_name(ANY_MESSAGE) || PacketKind::ALL.iter().any(|kind| next.is_name(kind.name()));
        let kind = match is_all {
            true if Arrow::of(next).is_some() || starts_with_endpoint(next) && !is_kind => None,
            true if self.cursor.name(&["messages"]).is_some() => None,
            true => self.message_kind("a link such as S1->S2, or a kind of message:")?,
            false => self.message_kind("a message such as m17, or its kind:")?,
        };
        let command = if is_all { Command::PlanAll } else { Command::Plan };
        let plan = |Link { from, to }| {
            command(Plan {
                handling,
                kind,
                from,
                to,
            })
        };
        Ok(each(self.links()?, plan))
    }

    /// `None` stands for any kind.
    fn message_kind(&mut self, expected: &str) -> Result<Option<PacketKind>, ParseError> {
        let protocol = self.scenario.protocol;
        let is_possible = |kind: &PacketKind| kind.protocol().is_none_or(|only| only == protocol);
        let kinds: Vec<PacketKind> = PacketKind::ALL.iter().copied().filter(is_possible).collect();
        let mut names: Vec<&str> = kinds.iter().map(|kind| kind.name()).collect();
        names.push(ANY_MESSAGE);
        let chosen = self.name_of_many(expected, &names, &USUAL_KINDS)?;
        Ok(kinds.get(chosen).copied())
    }

    /// Parses `get x` or `get x lease`.
    pub(crate) fn get(&mut self) -> Result<Operation, ParseError> {
        let key = self.key()?;
        self.read_of(key)
    }

    /// Parses the optional mode of a read.
    pub(super) fn read_of(&mut self, key: Text) -> Result<Operation, ParseError> {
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

    /// Parses `servers 6`. The lines below can name the new servers from this time on.
    fn add_servers(&mut self) -> Result<Command, ParseError> {
        if self.scenario.program.is_some() {
            return Err(self
                .token()
                .unexpected("servers without a time, because a program's cluster cannot grow"));
        }
        let count = self.server_count()?;
        self.added_servers.push((self.time, count));
        Ok(Command::Servers(count, self.region_of_newcomers()?))
    }

    /// Parses `clients 2`. The lines below can name the new clients from this time on.
    fn add_clients(&mut self) -> Result<Command, ParseError> {
        let count = values::small_number(self.token(), 1..=limits::CLIENTS)?;
        self.added_clients.push((self.time, count));
        Ok(Command::Clients(count, self.region_of_newcomers()?))
    }

    /// Parses the optional `in tokyo`.
    fn region_of_newcomers(&mut self) -> Result<Option<RegionName>, ParseError> {
        if self.scenario.regions.is_empty() || self.cursor.name(&["in"]).is_none() {
            return Ok(None);
        }
        let token = self.token();
        self.known_region(token).map(Some)
    }

    pub(crate) fn load(&mut self) -> Result<Vec<Command>, ParseError> {
        let clients = self.client_list()?;
        let Some(kind) = self.choose("an operation:", LOADS)? else {
            return Ok(each(clients, Command::LoadStop));
        };
        self.refuse_read_mode()?;
        let mut ahead = self.cursor.clone();
        let key = ahead.token();
        if key.text.starts_with(char::is_alphabetic) && ahead.name(&names(PACES)).is_some() {
            return Err(key.unexpected(format!(
                "the key after the interval, as in \"{kind} every 100ms on x\""
            )));
        }
        let load = Load {
            kind,
            pace: self.choose("a pace:", PACES)?,
            keys: self.keys()?,
            acknowledged_by_leader: kind != LoadKind::Get && self.acknowledged_by_leader()?,
            via: self.via()?,
            within: self.within()?,
        };
        self.refuse_read_mode()?;
        Ok(each(clients, |client| Command::Load {
            client,
            load: load.clone(),
        }))
    }

    /// A single `get` can name its read mode, so people try that in a load too.
    fn refuse_read_mode(&self) -> Result<(), ParseError> {
        let modes = READS.words();
        match self.cursor.clone().name(&modes) {
            Some(mode) => Err(self.cursor.peek().unexpected(format!(
                "no read mode in a load: write \"set reads {}\" above the first command",
                modes[mode]
            ))),
            None => Ok(()),
        }
    }

    /// Parses the optional `acknowledged-by leader` after a write.
    pub(super) fn acknowledged_by_leader(&mut self) -> Result<bool, ParseError> {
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
            return Ok(Command::Say(text.into(), None, Vec::new())); // ends the comment
        }
        let text = limited(token, &text, limits::SAY)?.into();
        let mut subjects = Vec::new();
        if self.cursor.keyword("about") {
            while subjects.is_empty() || !self.cursor.comes(&["while"]) {
                self.add_subjects(&mut subjects)?;
            }
        }
        let condition = match self.cursor.keyword("while") {
            true => Some(self.condition()?),
            false => None,
        };
        Ok(Command::Say(text, condition, subjects))
    }

    /// Parses one item after `about`. A range or a link in both directions is several subjects.
    fn add_subjects(&mut self, subjects: &mut Vec<CaptionSubject>) -> Result<(), ParseError> {
        let mut add = |subject| {
            if !subjects.contains(&subject) {
                subjects.push(subject);
            }
        };
        let index = |token| values::number(token, 1..=u32::MAX.into()).map(Index);
        let (participants, is_entry) = (self.participants(), self.cursor.keyword("entry"));
        let token = self.token();
        if is_entry {
            add(CaptionSubject::Entry(None, index(token)?));
        } else if !starts_with_endpoint(token) {
            return Err(
                token.unexpected("a server, client, link or entry, such as S2, C1, S1->S3, S2:4 or entry 4")
            );
        } else if let Some((server, number)) = token.split_once(":") {
            add(CaptionSubject::Entry(
                Some(participants.server(server)?),
                index(number)?,
            ));
        } else if named_server(token).is_some() {
            // A colon ends a token, unless it stands between digits.
            let server = participants.server(token)?;
            add(match self.cursor.rest().starts_with(':') {
                true => CaptionSubject::Entry(Some(server), index(self.token())?),
                false => CaptionSubject::Endpoint(Endpoint::Server(server)),
            });
        } else if Arrow::of(token).is_some() || token.text.contains('-') {
            // `S1-S3` is refused, because it may be a link or a range.
            for link in participants.links(token)? {
                add(CaptionSubject::Link(link));
            }
        } else {
            for endpoint in participants.endpoints(token)? {
                add(CaptionSubject::Endpoint(endpoint));
            }
        }
        Ok(())
    }

    pub(crate) fn groups(&mut self) -> Result<Vec<Vec<Endpoint>>, ParseError> {
        let mut named = Vec::new();
        let mut groups = Vec::new();
        loop {
            groups.push(self.list(&mut named, Parser::group)?);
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

    /// Parses `transfer S1->S2`, and the ways to say it in words: `transfer S1 to S2`, `transfer to S2` and `transfer S2`.
    pub(super) fn transfer(&mut self) -> Result<Command, ParseError> {
        if Arrow::of(self.cursor.peek()).is_some() {
            return self.transfer_along_arrow();
        }
        let (mut from, has_to) = (LEADER, self.cursor.name(&["to"]).is_some());
        let (token, mut to) = (self.cursor.peek(), self.server()?);
        if !has_to && self.cursor.name(&["to"]).is_some() {
            (from, to) = (to, self.server()?);
        }
        if from == to {
            return Err(token.unexpected("a successor other than the leader"));
        }
        Ok(Command::Transfer(from, to))
    }

    fn transfer_along_arrow(&mut self) -> Result<Command, ParseError> {
        let token = self.token();
        let participants = Participants {
            clients: 0,
            ..self.participants()
        };
        if Arrow::of(token).is_some()
            && let [link] = participants.links(token)?[..]
            && let (Endpoint::Server(from), Endpoint::Server(to)) = (link.from, link.to)
        {
            return Ok(Command::Transfer(from, to));
        }
        Err(token.unexpected("the leader and its successor, such as S1->S2 or leader->S2"))
    }

    /// Parses the optional `via S1` after a membership change.
    pub(crate) fn change(&mut self, change: Change) -> Result<Vec<Command>, ParseError> {
        // Not a shorthand for two commands, because a leader refuses a change while another is in progress.
        if starts_with_endpoint(self.cursor.peek()) {
            return Err(self.token().unexpected(
                "one server at a time: write a later command for this one, or list all voters, as in \"voters S1 S2 S4\"",
            ));
        }
        let via = self.via()?;
        Ok(vec![Command::Change { change, via }])
    }

    pub(crate) fn via(&mut self) -> Result<Option<NodeId>, ParseError> {
        match self.cursor.keyword("via") {
            true => self.server().map(Some),
            false => Ok(None),
        }
    }

    /// Parses the optional `within 500ms` after an operation.
    pub(super) fn within(&mut self) -> Result<Option<Duration>, ParseError> {
        match self.cursor.keyword("within") {
            true => self.time(&limits::CLIENT).map(Some),
            false => Ok(None),
        }
    }
}
