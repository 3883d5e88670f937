//! Reads the stacks that Go prints after a panic, a timeout or a data race. A timeout prints hundreds, and few frames are the program's own.

use super::json::cut;
use crate::words::{counted, listed};
use std::collections::BTreeSet;

/// So many different stacks are kept, and so many are quoted.
const MOST_KEPT: usize = 200;
const MOST_QUOTED: usize = 8;

/// Of a stack, so many frames are read, and so many are quoted.
const DEEPEST: usize = 200;
const QUOTED_FRAMES: usize = 6;

/// A sentence names so many places.
const MOST_PLACES: usize = 3;

/// So many characters of a line are kept.
const LONGEST: usize = 200;

/// The first parts of the paths of Go's own packages.
#[rustfmt::skip] // a list
const OF_GO: [&str; 22] = [
    "bufio", "bytes", "container", "context", "encoding", "fmt", "internal", "io", "log", "maps", "math", "net", "os", "reflect", "runtime",
    "slices", "sort", "strings", "sync", "syscall", "testing", "time",
];

/// The packages and the files with which the labs of MIT 6.5840 test a Raft.
const PACKAGES_OF_TESTS: [&str; 5] = ["labrpc", "labgob", "tester1", "sockrpc", "demux"];
const FILES_OF_TESTS: [&str; 5] = ["config.go", "test.go", "proxy.go", "trace.go", "_testmain.go"];

/// All stacks that a program has printed.
#[derive(Debug, Default)]
pub(super) struct Goroutines {
    /// The stack that is being read.
    open: Option<Stack>,
    /// Equal stacks are kept once.
    all: Vec<Stack>,
    /// How many stacks have been read.
    read: usize,
    /// Whether the next stack is the first one after a crash.
    follows_crash: bool,
}

#[derive(Debug)]
struct Stack {
    /// `goroutine 30 [sync.Mutex.Lock]:`
    header: String,
    state: Doing,
    /// The innermost one first. Once the stack is read, only those of `owner` and a panic among them are left.
    frames: Vec<Frame>,
    /// Whose frames these are.
    owner: Owner,
    /// The addresses of the locks for which these goroutines wait.
    locks: BTreeSet<String>,
    /// How many goroutines have this stack.
    count: usize,
}

/// What a goroutine does. The one that explains the most comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Doing {
    Crashes,
    Races,
    Sends,
    Locks,
    Other,
    /// The stack only says where a goroutine was started.
    Started,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Owner {
    Program,
    Test,
    Go,
}

#[derive(Debug, PartialEq, Eq)]
struct Frame {
    /// `lab/raft.(*Raft).send`
    function: String,
    /// `/home/lab/raft/raft.go:120`
    place: Option<String>,
}

impl Goroutines {
    /// Reads a line of output. Returns whether it is a part of a stack.
    pub(super) fn add(&mut self, line: &str) -> bool {
        let line = line.trim();
        if let Some(state) = Doing::of_header(line, self.follows_crash) {
            self.close();
            self.follows_crash = false;
            self.open = Some(Stack::new(line, state));
            self.read += 1;
            return true;
        }
        if line.starts_with("created by ") && self.open.is_some() {
            self.close();
            self.open = Some(Stack::new(line, Doing::Started));
            return true;
        }
        self.open.as_mut().is_some_and(|stack| stack.add(line))
    }

    /// Notes that the program crashes. Go prints the goroutine that did it first.
    pub(super) fn crash(&mut self) {
        self.follows_crash = true;
    }

    /// Ends the stack that is being read.
    pub(super) fn close(&mut self) {
        let Some(mut stack) = self.open.take().filter(|stack| stack.state != Doing::Started) else {
            return;
        };
        stack.keep_own_frames();
        let is_full = self.all.len() == MOST_KEPT;
        let is_same = |known: &&mut Stack| (known.state, &known.frames) == (stack.state, &stack.frames);
        match self.all.iter_mut().find(is_same) {
            Some(known) => {
                known.count += 1;
                known.locks.append(&mut stack.locks);
            }
            None if is_full => {}
            None => self.all.push(stack),
        }
    }

