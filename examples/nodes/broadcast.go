// A broadcast node with a bug to find: it passes on a healthy network, and
// fails during a partition.
//
//	GOOS=wasip1 GOARCH=wasm go build -o node.wasm broadcast.go
//	faultline test -w broadcast --bin node.wasm --time-limit 20 --nemesis partition
package main

import (
	"encoding/json"
	"log"
	"os"
	"slices"
)

type request struct {
	Src  string `json:"src"`
	Body struct {
		Type    string   `json:"type"`
		MsgID   int      `json:"msg_id"`
		NodeID  string   `json:"node_id"`
		NodeIDs []string `json:"node_ids"`
		Message int      `json:"message"`
	} `json:"body"`
}

type object = map[string]any

type node struct {
	id     string
	peers  []string
	values []int
}

func (n *node) send(dest string, body object) {
	message := object{"src": n.id, "dest": dest, "body": body}
	if err := json.NewEncoder(os.Stdout).Encode(message); err != nil {
		log.Fatal(err)
	}
}

func (n *node) store(value int, from string) {
	if !slices.Contains(n.values, value) {
		n.values = append(n.values, value)
		log.Printf("stored %d from %s", value, from)
	}
}

func (n *node) handle(r request) {
	reply := object{"type": r.Body.Type + "_ok", "in_reply_to": r.Body.MsgID}
	switch r.Body.Type {
	case "init":
		n.id = r.Body.NodeID
		n.peers = slices.DeleteFunc(r.Body.NodeIDs, func(id string) bool { return id == n.id })
	case "topology":
		// This node talks to every peer, so it ignores the suggested neighbours.
	case "broadcast":
		n.store(r.Body.Message, r.Src)
		for _, peer := range n.peers {
			n.send(peer, object{"type": "gossip", "message": r.Body.Message})
		}
	case "gossip":
		n.store(r.Body.Message, r.Src)
		return
	case "read":
		reply["messages"] = n.values
	}
	n.send(r.Src, reply)
}

func main() {
	// A nil slice would be encoded as null instead of [].
	n := node{values: []int{}}
	for in := json.NewDecoder(os.Stdin); in.More(); {
		var r request
		if err := in.Decode(&r); err != nil {
			log.Fatal(err)
		}
		n.handle(r)
	}
}
