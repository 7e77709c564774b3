// A counter that uses the rest of the Rust library: a service, a thread for each request, and
// requests to all peers. Each node stores its own total, and a read adds up all of them.

mod orrery;

use orrery::{Message, Node};
use serde_json::json;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

fn own_total(node: &Node) -> Result<i64, orrery::Error> {
    match node.kv_read("lin-kv", &node.id) {
        Err(error) if error.code == orrery::KEY_DOES_NOT_EXIST => Ok(0),
        reply => reply.map(|reply| reply.get("value")),
    }
}

fn add(node: &Node, delta: i64) -> Result<(), orrery::Error> {
    loop {
        let total = own_total(node)?;
        match node.kv_cas("lin-kv", &node.id, total, total + delta, true) {
            Err(error) if error.code == orrery::PRECONDITION_FAILED => continue,
            reply => return reply.map(drop),
        }
    }
}

fn read(node: &Node) -> Result<i64, orrery::Error> {
    let timeout = Duration::from_millis(500);
    let replies = node.rpc_all(&node.ids, json!({"type": "total"}), timeout);
    let totals: Vec<i64> = replies.filter_map(|reply| reply.get("total")).collect();
    if totals.len() < node.ids.len() {
        return Err(orrery::Error {
            code: orrery::TEMPORARILY_UNAVAILABLE,
            text: "a node did not reply".into(),
        });
    }
    Ok(totals.iter().sum())
}

fn handle(node: &Node, request: &Message) {
    let result = match request.kind() {
        "add" => add(node, request.get("delta")).map(|()| json!({})),
        "read" => read(node).map(|value| json!({ "value": value })),
        "total" => own_total(node).map(|total| json!({ "total": total })),
        _ => return node.reply_by_default(request),
    };
    match result {
        Ok(body) => node.reply(request, body),
        Err(error) => node.reply_error(request, error.code, &error.text),
    }
}

fn main() {
    let (node, requests) = Node::start();
    for request in requests {
        let node = Arc::clone(&node);
        thread::spawn(move || handle(&node, &request));
    }
}
