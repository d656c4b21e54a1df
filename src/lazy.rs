//! Lazy loading of code that a first visit does not need.
//!
//! The linked program is split by what each entry point can reach. Activities, each system's
//! drawing code and the checkers are therefore reached only through trait objects or lists of their
//! own. The service worker keeps an opened lesson with every part that its later steps can need, so
//! add a part that few lessons use to `FEATURES` in `static/sw.js`.

/// `lazy! { part: fn name() -> … { … } }` declares a function that is asynchronous for its callers.
///
/// In the published site (feature `split`), the function and the code that only it uses form a
/// separate WebAssembly module, called a *part*. The part loads at the first call, which may fail.
/// Without that feature it is a plain call. The function returns a `Result` whose error can be
/// converted from a `SplitLoaderError`.
macro_rules! lazy {
    ($part:ident: $(#[$attribute:meta])* $visible:vis fn $name:ident() -> $returns:ty $body:block) => {
        $(#[$attribute])*
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        $visible fn $name() -> $returns $body

        $(#[$attribute])*
        #[cfg(not(feature = "split"))]
        $visible async fn $name() -> $returns $body
    };
}
pub(crate) use lazy;
