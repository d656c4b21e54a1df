#!/usr/bin/env node
// An echo node.
//
//   faultline test -w echo --bin echo.js --time-limit 5

const { stdin } = require("node:process");
const { createInterface } = require("node:readline");

/** @typedef {{ type: string, msg_id: number, echo?: unknown }} Body */

createInterface({ input: stdin }).on("line", (line) => {
  /** @type {{ src: string, dest: string, body: Body }} */
  const { src, dest, body } = JSON.parse(line);
  // Standard output is only for messages, so logs go to standard error.
  console.error("received", line);

  // init has no echo field, and JSON leaves out what is undefined.
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, echo: body.echo };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
