//! An echo node. Use it as `src/main.rs` of a package that depends on `serde_json`.
//!
//! ```sh
//! cargo build
//! faultline test -w echo --bin target/debug/echo --time-limit 5
//! ```

use std::io;

use serde_json::{Value, json};

fn main() -> io::Result<()> {
    for line in io::stdin().lines() {
        let request: Value = serde_json::from_str(&line?)?;
        let body = &request["body"];
        // Standard output is only for messages, so logs go to standard error.
        eprintln!("received {body}");

        let mut reply = match body["type"].as_str() {
            Some("init") => json!({ "type": "init_ok" }),
            Some("echo") => json!({ "type": "echo_ok", "echo": body["echo"] }),
            _ => json!({ "type": "error", "code": 10, "text": "not supported" }),
        };
        reply["in_reply_to"] = body["msg_id"].clone();
        let message = json!({ "src": request["dest"], "dest": request["src"], "body": reply });
        println!("{message}");
    }
    Ok(())
}
