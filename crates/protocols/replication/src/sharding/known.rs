//! Well-known hash functions, natively and as Python to start from. Each reads a key's UTF-8
//! bytes, with seed 0.

use md5::{Digest, Md5};
use twox_hash::XxHash32;

use super::hashing::Hash;

/// A hash function that is built in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KnownHash {
    /// Bernstein's "times 33" hash, in 32 bits.
    Djb2,
    /// Fowler-Noll-Vo, variant 1a, in 32 bits.
    Fnv1a,
    /// The checksum of zlib and Ethernet.
    Crc32,
    /// MurmurHash3, variant x86_32.
    Murmur3,
    /// xxHash in 32 bits.
    Xxhash32,
    /// The MD5 digest, as a big-endian integer.
    Md5,
    /// The SHA-256 digest, as a big-endian integer.
    Sha256,
}

impl KnownHash {
    /// All of them, the simplest first.
    pub const ALL: [Self; 7] = [
        Self::Djb2,
        Self::Fnv1a,
        Self::Crc32,
        Self::Murmur3,
        Self::Xxhash32,
        Self::Md5,
        Self::Sha256,
    ];

    /// The value of the parameter `hash` that selects this hash, such as "fnv-1a".
    pub const fn name(self) -> &'static str {
        match self {
            Self::Djb2 => "djb2",
            Self::Fnv1a => "fnv-1a",
            Self::Crc32 => "crc32",
            Self::Murmur3 => "murmur3",
            Self::Xxhash32 => "xxhash32",
            Self::Md5 => "md5",
            Self::Sha256 => "sha-256",
        }
    }

    /// The hash that has this [`name`](Self::name).
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|known| known.name() == name)
    }

    /// Its name in prose, such as "MurmurHash3".
    pub const fn title(self) -> &'static str {
        match self {
            Self::Djb2 => "djb2",
            Self::Fnv1a => "FNV-1a",
            Self::Crc32 => "CRC32",
            Self::Murmur3 => "MurmurHash3",
            Self::Xxhash32 => "xxHash32",
            Self::Md5 => "MD5",
            Self::Sha256 => "SHA-256",
        }
    }

    /// The hash of a key.
    pub fn hash(self, key: &str) -> Hash {
        let bytes = key.as_bytes();
        let value: u128 = match self {
            Self::Djb2 => djb2(bytes).into(),
            Self::Fnv1a => fnv_1a(bytes).into(),
            Self::Crc32 => crc32fast::hash(bytes).into(),
            Self::Murmur3 => murmur3::murmur3_32_of_slice(bytes, 0).into(),
            Self::Xxhash32 => XxHash32::oneshot(0, bytes).into(),
            Self::Md5 => u128::from_be_bytes(Md5::digest(bytes).into()),
            Self::Sha256 => return Hash::of(key),
        };
        Hash([0, 0, (value >> 64) as u64, value as u64])
    }

    /// A program whose `hash(key)` returns the same values.
    pub fn python(self) -> &'static str {
        match self {
            Self::Djb2 => include_str!("known/djb2.py"),
            Self::Fnv1a => include_str!("known/fnv_1a.py"),
            Self::Crc32 => include_str!("known/crc32.py"),
            Self::Murmur3 => include_str!("known/murmur3.py"),
            Self::Xxhash32 => include_str!("known/xxhash32.py"),
            Self::Md5 => include_str!("known/md5.py"),
            Self::Sha256 => include_str!("known/sha_256.py"),
        }
    }
}

fn djb2(bytes: &[u8]) -> u32 {
    let step = |hash: u32, byte: &u8| hash.wrapping_mul(33).wrapping_add(u32::from(*byte));
    bytes.iter().fold(5381, step)
}

/// The `fnv` crate has only the 64-bit variant.
fn fnv_1a(bytes: &[u8]) -> u32 {
    let step = |hash: u32, byte: &u8| (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193);
    bytes.iter().fold(0x811C_9DC5, step)
}
