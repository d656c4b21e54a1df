//! Spreading runs over threads, for `--seeds` and sweeps.

use std::panic::resume_unwind;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// Does some numbered jobs on several threads, and returns their results in order.
///
/// # Errors
/// Returns the error of the lowest-numbered job that fails. Jobs begin in order, so the error is
/// the same on any number of threads.
pub fn in_parallel<T: Send, E: Send>(
    count: usize,
    threads: usize,
    job: impl Fn(usize) -> Result<T, E> + Sync,
) -> Result<Vec<T>, E> {
    let next = AtomicUsize::new(0);
    let work = || -> Vec<_> {
        let stop = |_: &E| next.store(count, Ordering::Relaxed);
        std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed))
            .take_while(|index| *index < count)
            .map(|index| (index, job(index).inspect_err(stop)))
            .collect()
    };
    let mut results = thread::scope(|scope| {
        let others: Vec<_> = (1..threads.min(count)).map(|_| scope.spawn(work)).collect();
        let mut results = work();
        for other in others {
            results.extend(other.join().unwrap_or_else(|panic| resume_unwind(panic)));
        }
        results
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_error_wins_on_any_number_of_threads() {
        let job = |index| if index >= 40 { Err(index) } else { Ok(index) };
        for threads in [1, 2, 7] {
            assert_eq!(in_parallel(40, threads, job), Ok(Vec::from_iter(0..40)));
            assert_eq!(in_parallel(90, threads, job), Err(40));
        }
    }
}
