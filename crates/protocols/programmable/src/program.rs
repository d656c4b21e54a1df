//! The programs of playground scenarios.
//!
//! In WebAssembly a scenario has only a placeholder, and the page fetches the text from the course's
//! files: some of these programs solve exercises, so a site must be able to leave them out. Keep
//! each in a `programs` folder, whose files are empty in a site's `source.zip`.

macro_rules! programs {
    ($($name:ident = $file:literal;)*) => {
        $(pub const $name: &str = if cfg!(target_arch = "wasm32") {
            concat!("#", stringify!($name))
        } else {
            include_str!($file)
        };)*

        /// The full text of a scenario's program, given either that text or its placeholder. The
        /// page must not call this, or the linker would keep all the texts in its WebAssembly.
        pub fn scenario_program(code: &'static str) -> &'static str {
            match code.strip_prefix('#') {
                $(Some(stringify!($name)) => include_str!($file),)*
                _ => code,
            }
        }
    };
}

programs! {
    FLOODING = "own_nodes/programs/flooding.py";
    COUNTER = "own_nodes/programs/counter.py";
    PING = "own_nodes/programs/ping.py";
    LIN_KV_PROXY = "maelstrom/programs/lin-kv-proxy.py";
    SEQ_KV_COUNTER = "maelstrom/programs/seq-kv-counter.py";
    TIMESTAMP_IDS = "maelstrom/programs/timestamp-ids.py";
    PN_COUNTER = "maelstrom/programs/pn-counter.py";
    QUORUM = "capstone/programs/quorum.py";
    ONE_REPLICA = "capstone/programs/one-replica.py";
    BALANCED = "datacenter/programs/balanced.py";
    BOTTLENECK = "datacenter/programs/bottleneck.py";
    HOT_KEY = "datacenter/programs/hot-key.py";
    REPLICATED = "datacenter/programs/replicated.py";
}
