//! Records the events of the current step.

use raft_trace::{Event, Seq, TraceEvent, WorldTime};

/// A list that no later step reads, and that is kept only to save allocations. So a clone is a new list.
#[derive(Debug)]
pub(crate) struct Buffer<T>(pub(crate) Vec<T>);

impl<T> Clone for Buffer<T> {
    fn clone(&self) -> Self {
        Buffer(Vec::new())
    }
}

/// What the simulator knows about an event, but the event does not say. Remarks are not part of the trace or its fingerprint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The reply has waited for the disk. This event delivered its request.
    Answers(Seq),
    /// The message is dropped because the steering leaves out its sender or receiver.
    LeftOut,
    /// The message is dropped because its steered sender has stopped.
    SenderStopped,
}

/// The current time, and the events that have happened in the current step.
#[derive(Clone, Debug)]
pub(crate) struct EventRecorder {
    pub(crate) at: WorldTime,
    /// The position of the next event in the trace.
    pub(crate) next: Seq,
    /// The recorded events. During a step this is the caller's list; otherwise it is empty.
    pub(crate) events: Buffer<TraceEvent>,
    /// The remarks on the events of the current or last step, in order.
    pub(crate) remarks: Buffer<(Seq, Remark)>,
}

impl EventRecorder {
    /// Adds a remark on the event that is recorded next.
    pub(crate) fn remark(&mut self, remark: Remark) {
        self.remarks.0.push((self.next, remark));
    }

    /// Records an event that `cause` led to. Returns its position in the trace.
    pub(crate) fn record(&mut self, cause: impl Into<Option<Seq>>, event: Event) -> Seq {
        let seq = self.next;
        self.next = Seq(seq.0 + 1);
        self.events.0.push(TraceEvent {
            seq,
            at: self.at,
            cause: cause.into(),
            event,
        });
        seq
    }
}
