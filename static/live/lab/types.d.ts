// What the lab's scripts exchange with crates/teaching/room/src/lab and src/lesson_page/lab.

export type Place = { lesson: string; step: string };

/** A failed attempt. The same `id` twice in a row is one attempt. */
export type Failure = { id: number; met: number; unmet: string[] };

export type Snapshot = Place & {
  task: { isSolved: boolean; isShown: boolean; hints: number; failure: Failure | null } | null;
};

/** What src/workspace/code/editor/outcome.js says about a finished run of an exercise's tests. */
export type TestOutcome = { step: string; hasPassed: boolean; passed: number; all: number; unmet: string[] };

export type Run = { link: string; program: number | null; isDesign: boolean; place: Place };

export type OutlineRow = {
  id: string;
  /** 0 for what is not a step. */
  number: number;
  kind: "step" | "goal" | "exercise" | "ending" | "challenge";
  title: string;
  isOptional: boolean;
};
export type Outline = { title: string; rows: OutlineRow[] };

/** The questions that the lesson page answers. */
export type Answers = {
  snapshot: Snapshot;
  /** `text` has the names and commands in it, for the student to check. */
  run: Omit<Run, "place"> & { text: string[] };
  outline: Outline | null;
  replay: string;
  /** The file of a lab's `totals`, which are given as JSON. */
  csv: string;
};

export type Task = {
  place: Place;
  isSolved: boolean;
  isShown: boolean;
  failures: number;
  hints: number;
  best: number;
  tests: number;
};

export type Request = { ticket: number; desk: string; run: Run | null };

/** What a student's device keeps about a lab. */
export type LabRecord = {
  room: string;
  lab: number;
  isSharing: boolean;
  place: Place;
  attempts: { task: Task; lastFailure: Failure | null }[];
  desk: string;
  /** The call for help, or else the run that was sent on its own. */
  request: Request | null;
  /** That run, while there are both. */
  sent?: Request;
};

export type Announcement = {
  number: number;
  lesson: string;
  title: string;
  queue: number[];
  done: number[];
  takesRuns: boolean;
};

export type Row = {
  place: Place;
  here: number;
  stuck: [students: number, minutes: number] | null;
  unmet: [condition: string, students: number] | null;
  tests: [passed: number, all: number] | null;
  reached: number;
  solved: number;
  hinted: number;
  shown: number;
  failures: number;
};

export type Waiting = Request & { minutes: number; place: Place | null; isAbsent: boolean };

export type Assignment = { lesson: string; title: string };

/** A lab without its desk numbers and runs. */
export type Totals = { number: number; assignment: Assignment; rows: Row[] };

export type LabView = Totals & { sharing: number; absent: number; requests: Waiting[] };

/** A lab's totals, and the code of its room. */
export type Figures = { code: string; lab: Totals };

/** A stored format: a change needs a new key in archive.js. `savedAt` is in milliseconds. */
export type KeptLab = { lesson: string; title: string; savedAt: number; csv: string };
