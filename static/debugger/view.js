// The debugger's views and actions, as crates/python/script/src/debugger writes and reads them.

/** @typedef {{ at: number, entry: number | null }} Moment */
/** @typedef {{ number: number, inProtocol: boolean }} Line */
/** @typedef {"begin" | Record<string, unknown>} Action */
/** @typedef {{ text: string, action: Action | null }} Link */

/** @typedef {{ kind: "value" | "condition" | "effect" | "error" | "omission", parts: Link[] }} Note */
/** @typedef {{ action: Action, isEntry: boolean, notes: Note[] }} Pass */
/** @typedef {{ line: Line, isEarlier: boolean, passes: Pass[] }} RanLine */
/** @typedef {{ title: string, fields: string, sender: Link | null, fate: Link }} Message */
/**
 * @typedef {object} Call
 * @property {number} index
 * @property {string} node
 * @property {string} heading
 * @property {string} input
 * @property {Link[]} related
 * @property {string[] | null} changes
 * @property {Message[]} sent
 * @property {RanLine[]} lines
 * @property {[Line, number][]} functions
 * @property {Line | null} focus
 * @property {boolean} isPointed
 * @property {number | null} pass
 * @property {number} passes
 */

/** @typedef {{ time: string, node: string, link: Link, detail: string, isSelected: boolean, isLater: boolean }} Listed */
/** @typedef {{ earlier: Link | null, items: Listed[], later: Link | null }} Page */

/**
 * @typedef {object} Row
 * @property {number} depth
 * @property {Link} name
 * @property {boolean | null} isOpen
 * @property {string} value
 * @property {boolean} isChanged
 * @property {boolean} isSuspect
 * @property {Link | null} difference
 * @property {Link | null} origin
 * @property {Action | null} compare
 */
/** @typedef {{ title: string, rows: Row[] }} Group */
/** @typedef {{ name: Link, cells: (Link | null)[], differs: boolean }} ComparedRow */
/** @typedef {{ title: string, parent: Link | null, nodes: string[], rows: ComparedRow[], more: Link | null }} Comparison */

/**
 * @typedef {object} View
 * @property {Moment | null} seek
 * @property {{ node: string | null, handler: string | null, line: Line | null }} filter
 * @property {string[]} nodes
 * @property {string[]} handlers
 * @property {number} count
 * @property {number | null} number
 * @property {boolean} hasPrevious
 * @property {boolean} hasNext
 * @property {Call | null} call
 * @property {string} notice
 * @property {Message | null} message
 * @property {Page} calls
 * @property {Page} output
 * @property {{ node: string, when: string, notice: string, groups: Group[] }} state
 * @property {Comparison | null} comparison
 * @property {Link | null} failure
 * @property {Group[]} locals
 * @property {{ label: string, value: string | null, pass: number }[]} hash
 */

export {};
