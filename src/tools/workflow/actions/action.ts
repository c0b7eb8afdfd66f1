import type { RunningStep } from '../run/run.ts';

/** The lab's own version of an action of the marketplace. */
export interface Action {
  /** The inputs that it reads, or that can't matter here, with spaces between them. Any other gets a warning. */
  readonly inputs: string;
  /** `input` gives the value of an input, or an empty text. Rejects if the step fails. */
  run(step: RunningStep, input: (name: string) => string): Promise<void>;
}

/** The lines of an input, without the empty ones. */
export function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim() || []);
}
