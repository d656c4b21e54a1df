// The public API of faultline_isolation in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

// faultline_isolation

fn call_key_in_words(key: &str) -> String { faultline_isolation::key_in_words(key) }