    /// The lines that are worth quoting, and what they show.
    pub(super) fn finish(mut self) -> (Vec<String>, Vec<String>) {
        self.close();
        let owner = self.all.iter().map(|stack| stack.owner).min();
        let mut stacks = self.all;
        stacks.retain(|stack| Some(stack.owner) == owner);
        stacks.sort_by_key(|stack| (stack.state, stack.panicked().is_none(), stack.frames.len() == 1));
        // The other goroutines have nothing to do with a crash.
        if stacks.first().is_some_and(|first| first.state == Doing::Crashes) {
            stacks.truncate(1);
        }
        let observations = match owner {
            Some(Owner::Program) => observations(&stacks),
            _ => Vec::new(),
        };
        stacks.truncate(MOST_QUOTED);
        let mut lines: Vec<String> = stacks.iter().flat_map(Stack::quoted).collect();
        let others = self.read - stacks.iter().map(|stack| stack.count).sum::<usize>();
        lines.extend((others > 0).then(|| format!("… and {}", counted(others as u64, "other stack"))));
        (lines, observations)
    }
}

impl Doing {
    /// `None` if no stack begins in this line.
    fn of_header(line: &str, follows_crash: bool) -> Option<Doing> {
        let line = line.strip_suffix(':')?;
        if line.starts_with("Goroutine ") && line.ends_with(" created at") {
            return Some(Doing::Started);
        }
        if line.contains(" at 0x") && line.contains(" by ") && line.contains("goroutine") {
            return Some(Doing::Races);
        }
        let (_, state) = line.strip_prefix("goroutine ")?.split_once('[')?;
        Some(match state.split([',', ']']).next()? {
            "running" if follows_crash => Doing::Crashes,
            state if state.starts_with("chan send") => Doing::Sends,
            state if state.contains("Mutex.") => Doing::Locks,
            _ => Doing::Other,
        })
    }
}

impl Stack {
    fn new(header: &str, state: Doing) -> Stack {
        Stack {
            header: cut(header, LONGEST),
            state,
            frames: Vec::new(),
            owner: Owner::Go,
            locks: BTreeSet::new(),
            count: 1,
        }
    }

    /// Reads a call, or its file and line. Returns whether the line is one of these.
    fn add(&mut self, line: &str) -> bool {
        let place = line.rsplit_once(" +0x").map_or(line, |(place, _)| place);
        if is_place(place) {
            if let Some(last) = self.frames.last_mut() {
                last.place.get_or_insert_with(|| cut(place, LONGEST));
            }
            return true;
        }
        let call = line.strip_suffix(')').and_then(|call| call.rsplit_once('('));
        let is_function = |name: &str| !name.contains(' ') && name.contains('.') || name == "panic";
        let Some((function, arguments)) = call.filter(|(function, _)| is_function(function)) else {
            return false;
        };
        // Before Go 1.20, the header says only `semacquire`.
        if function.starts_with("sync.")
            && function.contains("Mutex).")
            && self.header.contains("[semacquire")
        {
            self.state = Doing::Locks;
        }
        if function.ends_with("Mutex).lockSlow") && arguments.starts_with("0x") {
            self.locks.insert(cut(arguments.trim_end_matches('?'), LONGEST));
        }
        if self.frames.len() < DEEPEST {
            self.frames.push(Frame {
                function: cut(function, LONGEST),
                place: None,
            });
        }
        true
    }

    /// Keeps the frames of the program. If it has none, those of its tests or of Go have to do.
    fn keep_own_frames(&mut self) {
        let owner = self.frames.iter().map(Frame::owner).min().unwrap_or(Owner::Go);
        let first = self.frames.iter().position(|frame| frame.owner() == owner);
        self.frames.drain(..first.unwrap_or(0));
        (self.frames).retain(|frame| frame.owner() == owner || frame.is_panic());
        self.frames.truncate(QUOTED_FRAMES);
        self.owner = owner;
    }

    /// The function that has panicked, if a deferred call runs after that.
    fn panicked(&self) -> Option<&Frame> {
        let after = self.frames.iter().rposition(Frame::is_panic)?;
        self.frames.get(after + 1)
    }

    fn quoted(&self) -> Vec<String> {
        let mut lines = vec![match self.count - 1 {
            0 => self.header.clone(),
            more => format!("{} (and {more} more like it)", self.header),
        }];
        for frame in &self.frames {
            lines.push(format!("{}()", frame.function));
            let place = frame.place.as_ref().filter(|_| !frame.is_panic());
            lines.extend(place.map(|place| format!("    {place}")));
        }
        lines
    }
}

