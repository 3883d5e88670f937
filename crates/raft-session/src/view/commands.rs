//! Reads the commands, settings and edits that the page gives. [`scenario`](super::scenario) defines these objects.
//!
//! The reader is written by hand, because a derived one would make the engine much larger. It checks only the form of an object. The
//! parser checks names and limits, as it does for every scenario: so the page cannot give a command that a link cannot restore.

use super::object::Object;
use super::scenario::protocol_named;
use crate::resolve_steps;
use raft_core::{Change, Duration, Index, NodeId, ReadMode, Rule, Span};
use raft_scenario::{
    AnnotationTarget, CaptionSubject, Command, Delay, Expected, Fault, Field, Keys, LEADER, Link, Load,
    LoadKind, MakeEngine, Pace, Ppm, Procedure, Program, RegionName, Scenario, Scope, Setting, StepAction,
    Timed, Value, limits,
};
use raft_trace::{ClientId, Endpoint, Handling, MessageId, Operation, PacketKind, Plan, Text, WorldTime};

/// The commands of a list as the lines that a session takes. `scenario` is the one that they are for.
pub fn lines(commands: &impl Object, scenario: &Scenario) -> Option<String> {
    let mut lines = String::new();
    for one in commands.items() {
        lines += &match one.text("type").as_deref() {
            Some("wait") => format!("+{}ms ", one.time("us")?.0.div_ceil(1_000)),
            _ => format!("{}\n", command(&one, scenario)?),
        };
    }
    Some(lines)
}

/// The message for an object that is no command or value.
pub const MALFORMED: &str = "This value is not valid here.";

/// A scenario after the page's `ScenarioChanges`. `engine` runs a new program.
pub fn edited(mut scenario: Scenario, changes: &impl Object, engine: MakeEngine) -> Result<Scenario, String> {
    if changes.text("expects").is_some() {
        keep_visible_expectations(&mut scenario);
    }
    if let Some(case) = changes.count("case") {
        scenario = scenario.with_case(case as usize);
    }
    if changes.has("cases") {
        scenario = scenario.without_other_cases();
    }
    if let Some(seed) = changes.text("seed") {
        let refusal = |_| "A seed is a whole number from 0 to 18446744073709551615.";
        scenario.seed = seed.parse().map_err(refusal)?;
    }
    edit(&mut scenario, changes, engine).ok_or(MALFORMED)?;
    let header = ["title", "protocol", "servers", "voters", "clients"];
    if header.iter().any(|field| changes.has(field)) {
        scenario = scenario.fit_to_header().ok_or(MALFORMED)?;
    }
    if changes.has("steps") {
        let lines = changes.get("steps").list(&Object::string).ok_or(MALFORMED)?;
        scenario = scenario
            .with_steps(&lines.join("\n"))
            .map_err(|error| error.reason())?;
    }
    Ok(scenario)
}

fn region_of(command: &impl Object) -> Option<RegionName> {
    RegionName::new(&command.text("region")?)
}

/// Keeps the expectations that change what readers see: a failed one marks its caption, and results name an expected violation.
fn keep_visible_expectations(scenario: &mut Scenario) {
    let mut played = Vec::new();
    for mut case in scenario.each_case() {
        if case.script.is_empty() {
            resolve_steps(&mut case);
        }
        played.push(case.steps);
    }
    let shared = scenario.cases.as_ref().map_or(0, |cases| cases.shared_steps());
    scenario.expects.clear();
    scenario.retain_steps_at(&|case, position, step| {
        let cases = if position < shared {
            &played[..]
        } else {
            &played[case..=case]
        };
        match step.action {
            StepAction::Expect(ref what) => {
                matches!(what, Expected::Violation(_))
                    || cases.iter().any(|steps| steps[position].actual().is_some())
            }
            _ => true,
        }
    });
}

fn edit(scenario: &mut Scenario, changes: &impl Object, engine: MakeEngine) -> Option<()> {
    if changes.has("script") {
        scenario.script = changes.get("script").list(&|one| timed(one, scenario))?;
        scenario.clear_steps();
    }
    if changes.has("settings") {
        scenario.replace_settings(&changes.get("settings").list(&setting)?);
    }
    if changes.has("expects") && changes.text("expects").is_none() {
        scenario.expects.clear();
        scenario.retain_steps(|step| !matches!(step.action, StepAction::Expect(_)));
    }
    if changes.has("captions") {
        scenario.retain_steps(|step| {
            !matches!(
                step.action.command(),
                Some(Command::Say(_, None, _) | Command::Annotate(..))
            )
        });
    }
    if changes.has("experiment") {
        scenario.experiment = None;
    }
    if changes.has("voters") {
        scenario.voters = changes.count("voters");
    }
    if changes.has("program") {
        let auto_save = changes.get("autoSave").is_true();
        let program = |text: String| Program::new(&text, auto_save, engine);
        scenario.program = changes.text("program").map(program);
    }
    if let Some(title) = changes.text("title") {
        scenario.title = title;
    }
    scenario.servers = changes.count("servers").unwrap_or(scenario.servers);
    if let Some(count) = changes.count("clients") {
        scenario.replace_clients(count);
    }
    if let Some(name) = changes.text("protocol") {
        scenario.change_protocol(protocol_named(&name)?);
    }
    Some(())
}

