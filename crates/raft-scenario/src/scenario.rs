//! A whole scenario.

use crate::experiment::set;
use crate::parse::server_names::is_clearly_name;
use crate::{
    Begin, CaseList, Command, Expect, Experiment, Program, Region, Setting, Settings, Timed, ToldStep, Varied,
};
use raft_core::{Duration, Term};
use raft_trace::{Protocol, WorldTime};

/// A cluster, what is done to it, and what is expected of it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Scenario {
    /// The title, without control characters, `;` and `#`. May be empty.
    pub title: String,
    /// The protocol that the servers run.
    pub protocol: Protocol,
    /// The program that the servers run instead of the built-in Raft. The protocol is then Raft.
    pub program: Option<Program>,
    /// The number of servers at the start, S1…Sn: 1 to 101. The command `servers` adds more.
    pub servers: u32,
    /// The author's names for the servers at the start. Empty, or one for each.
    pub names: Vec<String>,
    /// The first `voters` servers are the initial voters. The others are spare until they are added. `None`: all
    /// servers are voters.
    pub voters: Option<u32>,
    /// The number of clients at the start, C1…Cn: 0 to 9. The command `clients` adds more.
    pub clients: u32,
    /// The seed of all random choices.
    pub seed: u64,
    /// The regions. No server or client is in two of them.
    pub regions: Vec<Region>,
    /// What is on the disks at the start of the run. The disks of all other servers are empty.
    pub begins: Vec<Begin>,
    /// What to vary and measure in many runs. Has no effect on a single run.
    pub experiment: Option<Experiment>,
    /// Initial settings in the order written. If several apply to the same link or server, the last one counts.
    pub settings: Vec<Setting>,
    /// The commands, sorted by time. Commands at the same time stay in the order written.
    pub script: Vec<Timed>,
    /// The expectations.
    pub expects: Vec<Expect>,
    /// The lines of a text without times. `script` and `expects` then follow from them, and are not written. Without the steps, the
    /// scenario is their timed form: so call [`Scenario::clear_steps`] before you change the script.
    pub steps: Vec<ToldStep>,
    /// Only with steps. The other fields are those of the shown case.
    pub cases: Option<Box<CaseList>>,
}

/// Five servers and one client, without any command.
impl Default for Scenario {
    fn default() -> Self {
        Scenario {
            title: String::new(),
            protocol: Protocol::Raft,
            program: None,
            servers: 5,
            names: Vec::new(),
            voters: None,
            clients: 1,
            seed: 1,
            regions: Vec::new(),
            begins: Vec::new(),
            experiment: None,
            settings: Vec::new(),
            script: Vec::new(),
            expects: Vec::new(),
            steps: Vec::new(),
            cases: None,
        }
    }
}

impl Scenario {
    /// The number of servers after all commands.
    #[must_use]
    pub fn all_servers(&self) -> u32 {
        let counts = self.script.iter().filter_map(|timed| match timed.command {
            Command::Servers(count, _) => Some(count),
            _ => None,
        });
        counts.fold(self.servers, u32::max)
    }

    /// The number of clients after all commands up to this time.
    #[must_use]
    pub fn clients_at(&self, at: WorldTime) -> u32 {
        let counts = self.script.iter().filter_map(|timed| match timed.command {
            Command::Clients(count, _) if timed.at <= at => Some(count),
            _ => None,
        });
        counts.fold(self.clients, u32::max)
    }

    /// The end of the run: the time of the `end` command, or else 5 s after the last command or expectation.
    #[must_use]
    pub fn ends_at(&self) -> WorldTime {
        if let Some(end) = self.script.last()
            && matches!(end.command, Command::End)
        {
            return end.at;
        }
        // A note must not change the run, so it prolongs it only if it would otherwise never show.
        let commands = self
            .script
            .iter()
            .filter(|timed| !matches!(timed.command, Command::Annotate(..)));
        let commanded = commands.map(Timed::latest).max();
        let expected = self.expects.iter().filter_map(|expect| expect.at).max();
        let end = commanded.max(expected).unwrap_or_default() + Duration::secs(5);
        self.script.last().map_or(end, |last| end.max(last.at))
    }

    /// The latest term in any log at the start of the run. A server begins in this term, unless its `begin` line names another. The
    /// parser makes sure that no server can win this term or an earlier one again.
    #[must_use]
    pub fn latest_term(&self) -> Term {
        let last = self.begins.iter().filter_map(|begin| begin.log.last());
        last.max().copied().unwrap_or_default()
    }

    /// Changes the number of servers at the start. They keep their names if there are enough.
    pub fn resize(&mut self, servers: u32) {
        self.servers = servers;
        self.names.truncate(servers as usize);
        // The parser would reject `servers ann`, because one such word may be a number.
        let is_ambiguous = matches!(&self.names[..], [only] if !is_clearly_name(only));
        if self.names.len() < servers as usize || is_ambiguous {
            self.names.clear();
        }
    }

    /// The step at which the run stops, and its position.
    #[must_use]
    pub fn stopping_step(&self) -> Option<(usize, &ToldStep)> {
        self.steps.iter().enumerate().find(|(_, step)| step.stops_run())
    }

    /// The same cluster, with all servers and clients that it will have, without settings and commands.
    #[must_use]
    pub fn world(&self) -> Scenario {
        Scenario {
            protocol: self.protocol,
            servers: self.all_servers(),
            clients: self.clients_at(WorldTime(u64::MAX)),
            names: self.names.clone(),
            regions: self.regions.clone(),
            ..Scenario::default()
        }
    }
}

impl Settings {
    /// The initial settings of a scenario.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Settings {
        let mut settings = Settings::new(scenario.servers);
        settings.regions.clone_from(&scenario.regions);
        scenario
            .settings
            .iter()
            .for_each(|setting| settings.apply(setting));
        settings
    }
}

impl Varied {
    /// Gives a scenario this value.
    pub fn apply(&self, scenario: &mut Scenario) {
        match self {
            Varied::Servers(count) => scenario.resize(*count),
            Varied::Clients(count) => scenario.clients = *count,
            Varied::Voters(count) => scenario.voters = Some(*count),
            Varied::Protocol(protocol) => scenario.protocol = *protocol,
            Varied::Setting(setting) => set(setting, &mut scenario.settings),
        }
    }
}
