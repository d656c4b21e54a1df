// What the parts of a live room exchange; crates/teaching/room/src/messages.rs explains the fields.

export type Bytes = Uint8Array<ArrayBuffer>;
export type Phase = "open" | "closed" | "discuss" | "revealed";

interface Asked {
  text: string;
  options: string[];
  round: number;
  phase: Phase;
  correct: number[];
  played: number | null;
}

export interface Shown extends Asked {
  id: number;
}

export interface Tally extends Asked {
  key: string;
  title: string;
  votes: [number[], number[]];
  /** In each round, how many devices' last votes came too late to count. */
  late: [number, number];
  /** The right options, even before they are revealed. */
  answer?: number[];
}

export interface Announcement {
  protocol: number;
  revision: number;
  ended?: boolean;
  title: string;
  question: Shown | null;
  /** Only the scripts in `lab` know its shape. */
  lab: any;
}

export interface Ballot {
  sequence: number;
  question: number;
  round: number;
  choice: number;
}

/** What a device has yet to get acknowledged, and the last number that it used. */
export interface Outbox {
  sequence: number;
  ballot: Ballot | null;
  lab: { sequence: number; report: unknown } | null;
}

export interface Receipt {
  admitted: boolean;
  revision: number;
  ballot: number;
  lab: number;
  question: number | null;
  choices: (number | null)[];
  /** Missing if the instructor has release 0.5.0. */
  answered?: number | null;
  /** The number of the latest request. */
  sequence: number;
  /** Lets the device's next request overtake a flood. */
  ticket: string;
}

/** All that a student needs. The broker is empty in a rehearsal. */
export interface Invitation {
  code: string;
  broker: string;
}

/** join/settings.json, which `faultline site` and `serve` fill in. */
export interface Settings {
  protocol: number;
  broker: string | null;
  site: string | null;
}

export interface Transport {
  /** Drops the message if there is no connection. */
  publish(topic: string, message: Bytes): void;
  /** Replaces a connection that may have died unnoticed. */
  reconnect(): void;
  /** Asks for a sign of life, if there is a broker to ask. */
  ping?(): void;
  close(): void;
}

export interface Listener {
  topics: string[];
  onMessage(topic: string, message: Bytes): void;
  onUp(): void;
  onDown(cause: "closed" | "credentials" | "refused" | "subscription"): void;
  /** Something has come from the broker. */
  onAlive?(): void;
  /** A ping has gone unanswered. `onUp` or `onDown` follows. */
  onSilent?(): void;
}

export type Connect = (listener: Listener) => Transport;

/** The part of MQTT.js that we use. Its own types need those of Node.js. */
export interface MqttClient {
  on(event: string, handler: (...values: any[]) => void): void;
  subscribe(topics: string[], options: { qos: 0; rh: number }, done: (error: unknown, granted?: { qos: number }[]) => void): void;
  publish(topic: string, message: any): void;
  sendPing(): void;
  end(force: boolean): void;
  options: { properties?: { maximumPacketSize?: number } };
  connected: boolean;
}

export interface MemberView {
  code: string;
  /** The broker's host name; empty in a rehearsal. */
  host: string;
  device: string;
  link: "connecting" | "searching" | "live" | "away" | "offline" | "full" | "outdated" | "ended";
  title: string;
  question: Shown | null;
  lab: Announcement["lab"];
  /** The votes that count in the question's rounds; null until the instructor has said. */
  choices: (number | null)[] | null;
  /** A vote in this round that has not been acknowledged. */
  sending: number | null;
  /** Whether the last vote in this round arrived too late. */
  missed: boolean;
  /** Whether the last lab report has been acknowledged. */
  reported: boolean;
  /** After leaving: whether the instructor has yet to confirm the deletion of a lab's reports. */
  isWithdrawing: boolean;
}

/** crates/website/room-worker */
export interface Machine {
  apply(command: string): void;
  receive(device: string, request: string, nowMs: number): boolean;
  beginCommit(): string | undefined;
  finishCommit(): string;
  overview(nowMs: number): string;
  lab(nowMs: number): string;
}

export interface HostKeys {
  signing: CryptoKey;
  agreement: CryptoKey;
  /** The public keys and the modifier, whose hash is the code. */
  identity: Bytes;
}

/** The instructor's choices in the set-up. */
export interface Plan {
  /** The code's first character. */
  letter: string;
  broker: string;
  /** The site that students open. */
  site: string;
}

export interface HostedRoom extends Invitation {
  site: string;
  keys: HostKeys;
}

export interface Overview {
  connected: boolean;
  problem: string | null;
  present: number;
  locked: boolean;
  current: string | null;
  questions: Tally[];
  /** The keys of questions whose votes may be stuck at the broker, which has not answered since a round closed. */
  unconfirmed: string[];
}

export interface RoomStatus extends Overview {
  /** As students type it. */
  code: string;
  address: string;
  link: string;
  /** The address of a picture. */
  qr: string;
  rehearsal: boolean;
}

/** What the lesson page is told. */
export interface Status {
  room: RoomStatus | null;
  /** Whether another tab of this browser has the room. */
  elsewhere?: boolean;
}
