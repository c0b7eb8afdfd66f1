import type { Message } from '../../base/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import type { Diagnosis, ManifestField } from '../reason.ts';
import type { Remedy } from './remedies.ts';

/** What a rule of a trial finds. Its `sentence` says what has happened. */
export interface TrialCause extends Pick<Diagnosis, 'id' | 'sentence' | 'proof'> {
  /** What the blamed field has or lacks, with its name. */
  readonly more: Message | undefined;
  /** It may be absent. Its line is then that of what lacks it. */
  readonly blamed: ManifestField;
  /** Its line is shown in place of that of `blamed`, if the project has it. */
  readonly instruction?: StartInstruction | undefined;
  /** The pod whose log or events it quotes. */
  readonly quoted?: ObjectRef | undefined;
  /** Absent if nothing is known to help. */
  readonly remedy?: Remedy | undefined;
}

/** The CMD or ENTRYPOINT of a built image. */
export interface StartInstruction {
  readonly image: string;
  readonly name: 'CMD' | 'ENTRYPOINT';
  /** As the image has them. Docker puts a shell before those of the shell form. */
  readonly words: readonly string[];
}
