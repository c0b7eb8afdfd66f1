import { type Message, message } from '../../base/index.ts';
import type { SourcePlace } from '../../formats/index.ts';
import type { FieldPath } from '../../why/index.ts';
import { type ApplyPlan, firstLines, type RefusedStep, refusalHeadline, titleOfRef } from '../apply/index.ts';
import { problemsIn } from '../apply/send/index.ts';
import { existingPart, indexOfLive } from '../origins/live-origin.ts';
import { describeError, failRun, joinLines } from '../run/run.ts';
import type { RunItem } from './run-items.ts';

/** Ends the run at the line of the first refusal, unless each has a remedy. */
export async function failForRefusals(
  { steps, afterRemedies }: ApplyPlan<RunItem>,
  objectCount: number,
): Promise<void> {
  const refused = steps.filter((step) => step.type === 'refused');
  const hopeless = refused.filter(({ remedy }) => remedy === undefined || remedy.type === 'blocked');
  const [first] = hopeless;
  if (first === undefined || afterRemedies !== undefined) return;

  const headline = refusalHeadline(titleOfRef(first.ref), hopeless.length, objectCount);
  const lines = hopeless.map((step) =>
    hopeless.length === 1 ? reasonOf(step) : message('{0}: {1}', titleOfRef(step.ref), reasonOf(step)),
  );
  const [{ field = '' } = {}] = problemsIn(errorOf(first));
  failRun(joinLines(headline, ...firstLines(lines)), await placeOfItem(first.item, parseFieldPath(field)));
}

/** Where a field of an item is written, or else the nearest field around it. */
export async function placeOfItem(
  { part, ref }: Pick<RunItem, 'part' | 'ref'>,
  path: FieldPath = [],
): Promise<SourcePlace | undefined> {
  const rendering = await part.rendering();
  if ('failure' in rendering) return undefined;
  const { objects } = await rendering.trace();
  const named = { kind: ref.kind, metadata: { name: ref.name || undefined, namespace: ref.namespace } };
  const traced =
    objects[
      indexOfLive(
        objects.map(({ object }) => object),
        named,
      )
    ];
  if (traced === undefined) return undefined;

  const existing = existingPart(traced.object, path);
  for (let length = existing.length; length >= 0; length--) {
    const origin = traced.originOf(existing.slice(0, length));
    if (origin !== undefined) return { file: origin.file, line: origin.line, column: origin.column };
  }
  return undefined;
}

/** If an object would have to be recreated, what counts is the mistake in the new one. */
const errorOf = ({ remedy, error }: RefusedStep): unknown => (remedy?.type === 'blocked' ? remedy.error : error);

const reasonOf = (step: RefusedStep): Message => step.clash ?? describeError(errorOf(step));

/** Reads a path of the API server, such as spec.containers[0].resources.limits[nvidia.com/gpu]. */
function parseFieldPath(field: string): FieldPath {
  return [...field.matchAll(/\[([^\]]*)\]|[^.[]+/g)].map(([name, key]) =>
    key && /^\d+$/.test(key) ? Number(key) : (key ?? name),
  );
}