/// Whether a text is `/home/lab/raft.go:120`.
fn is_place(text: &str) -> bool {
    text.rsplit_once(':').is_some_and(|(file, line)| {
        let is_source = file.ends_with(".go") || file.ends_with(".s") || file == "<autogenerated>";
        is_source && line.parse::<u32>().is_ok()
    })
}

impl Frame {
    fn is_panic(&self) -> bool {
        matches!(&*self.function, "panic" | "runtime.gopanic")
    }

    /// `raft.go:120`
    fn file_and_line(&self) -> Option<&str> {
        self.place.as_ref()?.rsplit('/').next()
    }

    /// The path of the package, and the name in it: `lab/raft` and `(*Raft).send`.
    fn parts(&self) -> (&str, &str) {
        let last = self.function.rfind('/').unwrap_or(0);
        let dot = self.function[last..].find('.').map(|dot| last + dot);
        dot.map_or(("", &self.function), |dot| {
            (&self.function[..dot], &self.function[dot + 1..])
        })
    }

    fn owner(&self) -> Owner {
        let (package, name) = self.parts();
        let file = self.file_and_line().and_then(|place| place.split(':').next());
        let is_of_test = |file: &str| file.ends_with("_test.go") || FILES_OF_TESTS.contains(&file);
        if self.is_panic() || OF_GO.contains(&package.split('/').next().unwrap_or_default()) {
            Owner::Go
        } else if PACKAGES_OF_TESTS.contains(&package.rsplit('/').next().unwrap_or_default())
            || file.is_some_and(is_of_test)
            || ["(*rfsrv)", "(*TracedMutex)"]
                .iter()
                .any(|of_lab| name.starts_with(of_lab))
        {
            Owner::Test
        } else {
            Owner::Program
        }
    }

    /// `` `(*Raft).send` (raft.go:120) ``
    fn words(&self) -> String {
        let (_, name) = self.parts();
        let place = self.file_and_line().map(|place| format!(" ({place})"));
        format!("`{name}`{}", place.unwrap_or_default())
    }
}

/// What the program's own stacks show.
fn observations(stacks: &[Stack]) -> Vec<String> {
    let those = |state: Doing| stacks.iter().filter(move |stack| stack.state == state);
    let places = |state: Doing| {
        let mut seen = BTreeSet::new();
        let all = those(state).filter_map(|stack| Some(stack.frames.first()?.words()));
        let mut all: Vec<String> = all.filter(|place| seen.insert(place.clone())).collect();
        if all.len() > MOST_PLACES + 1 {
            let more = all.drain(MOST_PLACES..).count();
            all.push(format!("{more} other places"));
        }
        Some(listed(all)).filter(|all| !all.is_empty())
    };
    let wait = |state: Doing| match those(state).map(|stack| stack.count).sum() {
        1_usize => "One goroutine waits".into(),
        count => format!("{count} goroutines wait"),
    };
    let locks = places(Doing::Locks).map(|places| {
        let addresses: BTreeSet<&String> = those(Doing::Locks).flat_map(|stack| &stack.locks).collect();
        let lock = match Vec::from_iter(addresses)[..] {
            [] => "a lock".into(),
            [address] => format!("the lock at {address}"),
            ref all => format!("{} locks", all.len()),
        };
        let cause = match those(Doing::Locks).find_map(Stack::panicked) {
            Some(frame) => format!(
                "{} has panicked, and a deferred call waits for the lock. So Go never printed that panic.",
                frame.words()
            ),
            None => "Look for a return without Unlock, a second Lock in one goroutine, or a wait while the lock is held.".into(),
        };
        format!("{} for {lock} in {places}. {cause}", wait(Doing::Locks))
    });
    let sends = places(Doing::Sends).map(|places| {
        let wait = wait(Doing::Sends);
        format!("{wait} to send on a channel in {places}. A sender that holds the lock blocks its server until the value is received.")
    });
    let crash = places(Doing::Crashes).map(|place| format!("The program crashed in {place}."));
    let race = places(Doing::Races).map(|places| format!("Go found a data race in {places}."));
    [crash, locks, sends, race].into_iter().flatten().collect()
}
