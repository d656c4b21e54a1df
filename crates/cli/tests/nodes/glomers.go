// A correct node for the unique-ids and broadcast workloads. Like a typical
// solution, it logs every message and handles each in a goroutine. An argument
// adds a habit that matters under WASI.
package main

import (
	"bufio"
	"encoding/json"
	"io"
	"log"
	"maps"
	"math/rand"
	"os"
	"os/signal"
	"slices"
	"sync"
	"syscall"
	"time"
)

type object = map[string]any

type message struct {
	Src  string
	Body struct {
		Type     string
		MsgID    int    `json:"msg_id"`
		NodeID   string `json:"node_id"`
		Topology map[string][]string
		Message  int
	}
}

type delivery struct {
	peer  string
	value int
}

type node struct {
	sync.Mutex
	out          io.Writer
	id           string
	neighbours   []string
	values       map[int]bool
	acknowledged map[delivery]bool
	random       *rand.Rand
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func (n *node) send(dest string, body object) {
	line, err := json.Marshal(object{"src": n.id, "dest": dest, "body": body})
	check(err)
	log.Printf("sent %s", line)
	_, err = n.out.Write(append(line, '\n'))
	check(err)
}

func (n *node) deliver(d delivery) {
	n.Lock()
	defer n.Unlock()
	if !n.acknowledged[d] {
		n.send(d.peer, object{"type": "gossip", "message": d.value})
		time.AfterFunc(500*time.Millisecond, func() { n.deliver(d) })
	}
}

func (n *node) store(value int, from string) {
	for _, peer := range n.neighbours {
		if peer != from && !n.values[value] {
			go n.deliver(delivery{peer, value})
		}
	}
	n.values[value] = true
}

func (n *node) handle(m message) {
	n.Lock()
	defer n.Unlock()
	reply := object{"type": m.Body.Type + "_ok", "in_reply_to": m.Body.MsgID}
	switch m.Body.Type {
	case "init":
		n.id = m.Body.NodeID
	case "generate":
		reply["id"] = n.random.Int63()
	case "topology":
		n.neighbours = m.Body.Topology[n.id]
	case "broadcast":
		n.store(m.Body.Message, m.Src)
	case "gossip":
		n.store(m.Body.Message, m.Src)
		reply["message"] = m.Body.Message
	case "gossip_ok":
		n.acknowledged[delivery{m.Src, m.Body.Message}] = true
		return
	case "read":
		// Go shuffles a map's keys, so a replay is exact only if randomness is seeded.
		reply["messages"] = slices.AppendSeq([]int{}, maps.Keys(n.values))
	}
	n.send(m.Src, reply)
}

func forever(action func()) {
	for {
		action()
	}
}

func main() {
	n := node{
		out:          os.Stdout,
		values:       map[int]bool{},
		acknowledged: map[delivery]bool{},
		// The IDs are unique only if the nodes' clocks differ.
		random: rand.New(rand.NewSource(time.Now().UnixNano())),
	}
	switch os.Args[len(os.Args)-1] {
	case "blocking":
		check(syscall.SetNonblock(syscall.Stdin, false))
	case "buffer":
		buffer := bufio.NewWriter(os.Stdout)
		defer buffer.Flush()
		n.out = buffer
	case "log-file":
		check(os.MkdirAll("logs", 0o755))
		if err := os.Rename("logs/node.log", "logs/old.log"); !os.IsNotExist(err) {
			check(err)
		}
		file, err := os.Create("logs/node.log")
		check(err)
		log.SetOutput(file)
	case "nap":
		go forever(func() { time.Sleep(10 * time.Microsecond) })
	case "panic":
		panic("not implemented")
	case "signal":
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	case "sleep":
		time.Sleep(time.Hour)
	case "spin":
		done := make(chan bool)
		go forever(func() {
			select {
			case <-done:
			default:
			}
		})
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		log.Printf("received %s", lines.Bytes())
		var m message
		check(json.Unmarshal(lines.Bytes(), &m))
		go n.handle(m)
	}
}
