// The classes of the table of differences. Each other file of this folder is one part of that table.
import { serverText } from '../server-text.ts';

/** A case in which the lab alone would act otherwise than its original. The class says what the lab does about it. */
export type Difference =
  /** The original surely fails, so the lab fails too. `text` is the original's error, and `cause` is for *Why?*. */
  | { readonly class: 'fails'; readonly text: string; readonly cause?: string }
  /** The lab would ignore a guard, or a setting that changes answers. So it refuses that by name. */
  | { readonly class: 'refused'; readonly text: string }
  /** It depends on the cluster, or only tunes. The lab goes on, and says so. */
  | DifferenceNote;

/** A difference with which the lab goes on. */
export interface DifferenceNote {
  readonly class: 'note';
  readonly text: string;
  /** Takes the place of `text` in a step of a build. */
  readonly textInBuild?: string;
  /** Takes the place of `text` in the pod's event, where no output stands around it. */
  readonly textInEvent?: string;
  /** A program prints it at each call, and not only once in its container. */
  readonly isRepeated?: boolean;
}

/** A part of the table. Each has a file of its own, so that a bundle carries only the rows that it can meet. */
export type Table = Readonly<Record<string, (...values: never[]) => Difference>>;

/** The reason of the events in which the lab tells of a difference. */
export const differenceReason = 'LabDifference';

/** A row for which the lab fails as its original does. */
export const fails = (text: string, cause?: string): Difference => ({ class: 'fails', text, ...(cause && { cause }) });

/** A row that the lab refuses by name. */
export const refused = (text: string): Difference => ({ class: 'refused', text });

/** A row with which the lab goes on. */
export const note = (text: string): DifferenceNote => ({ class: 'note', text });

/** A note about a command line or a configuration, which a program prints whenever it reads that. */
export const repeatedNote = (text: string): DifferenceNote => ({ class: 'note', text, isRepeated: true });

/** A note about what a program has just done. `outcome` goes on after "this would". */
export function would(program: string, outcome: string): DifferenceNote {
  const onCluster = serverText('On a real cluster this would {0}', outcome);
  return {
    class: 'note',
    text: `drydock: ${onCluster}.`,
    textInBuild: `drydock: ${serverText('With real Docker this would {0}', outcome)}.`,
    textInEvent: `${program}: ${onCluster}.`,
  };
}
