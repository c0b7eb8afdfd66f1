import type { Message } from '../../../base/index.ts';

/** The sections of a report below its head, in their order. */
export const sections = ['task', 'findings', 'commands', 'files', 'build', 'objects', 'folder', 'others'] as const;

/** One fenced block of a report. Nothing in it is masked yet. */
export interface Part {
  readonly section: (typeof sections)[number];
  /** Our own words for what it is. They must have no values of the user. */
  readonly label?: Message;
  /** What it is about, such as deployment/web. */
  readonly name?: string;
  /** A text is shown as it is, and an object as YAML. */
  readonly body: string | object;
  /** Of a log, repeated lines are shown once, and the end matters most. */
  readonly isLog?: boolean;
  /** True for the text of a manifest that a user has written. */
  readonly isManifest?: boolean;
  /** Parts with a lower rank get their room first. */
  readonly rank: number;
  /** Its room in a full report. It gets more if the others leave some. */
  readonly bytesMax: number;
}

/** The ranks of the parts. That of an object grows with its distance from the subject. */
export const ranks = { task: 0, findings: 1, lastCommands: 2, subject: 10, context: 25, olderCommands: 35, loose: 70 };

/** A value that is never shown. The report gives its length, and a number that equal values share. */
export class HiddenValue {
  readonly bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }
}
