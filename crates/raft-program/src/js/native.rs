//! QuickJS as a library.

use super::error::Error;
use super::heap::Heap;
use super::wire::{MEMORY, OURS, WORDS};
use crate::host::Refusal;
use rquickjs::context::EvalOptions;
use rquickjs::{ArrayBuffer, Context, Ctx, FromJs, Function, Object, Persistent, Runtime, Value};
use std::cell::{Cell, RefCell};
use std::ptr::NonNull;
use std::rc::Rc;

/// A script in `www/generated/`: its text.
macro_rules! script {
    ($file:literal) => {
        include_str!(concat!("../../../../www/generated/", $file))
    };
}
pub(super) use script;

/// Whether programs can run. Here they always can.
#[must_use]
pub fn is_loaded() -> bool {
    true
}

/// Does work that runs programs. Here it is never refused, because the watchdog ends the whole process.
pub fn unless_refused<T>(work: impl FnOnce() -> T) -> Result<T, Refusal> {
    Ok(work())
}

/// How many QuickJS wait for another world.
const MOST_IDLE: usize = 8;

thread_local! {
    /// Each is as it was when it had loaded its program, and the last one was used last. A search runs thousands of worlds with one program, and
    /// loading it takes longer than such a world.
    static IDLE: RefCell<Vec<QuickJs>> = const { RefCell::new(Vec::new()) };
}

/// A QuickJS of its own. It is `None` only while it is dropped.
pub(super) struct Machine(Option<QuickJs>);

struct QuickJs {
    /// Stands for its program.
    key: String,
    /// `call` and `buffer` of the bridge, once the program is loaded. They must be dropped before the context.
    bridge: Option<(Persistent<Function<'static>>, Persistent<ArrayBuffer<'static>>)>,
    context: Context,
    heap: Heap,
    /// How often QuickJS has asked in this call whether to go on.
    asked: Rc<Cell<u32>>,
    step_limit: u32,
}

impl Machine {
    /// A QuickJS that has loaded the program with this key already, if an earlier one did. It stops a call after `step_limit` times 10,000 steps.
    pub(super) fn new(key: &str, step_limit: u32) -> Machine {
        let idle = IDLE.with_borrow_mut(|idle| {
            let place = idle.iter().rposition(|one| one.key == key);
            place.map(|place| idle.remove(place))
        });
        Machine(Some(idle.unwrap_or_else(|| QuickJs::new(key, step_limit))))
    }

    fn quickjs(&mut self) -> &mut QuickJs {
        self.0.as_mut().expect("the machine is not dropped")
    }

    /// Whether the program is loaded already.
    pub(super) fn is_loaded(&self) -> bool {
        self.0.as_ref().is_some_and(|quickjs| quickjs.bridge.is_some())
    }

    /// The program is loaded now. Later worlds with this QuickJS begin here.
    pub(super) fn loaded(&mut self) {
        let quickjs = self.quickjs();
        let bridge = quickjs.run(|context| {
            let call: Function = of_bridge(context, "call")?;
            let buffer: ArrayBuffer = of_bridge(context, "buffer")?;
            Ok((Persistent::save(context, call), Persistent::save(context, buffer)))
        });
        quickjs.bridge = bridge.ok();
        quickjs.heap.keep();
    }

    /// Runs a [`script`].
    pub(super) fn include(&mut self, script: &str) -> Result<(), Error> {
        self.evaluate(OURS, script)
    }

    /// Runs a script in strict mode.
    pub(super) fn evaluate(&mut self, file: &str, script: &str) -> Result<(), Error> {
        let mut options = EvalOptions::default();
        options.filename = Some(file.to_owned());
        self.quickjs()
            .run(|context| context.eval_with_options::<Value, _>(script, options).map(drop))
    }

    /// Calls the bridge with these words and this text. Its answer replaces the words.
    pub(super) fn call(
        &mut self,
        _: crate::host::Function,
        words: &mut [i32; WORDS],
        text: Option<&str>,
    ) -> Result<String, Error> {
        let quickjs = &*self.quickjs();
        quickjs.run(|context| {
            let (call, buffer) = quickjs.bridge.clone().ok_or(rquickjs::Error::Unknown)?;
            let buffer = buffer.restore(context)?;
            with_words(&buffer, |shared| copy_words(words, shared))?;
            let answer: Option<String> = call.restore(context)?.call((text,))?;
            with_words(&buffer, |shared| copy_words(shared, words))?;
            Ok(answer.unwrap_or_default())
        })
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        let Some(quickjs) = self.0.take().filter(|quickjs| quickjs.bridge.is_some()) else {
            return;
        };
        // SAFETY: no JavaScript runs, and Rust holds the same values of this QuickJS as in `loaded`: the context and the bridge.
        unsafe { quickjs.heap.restore() };
        // A thread that ends needs no further QuickJS.
        let _ = IDLE.try_with(|idle| {
            let mut idle = idle.borrow_mut();
            if idle.len() == MOST_IDLE {
                idle.remove(0);
            }
            idle.push(quickjs);
        });
    }
}

impl QuickJs {
    fn new(key: &str, step_limit: u32) -> QuickJs {
        let heap = Heap::default();
        let runtime = Runtime::new_with_alloc(heap.clone()).expect("memory for QuickJS");
        runtime.set_memory_limit(MEMORY);
        let asked = Rc::new(Cell::new(0));
        let asks = Rc::clone(&asked);
        runtime.set_interrupt_handler(Some(Box::new(move || {
            asks.set(asks.get() + 1);
            asks.get() > step_limit
        })));
        QuickJs {
            key: key.to_owned(),
            bridge: None,
            context: Context::full(&runtime).expect("memory for QuickJS"),
            heap,
            asked,
            step_limit,
        }
    }

    fn run<T>(&self, work: impl FnOnce(&Ctx<'_>) -> rquickjs::Result<T>) -> Result<T, Error> {
        self.asked.set(0);
        self.context.with(|context| {
            work(&context).map_err(|_| {
                let exception = context.catch();
                let at_step_limit = self.asked.replace(0) > self.step_limit;
                let describe = of_bridge::<Function>(&context, "describe");
                let description: Option<String> =
                    describe.and_then(|describe| describe.call((exception,))).ok();
                Error::exception(
                    description.as_deref(),
                    at_step_limit || self.asked.get() > self.step_limit,
                )
            })
        })
    }
}

fn of_bridge<'js, T: FromJs<'js>>(context: &Ctx<'js>, name: &str) -> rquickjs::Result<T> {
    context.globals().get::<_, Object>("raftBridge")?.get(name)
}

fn copy_words(from: &[i32; WORDS], to: &mut [i32; WORDS]) {
    let used = (from[0] as usize).clamp(1, WORDS);
    to[..used].copy_from_slice(&from[..used]);
}

/// Lends the memory of the bridge's words to `work`, which must run no JavaScript. A program could detach it, so it is looked up each time.
fn with_words(buffer: &ArrayBuffer<'_>, work: impl FnOnce(&mut [i32; WORDS])) -> rquickjs::Result<()> {
    let bytes = buffer
        .as_raw()
        .filter(|bytes| bytes.len() == size_of::<[i32; WORDS]>());
    let words = bytes
        .map(NonNull::cast::<[i32; WORDS]>)
        .filter(|words| words.is_aligned());
    // SAFETY: size and alignment are checked, `buffer` keeps the memory alive, and nothing else uses it while no JavaScript runs.
    work(unsafe { words.ok_or(rquickjs::Error::Unknown)?.as_mut() });
    Ok(())
}
