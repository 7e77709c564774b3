//! One thread reads, one retries, and the main thread handles both through a channel.

mod flood;

use std::sync::mpsc::channel;
use std::time::Duration;
use std::{io, thread};

fn main() {
    let (input, events) = channel();
    let ticks = input.clone();
    thread::spawn(move || {
        for line in io::stdin().lines() {
            input.send(line.ok()).unwrap();
        }
        std::process::exit(0);
    });
    thread::spawn(move || loop {
        thread::sleep(Duration::from_millis(500));
        ticks.send(None).unwrap();
    });
    let mut node = flood::Flood::default();
    for event in events {
        match event {
            Some(line) => print!("{}", node.handle(&line)),
            None => print!("{}", node.retry()),
        }
    }
}
