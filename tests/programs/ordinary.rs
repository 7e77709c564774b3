//! ordinary MODE: a unique-ids node with a thread for each request. It uses no crates.
use std::collections::HashSet;
use std::io::BufRead;
use std::sync::{mpsc, Arc, Mutex};
use std::thread;
use std::time::Duration;

fn field(line: &str, name: &str) -> String {
    let rest = line.split(&format!("\"{}\":", name)).nth(1).unwrap();
    rest.split(|c| c == ',' || c == '}').next().unwrap().to_string()
}

/// The order of a hash set depends on random keys, which must come from the seed.
fn generate(mode: &str, count: &Mutex<u64>) -> String {
    let (sender, receiver) = mpsc::channel::<()>();
    assert!(receiver.recv_timeout(Duration::from_millis(2)).is_err());
    drop(sender);
    let mut count = count.lock().unwrap();
    *count += 1;
    assert!(mode != "panic" || *count < 3, "the planted panic");
    let order: HashSet<u64> = (0..20).collect();
    format!("\"generate_ok\",\"id\":\"{:?}-{}\"", order, count)
}

fn main() {
    let mode = std::env::args().nth(1).unwrap();
    let count = Arc::new(Mutex::new(0));
    for line in std::io::stdin().lock().lines() {
        let (line, mode, count) = (line.unwrap(), mode.clone(), count.clone());
        thread::spawn(move || {
            let body = if line.contains("\"init\"") { "\"init_ok\"".to_string() } else { generate(&mode, &count) };
            let (src, dest, id) = (field(&line, "dest"), field(&line, "src"), field(&line, "msg_id"));
            println!("{{\"src\":{},\"dest\":{},\"body\":{{\"type\":{},\"in_reply_to\":{}}}}}", src, dest, body, id);
        });
    }
}
