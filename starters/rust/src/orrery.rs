//! A small library for writing a node that runs under Orrery or Maelstrom.
//!
//! One thread reads the node's input. It hands each reply to the call that waits for it, and puts
//! every other message into a channel. A handler may therefore block in `rpc`, although the next
//! request then waits. Threads, timers and clocks come from the standard library, and Orrery
//! simulates them.

#![allow(dead_code)] // Few programs use the whole library.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::{json, Value};
use std::collections::hash_map::RandomState;
use std::collections::HashMap;
use std::hash::{BuildHasher, Hasher};
use std::io::{self, Write};
use std::sync::mpsc::{channel, Receiver, Sender};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

// After these two errors, the operation may or may not have taken effect.
pub const TIMEOUT: u32 = 0;
pub const CRASH: u32 = 13;
// These errors promise that the operation did not take effect and never will.
pub const NOT_SUPPORTED: u32 = 10;
pub const TEMPORARILY_UNAVAILABLE: u32 = 11;
pub const MALFORMED_REQUEST: u32 = 12;
pub const ABORT: u32 = 14;
pub const KEY_DOES_NOT_EXIST: u32 = 20;
pub const KEY_ALREADY_EXISTS: u32 = 21;
pub const PRECONDITION_FAILED: u32 = 22;
pub const TXN_CONFLICT: u32 = 30;

const SERVICE_TIMEOUT: Duration = Duration::from_secs(1);

/// An incoming message.
#[derive(Clone, Debug, Deserialize)]
pub struct Message {
    pub src: String,
    pub body: Value,
}

impl Message {
    /// Returns the body's `type` field.
    pub fn kind(&self) -> &str {
        self.body["type"].as_str().unwrap_or("")
    }

    /// Decodes a field of the body. Use an `Option` for a field that may be missing.
    #[track_caller]
    pub fn get<T: DeserializeOwned>(&self, field: &str) -> T {
        match T::deserialize(&self.body[field]) {
            Ok(value) => value,
            Err(error) => panic!("cannot decode \"{field}\" in {}: {error}", self.body),
        }
    }

    fn into_result(self) -> Result<Message, Error> {
        if self.kind() != "error" {
            return Ok(self);
        }
        Err(Error {
            code: self.get("code"),
            text: self.get::<Option<String>>("text").unwrap_or_default(),
        })
    }
}

#[derive(Clone, Debug)]
pub struct Error {
    pub code: u32,
    pub text: String,
}

/// The requests that still wait for their replies, by `msg_id`.
struct Calls {
    last_id: u64,
    waiting: HashMap<u64, Sender<Message>>,
}

pub struct Node {
    pub id: String,
    /// All nodes.
    pub ids: Vec<String>,
    /// All nodes except this one.
    pub peers: Vec<String>,
    calls: Mutex<Calls>,
}

impl Node {
    /// Waits for `init`, and returns the node and its incoming requests. The first request is
    /// `init` itself, so that the program can recover from the disk before it replies.
    pub fn start() -> (Arc<Node>, Receiver<Message>) {
        let mut early = Vec::new();
        let init = loop {
            match read_message() {
                Some(message) if message.kind() == "init" => break message,
                Some(message) => early.push(message),
                None => std::process::exit(0),
            }
        };
        let (id, ids): (String, Vec<String>) = (init.get("node_id"), init.get("node_ids"));
        let node = Arc::new(Node {
            peers: ids.iter().filter(|other| **other != id).cloned().collect(),
            id,
            ids,
            calls: Mutex::new(Calls {
                // A random start keeps a late reply from matching a request sent after a restart.
                last_id: (random() * 1e6) as u64 * 1000,
                waiting: HashMap::new(),
            }),
        });
        let (requests, receiver) = channel();
        let reader = Arc::clone(&node);
        thread::spawn(move || {
            let later = std::iter::from_fn(read_message);
            for message in std::iter::once(init).chain(early).chain(later) {
                reader.deliver(message, &requests);
            }
        });
        (node, receiver)
    }

    /// Sends a message and expects no reply. The network may lose the message.
    pub fn send(&self, dest: &str, body: impl Serialize) {
        let line = format!("{}\n", json!({"src": self.id, "dest": dest, "body": body}));
        // The write fails only if the test is over.
        let _ = io::stdout().write_all(line.as_bytes());
    }

    /// Answers a request, unless it came from `send`. The type defaults to the request's type
    /// followed by `_ok`.
    pub fn reply(&self, request: &Message, body: impl Serialize) {
        if let Some(id) = request.body.get("msg_id") {
            let mut body = json!(body);
            body["in_reply_to"] = id.clone();
            if body["type"].is_null() {
                body["type"] = json!(format!("{}_ok", request.kind()));
            }
            self.send(&request.src, body);
        }
    }

    pub fn reply_error(&self, request: &Message, code: u32, text: &str) {
        let body = json!({"type": "error", "code": code, "text": text});
        self.reply(request, body);
    }

    /// Accepts `init`, and rejects any other request that the program has no handler for.
    pub fn reply_by_default(&self, request: &Message) {
        if request.kind() == "init" {
            return self.reply(request, json!({}));
        }
        let text = format!("{} has no handler for {:?}", self.id, request.kind());
        eprintln!("{text}");
        self.reply_error(request, NOT_SUPPORTED, &text);
    }

    /// Sends a request once, and waits for its reply.
    pub fn rpc(&self, dest: &str, body: impl Serialize, timeout: Duration) -> Reply {
        match self.rpc_all(&[dest], body, timeout).next() {
            Some(reply) => reply.into_result(),
            None => Err(Error {
                code: TIMEOUT,
                text: format!("{dest} did not reply in time"),
            }),
        }
    }

