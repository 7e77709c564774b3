// A solution to the write-ahead-log assignment, written from the Rust starter. With the argument
// "reply-first", it has a bug: it acknowledges a write before the record is durable.

mod orrery;

use orrery::Node;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::HashMap;

#[derive(Deserialize, Serialize)]
struct Record {
    key: i64,
    value: i64,
}

fn main() {
    let replies_first = std::env::args().any(|word| word == "reply-first");
    let (node, requests) = Node::start();
    let mut values = HashMap::new();
    for request in requests {
        match request.kind() {
            "init" => {
                for Record { key, value } in node.disk_load() {
                    values.insert(key, value);
                }
                node.reply(&request, json!({}));
            }
            "read" => {
                let key: i64 = request.get("key");
                node.reply(&request, json!({ "value": values.get(&key) }));
            }
            "write" => {
                let (key, value) = (request.get("key"), request.get("value"));
                if replies_first {
                    node.reply(&request, json!({}));
                }
                node.disk_append(Record { key, value });
                values.insert(key, value);
                if !replies_first {
                    node.reply(&request, json!({}));
                }
            }
            _ => node.reply_by_default(&request),
        }
    }
}
