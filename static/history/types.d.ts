// What the page and the worker exchange. crates/checkers/history/src/timeline.rs documents the fields.

export interface Request {
  file: File;
  /** Which of the file's histories. */
  chosen: number;
  /** The registers' initial value, or "". */
  initial: string;
  /** How long to search. */
  seconds: number;
}

export interface Bar {
  client: number | null;
  keys: number[];
  start: number;
  end: number | null;
  outcome: "ok" | "failed" | "unknown";
  label: string;
  place: string;
}

export interface Timeline {
  format: string;
  model: string;
  noun: string;
  clients: string[];
  keys: string[];
  bars: Bar[];
}

export interface Mark {
  bar: number;
  is_offence: boolean;
  note: string;
}

export interface Finding {
  is_correct: boolean | null;
  is_partial: boolean;
  headline: string;
  text: string;
  levels: [string, boolean | null][];
  marks: Mark[];
}