    /// Sends a request once to each destination. The result yields the replies as they arrive,
    /// errors too, until all have arrived or the time is up. Stop early to wait only for a quorum.
    pub fn rpc_all(
        &self,
        dests: &[impl AsRef<str>],
        body: impl Serialize,
        timeout: Duration,
    ) -> Replies<'_> {
        let (sender, receiver) = channel();
        let mut body = json!(body);
        let mut ids = Vec::new();
        for dest in dests {
            let mut calls = self.calls.lock().unwrap();
            calls.last_id += 1;
            let id = calls.last_id;
            calls.waiting.insert(id, sender.clone());
            drop(calls);
            body["msg_id"] = json!(id);
            self.send(dest.as_ref(), &body);
            ids.push(id);
        }
        Replies {
            node: self,
            ids,
            receiver,
            deadline: Instant::now().checked_add(timeout),
        }
    }

    /// Reads from `lin-kv`, `seq-kv` or `lww-kv`. The reply has a `value`, or the error is
    /// `KEY_DOES_NOT_EXIST`.
    pub fn kv_read(&self, service: &str, key: impl Serialize) -> Reply {
        let body = json!({"type": "read", "key": key});
        self.rpc(service, body, SERVICE_TIMEOUT)
    }

    pub fn kv_write(&self, service: &str, key: impl Serialize, value: impl Serialize) -> Reply {
        let body = json!({"type": "write", "key": key, "value": value});
        self.rpc(service, body, SERVICE_TIMEOUT)
    }

    /// Replaces `from` with `to`, or fails with `PRECONDITION_FAILED`. With `create`, a missing key
    /// is set to `to`.
    pub fn kv_cas<T: Serialize>(
        &self,
        service: &str,
        key: impl Serialize,
        from: T,
        to: T,
        create: bool,
    ) -> Reply {
        let body = json!({
            "type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": create,
        });
        self.rpc(service, body, SERVICE_TIMEOUT)
    }

    /// Gets a reply with the next number from the `lin-tso` service in `ts`.
    pub fn timestamp(&self) -> Reply {
        self.rpc("lin-tso", json!({"type": "ts"}), SERVICE_TIMEOUT)
    }

    /// Adds a value to the node's own log, which survives crashes, and returns once the value is
    /// durable. Maelstrom does not have this service.
    #[track_caller]
    pub fn disk_append(&self, value: impl Serialize) {
        self.use_disk(json!({"type": "append", "value": value}));
    }

    /// Replaces all values with this one, atomically, and returns once that is durable.
    #[track_caller]
    pub fn disk_replace(&self, value: impl Serialize) {
        self.use_disk(json!({"type": "append", "value": value, "replace": true}));
    }

    /// Returns all appended values, oldest first.
    #[track_caller]
    pub fn disk_load<T: DeserializeOwned>(&self) -> Vec<T> {
        self.use_disk(json!({"type": "load"})).get("values")
    }

    /// Shows the node's current state in Orrery's inspector.
    pub fn state(&self, state: impl Serialize) {
        log_line(format!("@state {}\n", json!(state)));
    }

    /// Adds a named event to Orrery's timeline.
    pub fn event(&self, kind: &str, fields: impl Serialize) {
        let mut event = json!(fields);
        event["type"] = json!(kind);
        log_line(format!("@event {event}\n"));
    }

    #[track_caller]
    fn use_disk(&self, body: Value) -> Message {
        match self.rpc("disk", body, Duration::MAX) {
            Ok(reply) => reply,
            Err(error) => panic!("the disk refused a request: {}", error.text),
        }
    }

    fn deliver(&self, message: Message, requests: &Sender<Message>) {
        // A send fails if the receiver no longer waits, and the message is then dropped.
        match message.body["in_reply_to"].as_u64() {
            None => drop(requests.send(message)),
            Some(id) => {
                let call = self.calls.lock().unwrap().waiting.remove(&id);
                drop(call.map(|call| call.send(message)));
            }
        }
    }
}

pub type Reply = Result<Message, Error>;

/// The replies to `Node::rpc_all`.
pub struct Replies<'a> {
    node: &'a Node,
    ids: Vec<u64>,
    receiver: Receiver<Message>,
    deadline: Option<Instant>,
}

impl Iterator for Replies<'_> {
    type Item = Message;

    fn next(&mut self) -> Option<Message> {
        match self.deadline {
            Some(deadline) => {
                let left = deadline.saturating_duration_since(Instant::now());
                self.receiver.recv_timeout(left).ok()
            }
            None => self.receiver.recv().ok(),
        }
    }
}

impl Drop for Replies<'_> {
    fn drop(&mut self) {
        let mut calls = self.node.calls.lock().unwrap();
        for id in &self.ids {
            calls.waiting.remove(id);
        }
    }
}

/// Returns a number in [0, 1). The standard library keys each hasher randomly, and the simulator
/// seeds those keys.
pub fn random() -> f64 {
    (RandomState::new().build_hasher().finish() >> 11) as f64 / (1u64 << 53) as f64
}

fn read_message() -> Option<Message> {
    let mut line = String::new();
    io::stdin().read_line(&mut line).ok().filter(|n| *n > 0)?;
    Some(serde_json::from_str(&line).expect("each input line is a message"))
}

/// Writes the line with one system call, whereas `eprintln!` makes one for each of its parts.
fn log_line(line: String) {
    let _ = io::stderr().write_all(line.as_bytes());
}
