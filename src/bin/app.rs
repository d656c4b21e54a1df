//! The page's program.

#[cfg(target_arch = "wasm32")]
fn main() {
    faultline::start();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    eprintln!("The page runs in a browser. To build and open it, run: cargo xtask serve");
    std::process::ExitCode::FAILURE
}
