//! A deterministic async runtime for openraft. Each server has its own tasks and timers, and time moves only when an event says so.

use futures::channel::oneshot;
use futures::executor::{LocalPool, LocalSpawner};
use futures::future::{FutureExt, LocalBoxFuture};
use futures::task::LocalSpawnExt;
use openraft::{AsyncRuntime, TokioRuntime};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use std::cell::RefCell;
use std::ops::{Add, AddAssign, Sub, SubAssign};
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll};
use std::time::Duration;

thread_local! {
    /// The server whose tasks are running. The functions of `AsyncRuntime` have no `self` to tell.
    static CURRENT: RefCell<Option<Rc<RefCell<Scheduler>>>> = const { RefCell::new(None) };
}

struct Scheduler {
    now: Millis,
    timers: Vec<(Millis, oneshot::Sender<()>)>,
    rng: StdRng,
    spawner: LocalSpawner,
}

fn with_current<T>(action: impl FnOnce(&mut Scheduler) -> T) -> T {
    CURRENT.with_borrow(|current| action(&mut current.as_ref().expect("a running server").borrow_mut()))
}

/// Runs the tasks of one server.
pub struct Executor {
    pool: LocalPool,
    scheduler: Rc<RefCell<Scheduler>>,
}

impl Executor {
    pub fn new(seed: u64) -> Executor {
        let pool = LocalPool::new();
        let scheduler = Rc::new(RefCell::new(Scheduler {
            now: Millis(0),
            timers: Vec::new(),
            rng: StdRng::seed_from_u64(seed),
            spawner: pool.spawner(),
        }));
        Executor { pool, scheduler }
    }

    /// Makes this server the current one, advances its clock, and fires the timers that are due.
    pub fn enter(&mut self, now_ms: i64) {
        CURRENT.set(Some(Rc::clone(&self.scheduler)));
        let mut scheduler = self.scheduler.borrow_mut();
        // openraft requires a monotonic clock, but a scenario can set the clock back.
        let now = scheduler.now.max(Millis(now_ms));
        scheduler.now = now;
        for (_, timer) in scheduler.timers.extract_if(.., |(deadline, _)| *deadline <= now) {
            let _ = timer.send(());
        }
    }

    pub fn block_on<T>(&mut self, task: impl Future<Output = T>) -> T {
        self.pool.run_until(task)
    }

    /// Runs until every task waits. Returns the deadline of the next timer.
    pub fn run(&mut self) -> Option<i64> {
        self.pool.run_until_stalled();
        let timers = &mut self.scheduler.borrow_mut().timers;
        timers.retain(|(_, timer)| !timer.is_canceled());
        timers.iter().map(|(deadline, _)| deadline.0).min()
    }
}

/// Starts a task on the current server.
pub fn spawn(task: impl Future<Output = ()> + 'static) {
    with_current(|scheduler| scheduler.spawner.spawn_local(task)).expect("a running executor");
}

#[derive(Debug, Default, PartialEq, Eq)]
pub struct SimulatedRuntime;

impl AsyncRuntime for SimulatedRuntime {
    type JoinError = oneshot::Canceled;
    type JoinHandle<T: 'static> = oneshot::Receiver<T>;
    type Sleep = LocalBoxFuture<'static, ()>;
    type Instant = Millis;
    type TimeoutError = &'static str;
    type Timeout<R, F: Future<Output = R>> = Timeout<F>;
    type ThreadLocalRng = StdRng;
    // tokio's channels work without its runtime.
    type OneshotSender<T> = <TokioRuntime as AsyncRuntime>::OneshotSender<T>;
    type OneshotReceiver<T> = <TokioRuntime as AsyncRuntime>::OneshotReceiver<T>;
    type OneshotReceiverError = <TokioRuntime as AsyncRuntime>::OneshotReceiverError;

    fn spawn<F: Future + 'static>(task: F) -> Self::JoinHandle<F::Output> {
        let (sender, result) = oneshot::channel();
        spawn(async move { drop(sender.send(task.await)) });
        result
    }

    fn sleep(duration: Duration) -> Self::Sleep {
        Self::sleep_until(now() + duration)
    }

    fn sleep_until(deadline: Millis) -> Self::Sleep {
        if deadline <= now() {
            return Box::pin(async {});
        }
        let (timer, fired) = oneshot::channel();
        with_current(|scheduler| scheduler.timers.push((deadline, timer)));
        Box::pin(fired.map(drop))
    }

    fn timeout<R, F: Future<Output = R>>(duration: Duration, task: F) -> Timeout<F> {
        Self::timeout_at(now() + duration, task)
    }

    fn timeout_at<R, F: Future<Output = R>>(deadline: Millis, task: F) -> Timeout<F> {
        Timeout {
            task: Box::pin(task),
            timer: Self::sleep_until(deadline),
        }
    }

    /// A panic ends the whole process, so no task sees one.
    fn is_panic(_: &Self::JoinError) -> bool {
        false
    }

    fn thread_rng() -> StdRng {
        with_current(|scheduler| StdRng::seed_from_u64(scheduler.rng.r#gen()))
    }

    fn oneshot<T>() -> (Self::OneshotSender<T>, Self::OneshotReceiver<T>) {
        TokioRuntime::oneshot()
    }
}

pub struct Timeout<F> {
    task: Pin<Box<F>>,
    timer: LocalBoxFuture<'static, ()>,
}

impl<F: Future> Future for Timeout<F> {
    type Output = Result<F::Output, &'static str>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        if let Poll::Ready(result) = self.task.poll_unpin(context) {
            return Poll::Ready(Ok(result));
        }
        self.timer.poll_unpin(context).map(|()| Err("timed out"))
    }
}

/// A reading of a server's clock. It is signed because openraft subtracts timeouts from times close to 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Millis(i64);

fn now() -> Millis {
    with_current(|scheduler| scheduler.now)
}

impl openraft::Instant for Millis {
    fn now() -> Millis {
        now()
    }
}

impl Add<Duration> for Millis {
    type Output = Millis;

    fn add(self, duration: Duration) -> Millis {
        Millis(self.0 + duration.as_millis() as i64)
    }
}

impl Sub<Duration> for Millis {
    type Output = Millis;

    fn sub(self, duration: Duration) -> Millis {
        Millis(self.0 - duration.as_millis() as i64)
    }
}

impl Sub for Millis {
    type Output = Duration;

    fn sub(self, earlier: Millis) -> Duration {
        Duration::from_millis((self.0 - earlier.0).max(0) as u64)
    }
}

impl AddAssign<Duration> for Millis {
    fn add_assign(&mut self, duration: Duration) {
        *self = *self + duration;
    }
}

impl SubAssign<Duration> for Millis {
    fn sub_assign(&mut self, duration: Duration) {
        *self = *self - duration;
    }
}
