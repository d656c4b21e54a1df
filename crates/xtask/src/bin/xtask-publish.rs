//! `cargo xtask` with the tools for publishing. It is a second executable because xtask builds it,
//! and Windows cannot replace a program while it runs.

fn main() -> std::process::ExitCode {
    xtask::main()
}
