//! How values pass between a program and its host.

use std::array;

use wasmi::Val;

use super::Reply;

/// The most buffers or subscriptions in one call, like POSIX's `IOV_MAX`.
const RECORDS_MAX: u32 = 1024;

/// WASI's error numbers, under their POSIX names.
#[derive(Clone, Copy, Debug)]
pub enum Errno {
    Again = 6,
    BadF = 8,
    Fault = 21,
    Inval = 28,
    MFile = 33,
    NameTooLong = 37,
    NoEnt = 44,
    NoSys = 52,
    SPipe = 70,
}

/// A call's arguments. No function here needs the high half of a 64-bit one.
#[derive(Clone, Copy, Debug)]
pub struct Args([u32; 9]);

impl Args {
    pub fn new(params: &[Val]) -> Self {
        Self(array::from_fn(|index| match params.get(index) {
            Some(Val::I32(value)) => *value as u32,
            Some(Val::I64(value)) => *value as u32,
            _ => 0,
        }))
    }

    pub fn get<const N: usize>(self) -> [u32; N] {
        array::from_fn(|index| self.0[index])
    }
}

/// A program's memory during one call. Every access is checked and counted.
pub struct Memory<'a> {
    bytes: &'a mut [u8],
    touched: u64,
}

impl<'a> Memory<'a> {
    pub const fn new(bytes: &'a mut [u8]) -> Self {
        Self { bytes, touched: 0 }
    }

    pub const fn bytes_touched(&self) -> u64 {
        self.touched
    }

    pub fn slice(&mut self, at: u32, length: u32) -> Result<&mut [u8], Errno> {
        let end = at.checked_add(length).ok_or(Errno::Fault)?;
        let slice = self
            .bytes
            .get_mut(at as usize..end as usize)
            .ok_or(Errno::Fault)?;
        self.touched += u64::from(length);
        Ok(slice)
    }

    /// A copy of an array whose records have `N` bytes each.
    pub fn records<const N: usize>(&mut self, at: u32, count: u32) -> Result<Vec<[u8; N]>, Errno> {
        if count > RECORDS_MAX {
            return Err(Errno::Inval);
        }
        Ok(self.slice(at, count * N as u32)?.as_chunks().0.to_vec())
    }

    pub fn write(&mut self, at: u32, bytes: &[u8]) -> Reply {
        self.slice(at, bytes.len() as u32)?.copy_from_slice(bytes);
        Ok(())
    }

    pub fn write_u32(&mut self, at: u32, value: u32) -> Reply {
        self.write(at, &value.to_le_bytes())
    }
}

pub fn u32_at(record: &[u8], offset: usize) -> u32 {
    u32::from_le_bytes(array::from_fn(|index| record[offset + index]))
}

pub fn u64_at(record: &[u8], offset: usize) -> u64 {
    u64::from_le_bytes(array::from_fn(|index| record[offset + index]))
}
