import { jsonEqual } from '../../../base/index.ts';
import { jsonForm, parseDockerfile, type SourcePlace } from '../../../formats/index.ts';
import type { StartInstruction } from '../../../why/index.ts';
import { startOf } from '../../sources/rendering.ts';
import type { WrittenObject } from '../written-objects.ts';

/** The line of an instruction in the Dockerfile as it was built. Undefined if it comes from the base image. May reject. */
export async function findInstruction(
  objects: readonly WrittenObject[],
  { image, name, words }: StartInstruction,
): Promise<SourcePlace | undefined> {
  const build = objects.flatMap(({ builds = [] }) => builds).find((each) => each.image === image);
  if (build === undefined) return undefined;
  // Another stage may have another command.
  const found = parseDockerfile(build.text.replaceAll('\r\n', '\n')).findLast(
    (each) => each.name === name && (jsonEqual(jsonForm(each.rest), words) || each.rest === words.at(-1)),
  );
  return found && { ...startOf(build.dockerfile), line: found.line };
}
