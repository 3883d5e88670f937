//! The deadline of a call, natively. The step limit bounds no time: QuickJS does not count the work inside its built-in functions, and many of
//! them never ask whether to go on. Nothing stops such a function from outside, so a thread watches the calls and ends the whole process.
#![allow(clippy::disallowed_methods, reason = "the watchdog is a thread that sleeps")]

use super::engine::Script;
use super::error::Error;
use crate::host::{Call, CallError, Effects, Function, Host, Refusal, Runner};
use crate::stopwatch::{Stopwatch, TICK};
use raft_scenario::Program;
use std::panic::RefUnwindSafe;
use std::sync::{Arc, Mutex, MutexGuard, Once, PoisonError, Weak};
use std::time::Duration;

/// How long a call may usually take. `www/base/engine/quickjs.ts` has the same time.
pub const DEADLINE: Duration = Duration::from_secs(3);

/// The same program in JavaScript, with a deadline for each call and for loading it.
///
/// If a call takes longer, another thread calls `refuse`, and ends the process with the status that it returns. The late call never returns
/// to its world, so the deadline is never part of a run.
#[must_use]
pub fn with_deadline(
    program: Program,
    limit: Duration,
    refuse: impl Fn(&Refusal) -> i32 + Send + Sync + RefUnwindSafe + 'static,
) -> Program {
    let refuse = Box::new(refuse);
    let deadline = Arc::new(Deadline { limit, refuse });
    let engine = move |program: &Program| {
        let watch = Watch::begin(Arc::clone(&deadline));
        let unloaded = Script::unloaded(program, false);
        let script = watch.during(Function::Start, || unloaded.loaded());
        Host::engine(program, Guarded { script, watch })
    };
    Program {
        engine: Arc::new(engine),
        ..program
    }
}

struct Deadline {
    limit: Duration,
    refuse: Box<dyn Fn(&Refusal) -> i32 + Send + Sync + RefUnwindSafe>,
}

/// What the watchdog knows about one world.
struct Watch {
    deadline: Arc<Deadline>,
    running: Mutex<Option<Running>>,
}

/// A call that has not returned yet.
struct Running {
    function: Function,
    /// It starts when the watchdog first sees the call. So the usual call reads no clock.
    stopwatch: Option<Stopwatch>,
}

static WATCHES: Mutex<Vec<Weak<Watch>>> = Mutex::new(Vec::new());
static WATCHDOG: Once = Once::new();

impl Watch {
    fn begin(deadline: Arc<Deadline>) -> Arc<Watch> {
        let running = Mutex::default();
        let watch = Arc::new(Watch { deadline, running });
        locked(&WATCHES).push(Arc::downgrade(&watch));
        WATCHDOG.call_once(|| drop(std::thread::spawn(watchdog)));
        watch
    }

    fn during<T>(&self, function: Function, call: impl FnOnce() -> T) -> T {
        let stopwatch = None;
        *locked(&self.running) = Some(Running { function, stopwatch });
        let result = call();
        *locked(&self.running) = None;
        result
    }

    /// Keeps the lock while it refuses, so that a call cannot return at the last moment.
    fn check(&self) {
        let Deadline { limit, refuse } = &*self.deadline;
        if let Some(Running { function, stopwatch }) = &mut *locked(&self.running)
            && stopwatch.get_or_insert_with(Stopwatch::start).elapsed() >= *limit
        {
            let (subject, seconds) = (function.subject(), limit.as_secs_f64());
            let refusal = Refusal(format!("{subject} did not end within {seconds} s.").into());
            std::process::exit(refuse(&refusal));
        }
    }
}

fn watchdog() {
    loop {
        std::thread::sleep(TICK);
        locked(&WATCHES).retain(|watch| watch.upgrade().inspect(|watch| watch.check()).is_some());
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A program whose calls the watchdog sees.
struct Guarded {
    script: Script,
    watch: Arc<Watch>,
}

impl Runner for Guarded {
    type Error = Error;

    fn call(
        &mut self,
        state: u32,
        call: &Call<'_>,
        effects: &mut Effects<'_>,
        printed: &mut Vec<String>,
    ) -> Result<(), Error> {
        let run = || self.script.call(state, call, effects, printed);
        self.watch.during(call.function, run)
    }

    /// A copy runs the getters in a state.
    fn copy(&mut self, from: u32, to: u32) {
        self.watch.during(Function::Start, || self.script.copy(from, to));
    }

    fn explain(&self, call: &Call<'_>, error: Error) -> CallError {
        self.script.explain(call, error)
    }
}
