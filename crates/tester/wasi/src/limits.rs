//! Limits on a program's resources. Nothing here depends on the machine, so no verdict does.

use faultline_sim::Span;
use wasmi::ResourceLimiter;
use wasmi::errors::LimiterError;

pub const NODE_MEMORY_MAX: usize = 256 << 20;
pub const CLUSTER_MEMORY_MAX: usize = 1 << 30;
pub const UNREAD_BYTES_MAX: usize = 8 << 20;
pub const CALL_DEPTH_MAX: usize = 20_000;
pub const STACK_BYTES_MAX: usize = 4 << 20;
const TABLE_ELEMENTS_MAX: usize = 250_000;

/// A node's fuel and [`OUTPUT_BYTES_MAX`] are renewed this often. Renewing them at every wait would
/// let a busy loop hide behind short sleeps.
pub const RENEWAL_INTERVAL: Span = Span::from_millis(20);
/// The most that a node may write between renewals. It exceeds the maximum message size, so that a
/// missing newline is reported as an unterminated line rather than as too much output.
pub const OUTPUT_BYTES_MAX: usize = 8 << 20;

/// Stops a node whose memory outgrows its share.
#[derive(Default)]
pub struct Limiter {
    /// The part of [`CLUSTER_MEMORY_MAX`] that the other nodes are not using.
    pub available: usize,
    pub used: usize,
    /// The size of a request for memory that was refused.
    pub refused: Option<usize>,
}

impl ResourceLimiter for Limiter {
    fn memory_growing(
        &mut self,
        _current: usize,
        desired: usize,
        _maximum: Option<usize>,
    ) -> Result<bool, LimiterError> {
        if desired > self.available.min(NODE_MEMORY_MAX) {
            self.refused = Some(desired);
            return Err(LimiterError::ResourceLimiterDeniedAllocation);
        }
        self.used = desired;
        Ok(true)
    }

    fn table_growing(
        &mut self,
        _current: usize,
        desired: usize,
        _maximum: Option<usize>,
    ) -> Result<bool, LimiterError> {
        Ok(desired <= TABLE_ELEMENTS_MAX)
    }

    fn instances(&self) -> usize {
        1
    }

    fn tables(&self) -> usize {
        2
    }

    fn memories(&self) -> usize {
        1
    }
}
