// Generated from crates/teaching/room/src/lab/report.rs; do not edit.

export const MAX_TASKS = 30;
export const MAX_CONDITIONS = 6;
export const MAX_CONDITION_CHARS = 200;
export const MAX_DESK_CHARS = 8;
export const MAX_LINK_BYTES = 16000;
