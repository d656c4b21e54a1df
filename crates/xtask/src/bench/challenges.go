// A solution to every Gossip Glomers challenge, for `cargo xtask bench --nodes`.
// Like a typical one, it logs every message, handles each in a goroutine and
// builds its replies as maps. Its argument is the workload.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
	"time"
)

type object = map[string]any

type body struct {
	Type       string
	MsgID      int      `json:"msg_id"`
	InReplyTo  int      `json:"in_reply_to"`
	NodeID     string   `json:"node_id"`
	NodeIDs    []string `json:"node_ids"`
	Echo       any
	Message    int
	Messages   []int
	Delta      int
	Value, Msg int
	Key        string
	Keys       []string
	Offsets    map[string]int
	Txn        [][3]any
}

var (
	// A handler holds the lock, except while it waits for a reply.
	lock     sync.Mutex
	self     string
	nodes    []string
	lastID   int
	awaiting = map[int]chan body{}
)

func send(dest string, content object) {
	line, _ := json.Marshal(object{"src": self, "dest": dest, "body": content})
	log.Printf("sent %s", line)
	os.Stdout.Write(append(line, '\n'))
}

// call reports whether a request succeeded within a second.
func call(dest string, request object) (body, bool) {
	lastID++
	reply := make(chan body, 1)
	request["msg_id"], awaiting[lastID] = lastID, reply
	defer delete(awaiting, lastID)
	send(dest, request)
	lock.Unlock()
	defer lock.Lock()
	select {
	case b := <-reply:
		return b, b.Type != "error"
	case <-time.After(time.Second):
		return body{}, false
	}
}

// An outbox sends each peer a batch of items until it is acknowledged.
type outbox[T any] map[string][]T

// add queues items for the neighbours in a star around the first node.
func (o outbox[T]) add(from, field string, item T) {
	for _, peer := range nodes {
		if peer != self && peer != from && (self == nodes[0] || peer == nodes[0]) {
			if o[peer] = append(o[peer], item); len(o[peer]) == 1 {
				go o.drain(peer, field)
			}
		}
	}
}

func (o outbox[T]) drain(peer, field string) {
	for isEmpty := false; !isEmpty; {
		time.Sleep(20 * time.Millisecond)
		lock.Lock()
		batch := o[peer]
		if _, ok := call(peer, object{"type": "gossip", field: batch}); ok {
			o[peer] = o[peer][len(batch):]
		}
		isEmpty = len(o[peer]) == 0
		lock.Unlock()
	}
}

type handler func(from string, request body, reply object)

func echo(_ string, request body, reply object) {
	reply["echo"] = request.Echo
}

func uniqueIDs(_ string, _ body, reply object) {
	lastID++
	reply["id"] = fmt.Sprint(self, "-", lastID)
}

func broadcast() handler {
	values, seen, out := []int{}, map[int]bool{}, outbox[int]{}
	return func(from string, request body, reply object) {
		switch request.Type {
		case "read":
			reply["messages"] = values
		case "broadcast":
			request.Messages = []int{request.Message}
		}
		for _, value := range request.Messages {
			if !seen[value] {
				seen[value], values = true, append(values, value)
				out.add(from, "messages", value)
			}
		}
	}
}

func read(service, key string) (int, bool) {
	b, ok := call(service, object{"type": "read", "key": key})
	return b.Value, ok
}

func swap(service, key string, from, to int) bool {
	_, ok := call(service, object{
		"type": "cas", "key": key, "from": from, "to": to, "create_if_not_exists": true,
	})
	return ok
}

func counter(_ string, request body, reply object) {
	if request.Type == "read" {
		// seq-kv may answer from the past, but not from before our own write.
		call("seq-kv", object{"type": "write", "key": self, "value": lastID})
		reply["value"], _ = read("seq-kv", "total")
		return
	}
	for isDone := false; !isDone; {
		value, _ := read("seq-kv", "total")
		isDone = swap("seq-kv", "total", value, value+request.Delta)
	}
}

// A store holds values that are written once: in memory, and in lin-kv if there
// are other nodes.
type store map[string]int

func (s store) get(key string) (int, bool) {
	value, ok := s[key]
	if !ok && len(nodes) > 1 {
		if value, ok = read("lin-kv", key); ok {
			s[key] = value
		}
	}
	return value, ok
}

func (s store) create(key string, value int) bool {
	if _, ok := s[key]; ok || len(nodes) > 1 && !swap("lin-kv", key, -1, value) {
		return false
	}
	s[key] = value
	return true
}

// Each node keeps its own committed offsets, which the workload allows.
func kafka() handler {
	entries, next, committed := store{}, map[string]int{}, map[string]int{}
	return func(_ string, request body, reply object) {
		switch request.Type {
		case "send":
			key, offset := request.Key, next[request.Key]
			for !entries.create(fmt.Sprint(key, "/", offset), request.Msg) {
				offset++
			}
			reply["offset"], next[key] = offset, offset+1
		case "poll":
			found := map[string][][2]int{}
			for key, offset := range request.Offsets {
				for ; ; offset++ {
					msg, ok := entries.get(fmt.Sprint(key, "/", offset))
					if !ok {
						break
					}
					found[key] = append(found[key], [2]int{offset, msg})
				}
			}
			reply["msgs"] = found
		case "commit_offsets":
			for key, offset := range request.Offsets {
				committed[key] = max(committed[key], offset)
			}
		case "list_committed_offsets":
			offsets := map[string]int{}
			for _, key := range request.Keys {
				if offset, ok := committed[key]; ok {
					offsets[key] = offset
				}
			}
			reply["offsets"] = offsets
		}
	}
}

func transactions() handler {
	values, out := map[any]any{}, outbox[[3]any]{}
	return func(from string, request body, reply object) {
		for i, step := range request.Txn {
			if step[0] == "r" {
				request.Txn[i][2] = values[step[1]]
			} else {
				values[step[1]] = step[2]
				out.add(from, "txn", step)
			}
		}
		if request.Type == "txn" {
			reply["txn"] = request.Txn
		}
	}
}

func receive(handle handler, from string, b body) {
	lock.Lock()
	defer lock.Unlock()
	if b.InReplyTo != 0 {
		if caller, ok := awaiting[b.InReplyTo]; ok {
			caller <- b
		}
		return
	}
	reply := object{"type": b.Type + "_ok", "in_reply_to": b.MsgID}
	if b.Type == "init" {
		self, nodes = b.NodeID, b.NodeIDs
	} else {
		handle(from, b, reply)
	}
	send(from, reply)
}

func main() {
	handle := map[string]handler{
		"echo":            echo,
		"unique-ids":      uniqueIDs,
		"broadcast":       broadcast(),
		"g-counter":       counter,
		"kafka":           kafka(),
		"txn-rw-register": transactions(),
	}[os.Args[1]]
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 4<<20)
	for lines.Scan() {
		log.Printf("received %s", lines.Bytes())
		var m struct {
			Src  string
			Body body
		}
		if err := json.Unmarshal(lines.Bytes(), &m); err != nil {
			log.Fatal(err)
		}
		go receive(handle, m.Src, m.Body)
	}
}