fn timed(timed: &impl Object, scenario: &Scenario) -> Option<Timed> {
    let at = timed.time("atUs")?.0;
    Some(Timed {
        at: WorldTime(at),
        spread: Duration(timed.time("latestUs")?.0.checked_sub(at)?),
        command: command(&timed.get("command"), scenario)?,
    })
}

/// A command for this scenario.
pub fn command(it: &impl Object, scenario: &Scenario) -> Option<Command> {
    Some(match &*it.text("type")? {
        "fault" => {
            let word = it.text("fault")?;
            Command::Fault(
                *Fault::ALL.iter().find(|fault| fault.word() == word)?,
                servers(it)?,
            )
        }
        "stall" => Command::Stall(server(it, "server")?, it.time("us")?),
        "clockJump" => Command::ClockJump(server(it, "server")?, it.get("us").number()?),
        "timeout" => Command::Timeout(server(it, "server")?),
        "transfer" => Command::Transfer(server(it, "from")?, server(it, "to")?),
        "change" => Command::Change {
            change: change(it)?,
            via: server(it, "via"),
        },
        "procedure" => Command::Procedure(procedure(&it.get("procedure"))?),
        "cancel" => Command::Cancel(procedure(&it.get("procedure"))?),
        "recover" => Command::Recover(servers(it)?),
        "snapshot" => Command::Snapshot(server(it, "server")?),
        "partition" => Command::Partition(it.get("groups").list(&|group| group.list(&endpoint))?),
        "retry" => Command::Retry(client(it)?, server(it, "via")),
        "steer" => scenario.parse_command(&it.text("line")?).ok()?,
        "isolate" => Command::Isolate(servers(it)?),
        "heal" => Command::Heal,
        "cut" => Command::Cut(link(it)?),
        "mend" => Command::Mend(link(it)?),
        "plan" => Command::Plan(plan(it)?),
        "planAll" => Command::PlanAll(plan(it)?),
        "handle" => Command::Handle(handling(it)?, MessageId(it.count("message")?)),
        "servers" => Command::Servers(it.count("count")?, region_of(it)),
        "clients" => Command::Clients(it.count("count")?, region_of(it)),
        "operation" => Command::Client {
            client: client(it)?,
            operation: operation(&it.get("operation"))?,
            via: server(it, "via"),
            within: it.time("withinUs"),
            words: it.text("words").map(Text::from),
        },
        "load" => Command::Load {
            client: client(it)?,
            load: load(&it.get("load"))?,
        },
        "stopLoad" => Command::LoadStop(client(it)?),
        "set" => Command::Set(setting(&it.get("setting"))?),
        "say" => {
            let condition = match it.text("condition") {
                Some(condition) => Some(scenario.parse_expected(&condition).ok()?),
                None => None,
            };
            let subjects = match it.text("about") {
                Some(about) => subjects(&about)?,
                None => Vec::new(),
            };
            Command::Say(word(it, "text")?, condition, subjects)
        }
        "note" => Command::Annotate(annotation_target(&it.get("target"))?, word(it, "text")?),
        "end" => Command::End,
        _ => return None,
    })
}

/// Accepts the names of any cluster, like the other fields.
fn subjects(about: &str) -> Option<Vec<CaptionSubject>> {
    let largest = Scenario {
        servers: limits::SERVERS,
        clients: limits::CLIENTS,
        ..Scenario::default()
    };
    match largest.parse_command(&format!("say \"-\" about {about}")).ok()? {
        Command::Say(_, _, subjects) => Some(subjects),
        _ => None,
    }
}

fn annotation_target(it: &impl Object) -> Option<AnnotationTarget> {
    let index = |field| Some(Index(it.count(field)?.into()));
    Some(match &*it.text("kind")? {
        "instant" => AnnotationTarget::Instant,
        "endpoint" => AnnotationTarget::Endpoint(endpoint(&it.get("name"))?),
        "link" => AnnotationTarget::Link(link(it)?),
        "entries" => AnnotationTarget::Entries(server(it, "server"), index("first")?, index("last")?),
        _ => return None,
    })
}

fn change(it: &impl Object) -> Option<Change> {
    let ids = servers(it)?;
    Some(match (&*it.text("change")?, &ids[..]) {
        ("add", [id]) => Change::AddVoter(*id),
        ("learner", [id]) => Change::AddLearner(*id),
        ("remove", [id]) => Change::Remove(*id),
        ("voters", _) => Change::Voters(ids),
        _ => return None,
    })
}

fn procedure(it: &impl Object) -> Option<Procedure> {
    match &*it.text("kind")? {
        "join" => server(it, "server").map(Procedure::Join),
        "retire" => server(it, "server").map(Procedure::Retire),
        "failover" => Some(Procedure::Failover),
        _ => None,
    }
}

