//! Sockets: one listener, and one sender for each other server.
//!
//! One port serves both servers and clients. A server that connects first sends `server` and then its messages, each with its length in
//! front. It gets no answers on that connection. Every other connection is a client's and consists of lines.

use super::Event;
use super::codec::{Codec, length};
use raft_playground_core::Message;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::mpsc::{self, Receiver, Sender, SyncSender};
use std::thread;
use std::time::Duration;

const HELLO: &str = "server";
/// Longer frames are rejected, so that foreign data cannot make the server allocate too much memory.
const MAX_FRAME: usize = 64 << 20;
/// The room in a frame for a snapshot's data, or for the commands of one AppendEntries. The rest is for the message's other fields.
pub(crate) const MAX_DATA: usize = MAX_FRAME - (1 << 20);
/// The maximum number of entries in one AppendEntries.
pub(crate) const MAX_ENTRIES: u32 = 64;
/// The maximum length of a client's line. Longer commands might not fit into a frame, and would then block the log for good.
pub(crate) const MAX_REQUEST: usize = MAX_DATA / MAX_ENTRIES as usize;
/// How many messages may wait for a slow server. Further messages are dropped, because Raft repeats the ones that are still needed.
const QUEUE: usize = 1_024;
/// How long a client waits for an answer.
const ANSWER: Duration = Duration::from_secs(5);
const CONNECT: Duration = Duration::from_millis(200);
/// How long a write may make no progress. A server that loses power does not close its connections, and TCP takes minutes to give up.
const WRITE: Duration = Duration::from_secs(1);

/// Accepts connections, with one thread each, and forwards what they send.
pub(crate) fn listen(listener: TcpListener, events: Sender<Event>) {
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let events = events.clone();
            thread::spawn(move || {
                // An error ends only this connection.
                if let Err(error) = serve(stream, &events)
                    && error.kind() == io::ErrorKind::InvalidData
                {
                    eprintln!("closing a connection: {error}");
                }
            });
        }
    });
}

fn serve(mut stream: TcpStream, events: &Sender<Event>) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let mut reader = BufReader::new(stream.try_clone()?);
    loop {
        let mut line = Vec::new();
        let size = (&mut reader)
            .take(MAX_REQUEST as u64)
            .read_until(b'\n', &mut line)?;
        if size == 0 {
            return Ok(());
        }
        if size == MAX_REQUEST && !line.ends_with(b"\n") {
            reader.skip_until(b'\n')?;
            writeln!(stream, "too long")?;
            continue;
        }
        let line = String::from_utf8(line).map_err(|_| invalid("a request is not UTF-8"))?;
        if line.trim_end() == HELLO {
            return receive(reader, events);
        }
        let (answer, answered) = mpsc::channel();
        let request = line.trim_end().to_owned();
        if events.send(Event::Client { request, answer }).is_err() {
            return Ok(());
        }
        // There is no answer if the outcome of the request is unknown or takes too long.
        let text = answered
            .recv_timeout(ANSWER)
            .unwrap_or_else(|_| "unknown".to_owned());
        writeln!(stream, "{text}")?;
    }
}

fn invalid(reason: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, reason)
}

fn receive(mut reader: impl Read, events: &Sender<Event>) -> io::Result<()> {
    loop {
        let mut size = [0; 4];
        reader.read_exact(&mut size)?;
        let size = u32::from_le_bytes(size);
        if size > length(MAX_FRAME) {
            return Err(invalid(&format!("a message of {size} bytes is too long")));
        }
        let mut frame = Vec::new();
        (&mut reader).take(u64::from(size)).read_to_end(&mut frame)?;
        let message =
            Message::decoded(&frame).ok_or_else(|| invalid("a message is incomplete or malformed"))?;
        if events.send(Event::Message(message)).is_err() {
            return Ok(());
        }
    }
}

/// The sender for one other server.
pub(crate) struct Peer(SyncSender<Vec<u8>>);

impl Peer {
    pub(crate) fn new(address: SocketAddr) -> Peer {
        let (sender, frames) = mpsc::sync_channel(QUEUE);
        thread::spawn(move || deliver(address, &frames));
        Peer(sender)
    }

    /// Queues a message. Drops it if the queue is full.
    pub(crate) fn send(&self, message: &Message) {
        let body = message.encoded();
        let mut frame = length(body.len()).encoded();
        frame.extend(body);
        let _ = self.0.try_send(frame);
    }
}

/// Sends frames one after the other, and connects when necessary. Frames that cannot be sent are lost.
fn deliver(address: SocketAddr, frames: &Receiver<Vec<u8>>) {
    let mut connection = None;
    for frame in frames {
        if connection.is_none() {
            connection = connect(address).ok();
        }
        let sent = connection
            .as_mut()
            .is_some_and(|stream| stream.write_all(&frame).is_ok());
        if !sent {
            connection = None;
        }
    }
}

fn connect(address: SocketAddr) -> io::Result<TcpStream> {
    let mut stream = TcpStream::connect_timeout(&address, CONNECT)?;
    stream.set_nodelay(true)?;
    stream.set_write_timeout(Some(WRITE))?;
    writeln!(stream, "{HELLO}")?;
    Ok(stream)
}
