//! QuickJS as a library.

use super::error::Error;
use super::wire::{MEMORY, OURS, STEP_LIMIT, WORDS};
use crate::host::Refusal;
use rquickjs::{ArrayBuffer, Context, Ctx, FromJs, Function, Object, Persistent, Runtime, Value, qjs};
use std::cell::{Cell, RefCell};
use std::ffi::CString;
use std::ptr::NonNull;
use std::rc::Rc;

/// A script of this folder: its text.
macro_rules! script {
    ($file:literal) => {
        include_str!($file)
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

thread_local! {
    /// The key and the scripts of the program that was loaded last. A search runs thousands of worlds with one program, and compiling it takes
    /// longer than such a world.
    static COMPILED: RefCell<Option<(String, Vec<Bytecode>)>> = const { RefCell::new(None) };
}

/// A QuickJS of its own.
pub(super) struct Machine {
    /// `call` and `buffer` of the bridge. They must be dropped before the context.
    bridge: Option<(Persistent<Function<'static>>, Persistent<ArrayBuffer<'static>>)>,
    context: Context,
    /// How often QuickJS has asked in this call whether to go on.
    asked: Rc<Cell<u32>>,
    evaluated: Vec<Bytecode>,
    is_loaded: bool,
}

impl Machine {
    /// A QuickJS that has loaded the program with this key already, if the one before did.
    pub(super) fn new(key: &str) -> Machine {
        let runtime = Runtime::new().expect("memory for QuickJS");
        runtime.set_memory_limit(MEMORY);
        let asked = Rc::new(Cell::new(0));
        let asks = Rc::clone(&asked);
        runtime.set_interrupt_handler(Some(Box::new(move || {
            asks.set(asks.get() + 1);
            asks.get() > STEP_LIMIT
        })));
        let mut machine = Machine {
            bridge: None,
            context: Context::full(&runtime).expect("memory for QuickJS"),
            asked,
            evaluated: Vec::new(),
            is_loaded: false,
        };
        machine.is_loaded = COMPILED.with_borrow(|compiled| {
            let runs = |script: &Bytecode| machine.run(|context| script.run(context)).is_ok();
            compiled
                .as_ref()
                .is_some_and(|(known, scripts)| known == key && scripts.iter().all(runs))
        });
        machine
    }

    /// Whether the program is loaded already.
    pub(super) fn is_loaded(&self) -> bool {
        self.is_loaded
    }

    /// The program is loaded now.
    pub(super) fn loaded(&mut self, key: &str) {
        COMPILED.set(Some((key.to_owned(), std::mem::take(&mut self.evaluated))));
    }

    /// Runs a [`script`] of this folder.
    pub(super) fn include(&mut self, script: &str) -> Result<(), Error> {
        self.evaluate(OURS, script)
    }

    /// Runs a script.
    pub(super) fn evaluate(&mut self, file: &str, script: &str) -> Result<(), Error> {
        let compiled = self.run(|context| Bytecode::of(context, file, script))?;
        self.run(|context| compiled.run(context))?;
        self.evaluated.push(compiled);
        Ok(())
    }

    /// Calls the bridge with these words and this text. Its answer replaces the words.
    pub(super) fn call(
        &mut self,
        _: crate::host::Function,
        words: &mut [i32; WORDS],
        text: Option<&str>,
    ) -> Result<String, Error> {
        let (call, buffer) = match &self.bridge {
            Some(bridge) => bridge.clone(),
            None => {
                let bridge = self.run(|context| {
                    let call: Function = of_bridge(context, "call")?;
                    let buffer: ArrayBuffer = of_bridge(context, "buffer")?;
                    Ok((Persistent::save(context, call), Persistent::save(context, buffer)))
                })?;
                self.bridge.insert(bridge).clone()
            }
        };
        self.run(|context| {
            let buffer = buffer.restore(context)?;
            with_words(&buffer, |shared| copy_words(words, shared))?;
            let answer: Option<String> = call.restore(context)?.call((text,))?;
            with_words(&buffer, |shared| copy_words(shared, words))?;
            Ok(answer.unwrap_or_default())
        })
    }

    fn run<T>(&self, work: impl FnOnce(&Ctx<'_>) -> rquickjs::Result<T>) -> Result<T, Error> {
        self.asked.set(0);
        self.context.with(|context| {
            work(&context).map_err(|_| {
                let exception = context.catch();
                let at_step_limit = self.asked.replace(0) > STEP_LIMIT;
                let describe = of_bridge::<Function>(&context, "describe");
                let description: Option<String> =
                    describe.and_then(|describe| describe.call((exception,))).ok();
                Error::exception(
                    description.as_deref(),
                    at_step_limit || self.asked.get() > STEP_LIMIT,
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

/// A compiled script. `rquickjs` offers that only for modules, whose names other scripts cannot see.
struct Bytecode(Vec<u8>);

impl Bytecode {
    fn of(context: &Ctx<'_>, file: &str, script: &str) -> rquickjs::Result<Bytecode> {
        let (raw, file, text) = (
            context.as_raw().as_ptr(),
            CString::new(file)?,
            format!("{script}\0"),
        );
        let flags = (qjs::JS_EVAL_FLAG_STRICT | qjs::JS_EVAL_FLAG_COMPILE_ONLY) as i32;
        // SAFETY: both texts end with a zero. `Value` releases the compiled script. QuickJS returns `size` bytes, or null.
        unsafe {
            let compiled = qjs::JS_Eval(raw, text.as_ptr().cast(), script.len() as _, file.as_ptr(), flags);
            let compiled = Value::from_raw(context.clone(), checked(compiled)?);
            let mut size = 0;
            let bytes = qjs::JS_WriteObject(
                raw,
                &mut size,
                compiled.as_raw(),
                qjs::JS_WRITE_OBJ_BYTECODE as i32,
            );
            if bytes.is_null() {
                return Err(rquickjs::Error::Exception);
            }
            let copy = std::slice::from_raw_parts(bytes, size as usize).to_vec();
            qjs::js_free(raw, bytes.cast());
            Ok(Bytecode(copy))
        }
    }

    fn run(&self, context: &Ctx<'_>) -> rquickjs::Result<()> {
        let (raw, flags) = (context.as_raw().as_ptr(), qjs::JS_READ_OBJ_BYTECODE as i32);
        // SAFETY: this QuickJS has written the bytes, in `of`. `JS_EvalFunction` releases the script.
        unsafe {
            let script = checked(qjs::JS_ReadObject(raw, self.0.as_ptr(), self.0.len() as _, flags))?;
            qjs::JS_FreeValue(raw, checked(qjs::JS_EvalFunction(raw, script))?);
        }
        Ok(())
    }
}

fn checked(value: qjs::JSValue) -> rquickjs::Result<qjs::JSValue> {
    // SAFETY: it reads only the tag of the value.
    match unsafe { qjs::JS_IsException(value) } {
        true => Err(rquickjs::Error::Exception),
        false => Ok(value),
    }
}