fn plan(it: &impl Object) -> Option<Plan> {
    let (Link { from, to }, name) = (link(it)?, it.text("kind"));
    let mut kinds = PacketKind::ALL.iter().copied();
    Some(Plan {
        handling: handling(it)?,
        kind: kinds.find(|kind| Some(kind.name()) == name.as_deref()),
        from,
        to,
    })
}

fn handling(it: &impl Object) -> Option<Handling> {
    let name = it.text("handling")?;
    Handling::ALL
        .into_iter()
        .find(|handling| handling.to_string() == name)
}

fn operation(it: &impl Object) -> Option<Operation> {
    let (key, value) = (word(it, "key")?, word(it, "value"));
    Some(match &*it.text("type")? {
        "Put" => Operation::Put { key, value: value? },
        "Del" => Operation::Del { key },
        "LeaderWrite" => Operation::LeaderWrite { key, value },
        "Get" => Operation::Get { key },
        "Read" => {
            let mode = match &*it.text("mode")? {
                "stale" => ReadMode::Stale,
                "leader-local" => ReadMode::LeaderLocal,
                "read-index" => ReadMode::ReadIndex,
                "lease" => ReadMode::Lease,
                _ => return None,
            };
            Operation::Read { key, mode }
        }
        _ => return None,
    })
}

fn load(it: &impl Object) -> Option<Load> {
    let kind = match &*it.text("kind")? {
        "put" => LoadKind::Put,
        "get" => LoadKind::Get,
        "del" => LoadKind::Del,
        "mixed" => LoadKind::Mixed(Ppm(it.count("getsPpm")?)),
        _ => return None,
    };
    let (time, queue) = (it.time("us")?, it.count("queue").unwrap_or(1));
    let pace = match &*it.text("pace")? {
        "every" => Pace::Every { time, queue },
        "after" => Pace::After(time),
        _ => return None,
    };
    Some(Load {
        kind,
        pace,
        keys: word(it, "key").map_or(it.count("keys").map_or(Keys::InTurn, Keys::Of), Keys::One),
        acknowledged_by_leader: it.get("acknowledgedByLeader").is_true(),
        via: server(it, "via"),
        within: it.time("withinUs"),
    })
}

fn setting<O: Object>(it: &O) -> Option<Setting> {
    let (name, scope) = (it.text("name")?, it.get("scope"));
    if name == "rule" {
        let name = it.text("scope")?;
        let rule = Rule::ALL.iter().find(|rule| rule.name() == name)?;
        return Some(Setting::Rule(*rule, it.text("value")? == "on"));
    }
    let region = |name: &O| RegionName::new(&name.string()?);
    let scope = if let Some(server) = server(it, "scope") {
        Scope::Server(server)
    } else if let Some(link) = link(&scope) {
        Scope::Link(link)
    } else if let [a, b] = scope.get("regions").list(&region)?[..] {
        Scope::Regions(a, b)
    } else if scope.is_missing() {
        Scope::All
    } else {
        return None;
    };
    Setting::new(&name, scope, &value(&it.get("value"))?)
}

/// The value of a setting.
pub fn value<O: Object>(it: &O) -> Option<Value> {
    let span = |it: &O| {
        Some(Span {
            min: it.time("minUs")?,
            max: it.time("maxUs")?,
        })
    };
    if let Some(usual) = span(it) {
        let rare = it.get("rare");
        let rare = span(&rare).zip(rare.count("ppm").map(Ppm));
        return Some(Value::Range(Delay { usual, rare }));
    }
    it.number()
        .map(Value::Number)
        .or_else(|| it.string().map(Value::Word))
}

fn word(it: &impl Object, field: &str) -> Option<Text> {
    it.text(field).map(|text| text.as_str().into())
}

fn endpoint(name: &impl Object) -> Option<Endpoint> {
    let name = name.string()?;
    match name.split_at_checked(1)? {
        ("S", number) => Some(Endpoint::Server(NodeId(number.parse().ok()?))),
        ("C", number) => Some(Endpoint::Client(ClientId(number.parse().ok()?))),
        _ => (name == "leader").then_some(Endpoint::Server(LEADER)),
    }
}

fn link(it: &impl Object) -> Option<Link> {
    Some(Link {
        from: endpoint(&it.get("from"))?,
        to: endpoint(&it.get("to"))?,
    })
}

fn server_named(name: &impl Object) -> Option<NodeId> {
    match endpoint(name)? {
        Endpoint::Server(id) => Some(id),
        Endpoint::Client(_) => None,
    }
}

fn server(it: &impl Object, field: &str) -> Option<NodeId> {
    server_named(&it.get(field))
}

fn servers(it: &impl Object) -> Option<Vec<NodeId>> {
    it.get("servers").list(&server_named)
}

fn client(it: &impl Object) -> Option<ClientId> {
    match endpoint(&it.get("client"))? {
        Endpoint::Client(id) => Some(id),
        Endpoint::Server(_) => None,
    }
}

/// The kind of field that the page calls by this name.
#[must_use]
pub fn field_named(name: &str) -> Field {
    match name {
        "time" => Field::Time,
        "share" => Field::Share,
        "rate" => Field::Rate,
        "rare" => Field::Rare,
        _ => Field::Count,
    }
}
