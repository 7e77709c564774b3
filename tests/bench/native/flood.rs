//! The state machine that both Rust nodes share. Each method returns the lines to print.

use serde_json::{json, Value};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct Flood {
    neighbors: Vec<Value>,
    values: BTreeSet<u64>,
    last_id: u64,
    unacknowledged: BTreeMap<u64, String>,
}

impl Flood {
    pub fn handle(&mut self, line: &str) -> String {
        let message: Value = serde_json::from_str(line).unwrap();
        let (src, me, body) = (&message["src"], &message["dest"], &message["body"]);
        let kind = body["type"].as_str().unwrap();
        let mut reply = json!({"type": format!("{kind}_ok"), "in_reply_to": body["msg_id"]});
        let mut output = String::new();
        match kind {
            "broadcast_ok" => {
                let id = body["in_reply_to"].as_u64().unwrap();
                self.unacknowledged.remove(&id);
                return output;
            }
            "topology" => {
                let neighbors = &body["topology"][me.as_str().unwrap()];
                self.neighbors = neighbors.as_array().unwrap().clone();
            }
            "broadcast" if self.values.insert(body["message"].as_u64().unwrap()) => {
                for dest in self.neighbors.iter().filter(|dest| *dest != src) {
                    self.last_id += 1;
                    let mut body = body.clone();
                    body["msg_id"] = json!(self.last_id);
                    let line = format!("{}\n", json!({"src": me, "dest": dest, "body": body}));
                    output += &line;
                    self.unacknowledged.insert(self.last_id, line);
                }
            }
            "read" => reply["messages"] = json!(self.values),
            _ => {}
        }
        output + &format!("{}\n", json!({"src": me, "dest": src, "body": reply}))
    }

    pub fn retry(&self) -> String {
        self.unacknowledged.values().map(String::as_str).collect()
    }
}
