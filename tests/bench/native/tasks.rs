//! Each message gets a task on Tokio's multi-threaded runtime, and one task writes the output.

mod flood;

use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::io::{self, AsyncBufReadExt, AsyncWriteExt, BufReader};

#[tokio::main]
async fn main() {
    let node = Arc::new(Mutex::new(flood::Flood::default()));
    let (output, mut queue) = tokio::sync::mpsc::unbounded_channel::<String>();
    tokio::spawn(async move {
        let mut stdout = io::stdout();
        while let Some(text) = queue.recv().await {
            stdout.write_all(text.as_bytes()).await.unwrap();
        }
    });
    let mut lines = BufReader::new(io::stdin()).lines();
    let mut ticks = tokio::time::interval(Duration::from_millis(500));
    loop {
        tokio::select! {
            _ = ticks.tick() => output.send(node.lock().unwrap().retry()).unwrap(),
            line = lines.next_line() => match line.unwrap() {
                None => return,
                Some(line) => {
                    let (node, output) = (node.clone(), output.clone());
                    tokio::spawn(async move { output.send(node.lock().unwrap().handle(&line)) });
                }
            },
        }
    }
}
