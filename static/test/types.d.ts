// What the page and its workers exchange; see crates/tester/nodes-worker. Times are nanoseconds.

export type Verdict = "valid" | "invalid" | "unknown";

export interface Test {
  params: [name: string, value: string][];
  seed: string;
  nemesis: string[];
  commands: [at: number, text: string][];
}

/** One seed's result. Its other fields are only passed on. */
export interface Row {
  seed: string;
  verdict: Verdict;
  rank: number;
  isHopeless: boolean;
}

export interface ReportOptions {
  rows: Row[];
  command: string;
  site: string;
  shrinks: boolean;
}

export interface Report {
  verdict: Verdict;
  headline: string;
  moment: number;
  fingerprint: string;
  html: string;
  recording: Uint8Array<ArrayBuffer>;
}

export type LogLine = [at: number, node: number, text: string, isNote: boolean];

export interface Replay {
  program: string;
  test: Test;
  verdict: Verdict;
  headline: string;
  /** Whether it has the fingerprint with which it was recorded. */
  isFaithful: boolean;
  isCutShort: boolean;
  /** A fault that lasts to the end, in words. */
  unrepaired: string | null;
  nodes: string[];
  log: LogLine[];
  tape: Uint8Array;
}

export type OnProgress = (done: number, attempt: number) => void;

/** What a worker can be asked. `run` and `report` need a module to have been loaded. */
export interface Jobs {
  load(module: File): Promise<void>;
  run(test: Test): Row;
  report(test: Test, options: ReportOptions): Report;
  open(recording: Blob, moment: number | undefined): Promise<Replay>;
  testOf(run: Uint8Array): Test;
}
