// An echo node.
//
//	go build -o node echo.go
//	faultline test -w echo --bin ./node --time-limit 5
package main

import (
	"encoding/json"
	"log"
	"os"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for in.More() {
		var request message
		if err := in.Decode(&request); err != nil {
			log.Fatal(err)
		}
		// Standard output is only for messages; log writes to standard error.
		log.Println("received", request.Body)

		reply := map[string]any{"in_reply_to": request.Body["msg_id"]}
		switch request.Body["type"] {
		case "init":
			reply["type"] = "init_ok"
		case "echo":
			reply["type"] = "echo_ok"
			reply["echo"] = request.Body["echo"]
		}
		if err := out.Encode(message{request.Dest, request.Src, reply}); err != nil {
			log.Fatal(err)
		}
	}
}
