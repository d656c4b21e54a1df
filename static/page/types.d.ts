/** A lesson's first frame, from crates/website/assembler/src/opening/still.rs. Its texts are HTML. */
export interface Still {
  slug: string;
  system: string;
  title: string;
  subtitle: string;
  heading: string;
  reservedHeading: string;
  say: string;
  /** What is shown in its place, if the picture has yet to reach the result. */
  interim: string | null;
  definitions: string;
  button: string;
  /** The label of the step's slider. */
  slider: string | null;
  /** They take the button's place. */
  answers: string[];
  stepCount: number;
  isIncident: boolean;
  hasResults: boolean;
  program: { text: string; isQuoted: boolean } | null;
  /** The titles of its runs, and the index of the one whose cluster is shown. */
  panes: string[];
  followed: number;
  stages: Stage[];
  /** The values of `--c0`, `--c1` and so on, in the light, dark and projector themes. */
  colours: [string, string, string][];
}

/** The stage at one size. */
export interface Stage {
  width: number;
  height: number;
  shown: "mechanism" | "result" | "both";
  /** Whether both views would fit. */
  hasRoom: boolean;
  picture: string;
  description: string;
  /** It is empty while the results are hidden, and null if they have none. */
  legend: string | null;
}

/** What decides a step's layout, beside the lesson. */
export interface Reader {
  isPhone: boolean;
  showsTools: boolean;
}
