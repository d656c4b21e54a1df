;; The start of every module that `common::program` makes. Its helpers use memory below 256.
(import "wasi_snapshot_preview1" "args_get" (func $args_get (param i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "clock_time_get" (func $clock (param i32 i64 i32) (result i32)))
(import "wasi_snapshot_preview1" "environ_sizes_get" (func $environ (param i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "fd_fdstat_set_flags" (func $flags (param i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "fd_read" (func $fd_read (param i32 i32 i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "path_open"
  (func $path_open (param i32 i32 i32 i32 i32 i64 i64 i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "path_rename"
  (func $rename (param i32 i32 i32 i32 i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "path_unlink_file" (func $unlink (param i32 i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
(import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
(import "wasi_snapshot_preview1" "sched_yield" (func $yield (result i32)))
(import "wasi_snapshot_preview1" "sock_accept" (func $accept (param i32 i32 i32) (result i32)))
(memory (export "memory") 1)

(func $write (param $fd i32) (param $at i32) (param $length i32)
  (i32.store (i32.const 0) (local.get $at))
  (i32.store (i32.const 4) (local.get $length))
  (drop (call $fd_write (local.get $fd) (i32.const 0) (i32.const 1) (i32.const 8))))

;; Writes the test's text.
(func $say (param $fd i32)
  (call $write (local.get $fd) (i32.const 256) (global.get $length)))

;; Opens the file that the test's text names, and returns the error number.
(func $open (param $how i32) (param $rights i64) (result i32)
  (call $path_open (i32.const 3) (i32.const 0) (i32.const 256) (global.get $length)
    (local.get $how) (local.get $rights) (i64.const 0) (i32.const 0) (i32.const 8)))

;; Reads stdin, and returns the error number.
(func $read (result i32)
  (i32.store (i32.const 0) (i32.const 1024))
  (i32.store (i32.const 4) (i32.const 1024))
  (call $fd_read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 8)))

(func $sleep (param $nanoseconds i64)
  (i64.store (i32.const 40) (local.get $nanoseconds))
  (drop (call $poll (i32.const 16) (i32.const 128) (i32.const 1) (i32.const 8))))

(func $sleep_until_input (param $nanoseconds i64)
  (i64.store (i32.const 40) (local.get $nanoseconds))
  (i32.store8 (i32.const 72) (i32.const 1))
  (drop (call $poll (i32.const 16) (i32.const 128) (i32.const 2) (i32.const 8))))

(func $hang
  (call $sleep (i64.const -1)))
