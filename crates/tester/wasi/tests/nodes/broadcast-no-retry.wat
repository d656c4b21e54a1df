;; A broadcast node that sends each value to every node once, so a partition loses values.
(module
  (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (memory (export "memory") 2)
  (global $line i32 (i32.const 65536))
  ;; Both lists are kept as JSON text.
  (global $nodes i32 (i32.const 1024))
  (global $values i32 (i32.const 2048))
  (global $values_end (mut i32) (i32.const 2048))

  (data (i32.const 100) "{\"src\":\"<dest\":\">\",\"dest\":\"<src\":\">\","
    "\"body\":{\"type\":\"<type\":\">_ok\",\"in_reply_to\":<msg_id\":>")
  (data (i32.const 300) "}}\n")
  (data (i32.const 400) ",\"messages\":[")
  (data (i32.const 450) "]")
  (data (i32.const 500) "stored <message\":> from <src\":\">\n")
  (data (i32.const 600) "{\"src\":\"<dest\":\">\",\"dest\":\"")
  (data (i32.const 700) "\",\"body\":{\"type\":\"gossip\",\"message\":<message\":>}}\n")
  (data (i32.const 800) "node_ids\":>")
  (data (i32.const 900) "message\":>")

  (func $handle (param $type i32)
    (if (call $is (local.get $type) (i32.const 103)) ;; gossip
      (then (return (call $store (call $after (i32.const 900))))))
    (if (call $is (local.get $type) (i32.const 105)) ;; init
      (then (memory.copy (global.get $nodes) (call $after (i32.const 800)) (i32.const 1024))))
    (if (call $is (local.get $type) (i32.const 98)) ;; broadcast
      (then (call $gossip (global.get $nodes))))
    (call $print (i32.const 1) (i32.const 100))
    (if (call $is (local.get $type) (i32.const 114)) ;; read
      (then
        (call $print (i32.const 1) (i32.const 400))
        (call $put (i32.const 1) (global.get $values)
          (i32.sub (global.get $values_end) (global.get $values)))
        (call $print (i32.const 1) (i32.const 450))))
    (call $print (i32.const 1) (i32.const 300)))

  (func $store (param $value i32)
    (if (i32.ne (global.get $values_end) (global.get $values))
      (then
        (i32.store8 (global.get $values_end) (i32.const 44))
        (global.set $values_end (call $next (global.get $values_end)))))
    (memory.copy (global.get $values_end) (local.get $value) (call $length (local.get $value)))
    (global.set $values_end (call $seek (global.get $values_end) (i32.const 0)))
    (call $print (i32.const 2) (i32.const 500)))

  (func $gossip (param $at i32)
    (loop $each
      (local.set $at (call $next (call $seek (local.get $at) (i32.const 34))))
      (call $print (i32.const 1) (i32.const 600))
      (call $put (i32.const 1) (local.get $at) (call $length (local.get $at)))
      (call $print (i32.const 1) (i32.const 700))
      (local.set $at (call $next (call $seek (local.get $at) (i32.const 34))))
      (br_if $each (call $is (local.get $at) (i32.const 44)))))

  (func $next (param $at i32) (result i32)
    (i32.add (local.get $at) (i32.const 1)))

  (func $is (param $at i32) (param $byte i32) (result i32)
    (i32.eq (i32.load8_u (local.get $at)) (local.get $byte)))

  ;; The first place, from here on, that holds a byte.
  (func $seek (param $at i32) (param $byte i32) (result i32)
    (loop $scan
      (if (call $is (local.get $at) (local.get $byte)) (then (return (local.get $at))))
      (local.set $at (call $next (local.get $at)))
      (br $scan))
    unreachable)

  ;; The place in the line after a pattern, which ends at a ">".
  (func $after (param $pattern i32) (result i32) (local $start i32) (local $at i32) (local $wanted i32)
    (local.set $start (global.get $line))
    (loop $attempt
      (local.set $at (local.tee $start (call $next (local.get $start))))
      (local.set $wanted (local.get $pattern))
      (loop $compare
        (br_if $attempt (i32.ne (i32.load8_u (local.get $at)) (i32.load8_u (local.get $wanted))))
        (local.set $at (call $next (local.get $at)))
        (local.set $wanted (call $next (local.get $wanted)))
        (br_if $compare (i32.eqz (call $is (local.get $wanted) (i32.const 62))))))
    (local.get $at))

  ;; The length of a value, which ends at a quotation mark, comma or closing brace.
  (func $length (param $start i32) (result i32) (local $at i32)
    (local.set $at (local.get $start))
    (block $end
      (loop $scan
        (br_if $end (call $is (local.get $at) (i32.const 34)))
        (br_if $end (call $is (local.get $at) (i32.const 44)))
        (br_if $end (call $is (local.get $at) (i32.const 125)))
        (local.set $at (call $next (local.get $at)))
        (br $scan)))
    (i32.sub (local.get $at) (local.get $start)))

  (func $put (param $fd i32) (param $at i32) (param $length i32)
    (i32.store (i32.const 0) (local.get $at))
    (i32.store (i32.const 4) (local.get $length))
    (drop (call $write (local.get $fd) (i32.const 0) (i32.const 1) (i32.const 8))))

  ;; Writes a template, with each <pattern> replaced by the value that follows it in the line.
  (func $print (param $fd i32) (param $at i32) (local $value i32)
    (loop $each
      (if (call $is (local.get $at) (i32.const 60))
        (then
          (local.set $value (call $after (call $next (local.get $at))))
          (call $put (local.get $fd) (local.get $value) (call $length (local.get $value)))
          (local.set $at (call $seek (local.get $at) (i32.const 62))))
        (else (call $put (local.get $fd) (local.get $at) (i32.const 1))))
      (br_if $each (i32.load8_u (local.tee $at (call $next (local.get $at)))))))

  ;; Reads a byte at a time, and handles each line by the first letter of its type.
  (data (i32.const 16) "type\":\">")
  (func (export "_start") (local $at i32)
    (loop $lines
      (local.set $at (global.get $line))
      (loop $bytes
        (i32.store (i32.const 0) (local.tee $at (call $next (local.get $at))))
        (i32.store (i32.const 4) (i32.const 1))
        (drop (call $read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 8)))
        (if (i32.eqz (i32.load (i32.const 8))) (then return))
        (br_if $bytes (i32.eqz (call $is (local.get $at) (i32.const 10)))))
      (call $handle (call $after (i32.const 16)))
      (br $lines))))
