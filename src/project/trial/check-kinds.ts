import { fieldsOf, message, unknownKindAdvice } from '../../base/index.ts';
import { splitApiVersion } from '../../kubernetes/api/index.ts';
import { addOnOfKind, refOfItem, titleOfRef } from '../apply/index.ts';
import type { LabSession } from '../clusters/session.ts';
import { objectsOfPart } from '../render/foreseen-cluster.ts';
import type { Part } from '../render/part.ts';
import { placeOfItem } from '../plan/refusals.ts';
import { joinLines, RunEnd } from '../run/run.ts';

/**
 * Ends the run as untried at a custom resource whose API group neither the trial's lab nor the project has. Another
 * cluster may have it. Any other unknown kind is a mistake, which the run's plan tells.
 */
export async function checkKinds(lab: LabSession, parts: readonly Part[]): Promise<void> {
  const served = await lab.kubectl.mapper.all();
  const items = parts.flatMap((part) =>
    objectsOfPart(part).map((body) => ({ part, body, ref: refOfItem({ body }, part.source.namespace) })),
  );
  const definitions = items.filter(({ ref }) => ref.kind === 'CustomResourceDefinition');
  const groups = new Set([
    ...served.map(({ group }) => group),
    ...definitions.map(({ body }) => fieldsOf(body, 'spec')['group']),
  ]);
  const foreign = items.find(({ ref }) => {
    const { group } = splitApiVersion(ref.apiVersion);
    const isCustom = group.includes('.'); // a definition's group must have a dot
    return isCustom && !groups.has(group) && addOnOfKind(served, ref) === undefined;
  });
  if (foreign === undefined) return;

  const { ref } = foreign;
  const reason = joinLines(
    message(
      '{0} needs the API {1}. A trial starts with an empty cluster, which has nothing that you have installed in yours. Add the CustomResourceDefinition to the sources, or leave the object out.',
      titleOfRef(ref),
      ref.apiVersion,
    ),
    unknownKindAdvice(ref.apiVersion, ref.kind),
  );
  throw new RunEnd({ type: 'failed', reason, place: await placeOfItem(foreign), isUntried: true });
}
