//! The answer to the question what becomes of an entry. Scenarios expect it, and `raft-outlook` finds it.

/// What becomes of an entry if all servers start again from their disks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Fate {
    /// No server without it can ever win.
    Safe,
    /// It depends on who wins.
    CanBeLost,
    /// No server with it can ever win.
    WillBeLost,
}

impl Fate {
    /// Its word in scenarios.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Fate::Safe => "safe",
            Fate::CanBeLost => "can-be-lost",
            Fate::WillBeLost => "will-be-lost",
        }
    }
}
