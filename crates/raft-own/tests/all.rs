//! The tests of recorded calls. Those of the course and of libraries start `raft`, so they are in raft-cli.

mod calls;
