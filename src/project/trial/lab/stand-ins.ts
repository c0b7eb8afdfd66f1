import { addOnOfImage, isAbsentImage, message, otherLanguage, placeholderNamed } from '../../../base/index.ts';
import { type MissingImage, originalRepositoryOf } from '../../../formats/index.ts';
import type { TrialResult } from '../../../formats/messages/index.ts';
import type { LabBuilder } from '../../clusters/lab/lab-builder.ts';
import type { ProjectImages } from '../../images/project-images.ts';

/** The images of a project for which a trial's lab runs placeholders. */
export interface StandIns {
  readonly all: readonly string[];
  /** Those that are not known to be public. Each may be the project's own, misspelt or without its Dockerfile. */
  readonly unknown: readonly string[];
}

/** Asks the lab which images it lacks. */
export async function findStandIns(builder: LabBuilder, { others, isPulled }: ProjectImages): Promise<StandIns> {
  const found =
    others.length === 0 ? [] : await builder.read<readonly MissingImage[]>('/drydock/missing-images', others);
  const missing = found.map(({ image }) => image);
  return {
    all: others.filter((each) => missing.includes(each) || placeholderNamed(originalRepositoryOf(each)) !== undefined),
    unknown: missing.filter((each) => !isPulled(each) && !isWellKnown(originalRepositoryOf(each))),
  };
}

const isWellKnown = (repository: string): boolean =>
  isAbsentImage(repository) || (otherLanguage('image', repository) ?? addOnOfImage(repository)) !== undefined;

/** An app that has not started is not to blame if it may need a placeholder's real program. */
export function excuseStart(result: TrialResult, { all }: StandIns): TrialResult {
  if (all.length === 0) return result;
  const note = message('The app may need what the lab has only as a placeholder: {0}.', all.join(', '));
  return { ...result, verdict: 'untried', notes: [note, ...result.notes] };
}

/** An app does not pass while a part of its own may be missing. */
export function doubtPass(result: TrialResult, { unknown }: StandIns): TrialResult {
  const [first] = unknown;
  if (first === undefined) return result;
  const reason = message(
    'The lab has neither found nor built {0}, and has run a placeholder instead. Correct the name, or name its Dockerfile with {1}. If it is a public image, confirm that with {2}.',
    unknown.join(', '),
    `--build ${first}=PATH`,
    unknown.map((image) => `--pull ${image}`).join(' '),
  );
  if (result.verdict !== 'passed') return { ...result, notes: [reason, ...result.notes] };
  return { ...result, verdict: 'untried', problem: { reason } };
}
