// What page/data.rs wrote into the page. Times are in nanoseconds, and nodes are indices.
// page.rs joins these modules into one, so imports take one line and top-level names are unique.

/**
 * @typedef {object} Message
 * @property {number} id Its place among all the messages of the run.
 * @property {number} from
 * @property {number} to
 * @property {number} sent
 * @property {number} ended
 * @property {"delivered" | "cut" | "dropped" | "pending"} fate
 * @property {string} label
 * @property {string | null} remark
 * @property {string} words
 * @property {string} body
 * @property {boolean} matters
 */

/**
 * @typedef {object} Fault
 * @property {string} kind
 * @property {number[]} nodes
 * @property {string} words
 * @property {number} from
 * @property {number | null} until
 * @property {boolean} matters
 */

/**
 * See page/layout.rs.
 * @typedef {object} Layout
 * @property {(number | null)[]} lanes
 * @property {number[]} weights
 * @property {number} strips
 * @property {{ id: number, start: number, end: number, rift?: number }[]} arrows
 * @property {{ fault: number, start: number, end: number | null, row: number | null, strip: number | null }[]} bands
 * @property {number[]} folds
 * @property {number} length
 * @property {number} stepMin
 */

/**
 * @typedef {object} Data
 * @property {{ name: string, role: "server" | "service" | "client" }[]} nodes
 * @property {Message[]} messages
 * @property {Layout} story
 * @property {Layout} nearby
 * @property {number} total How many messages the run had.
 * @property {string} topic
 * @property {number | null} key
 * @property {{ message: number, crash: number | null, words: string }[]} holders
 * @property {{ message: number, node: number, words: string, isWrong: boolean }[]} reads
 * @property {Fault[]} faults
 * @property {{ at: number, text: string, kind: "output" | "note" | "gap" }[][]} logs
 * @property {number | null} culprit
 * @property {number} moment
 * @property {string} site
 * @property {string | null} recording In Base64.
 */

/** @type {Data} */
export const data = JSON.parse(document.getElementById("data")?.textContent ?? "");

/** @param {number | null} id */
export const messageOf = (id) => data.messages.find((message) => message.id === id);

/** @param {number | null} node */
export const isServer = (node) => node !== null && data.nodes[node].role === "server";

/** @param {number} time */
export const seconds = (time) => `${(time / 1e9).toFixed(3)} s`;
