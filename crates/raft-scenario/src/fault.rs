//! The faults of servers, and what ends them. Parser, printer, simplification and the page's controls follow this table.

use raft_trace::Protocol;

macro_rules! faults {
    ($($fault:ident $word:literal $role:ident $disk:ident $group:ident [$($protocol:ident)?] $label:literal $does:literal;)*) => {
        /// What happens to a server, or ends what happened to it. `crash S1 S2` does so to several servers.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum Fault {
            $(#[doc = concat!("`", $word, " S1 S2`: ", $does)] $fault,)*
        }

        impl Fault {
            /// All faults, in the order of their declaration.
            pub const ALL: &[Fault] = &[$(Fault::$fault),*];

            /// The word in the scenario language: `power-off`.
            #[must_use]
            pub const fn word(self) -> &'static str {
                match self { $(Fault::$fault => $word,)* }
            }

            /// Whether it lets servers run again that do not run.
            #[must_use]
            pub const fn ends_another(self) -> bool {
                match self { $(Fault::$fault => matches!(Role::$role, Role::Ends),)* }
            }

            /// Whether the server starts again without data that it had synced.
            #[must_use]
            pub const fn replaces_disk(self) -> bool {
                match self { $(Fault::$fault => matches!(Disk::$disk, Disk::Replaced),)* }
            }

            /// The protocol that alone has it; `None` if all have it.
            #[must_use]
            pub fn protocol(self) -> Option<Protocol> {
                match self { $(Fault::$fault => None$(.or(Some(Protocol::$protocol)))?,)* }
            }
        }

        /// For each fault, the group of its control on the page, its label and its description.
        #[cfg(test)]
        pub(crate) const CONTROLS: &[(Fault, &str, &str, &str)] =
            &[$((Fault::$fault, stringify!($group), $label, $does)),*];
    };
}

enum Role {
    Begins,
    Ends,
}

enum Disk {
    Kept,
    Replaced,
}

// For each fault: its word, whether it begins or ends something, what becomes of the disk, its group of controls, its protocol if only one
// has it, its label, and what happens to the server.
faults! {
    Crash "crash" Begins Kept faults [] "Crash"
        "The process ends. What it has written survives, synced or not.";
    Restart "restart" Ends Kept faults [] "Restart"
        "The server starts again. It first syncs what was written but not synced.";
    PowerOff "power-off" Begins Kept faults [] "Power off"
        "The machine loses power. Unsynced data is lost.";
    PowerOn "power-on" Ends Kept faults [] "Power on"
        "The machine starts again with what is on its disk.";
    Wipe "wipe" Begins Replaced disk [Raft] "Wipe"
        "The server starts again with an empty disk. Raft assumes that disks keep what they acknowledged (Figure 2).";
    Pause "pause" Begins Kept faults [] "Pause"
        "The process stops running. Messages wait; the disk and the clock continue.";
    Freeze "freeze" Begins Kept faults [] "Freeze"
        "The machine and its clock stop, as during a VM migration. After resume its clock is behind.";
    Resume "resume" Ends Kept faults [] "Resume"
        "The process continues. It first handles everything that is due.";
    Backup "backup" Begins Kept disk [Raft] "Back up"
        "Copies what the server’s disk has synced.";
    RestoreBackup "restore-backup" Begins Replaced disk [Raft] "Restore backup"
        "The server starts again with the last copy of its disk. It has forgotten what it promised since then (Figure 2).";
}
