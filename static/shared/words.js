// Putting numbers into words. The HTML report pastes this file in front of its own script, so it
// must import nothing.

/**
 * "1 key", "3,000 keys".
 * @param {number} count
 * @param {string} noun
 */
export const counted = (count, noun) => `${count.toLocaleString("en-GB")} ${noun}${count === 1 ? "" : "s"}`;
