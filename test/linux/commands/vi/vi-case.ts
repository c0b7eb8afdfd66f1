/** A text, the arguments of `:set`, and the keys that are typed then. */
export interface ViCase {
  readonly text: string;
  readonly options: string;
  readonly keys: string;
}

/** Ends each case. It leaves any mode, and marks the cursor in the text. */
export const closingKeys = '\x1b\x1bi‸\x1b';
