import { type Message, message } from '../../base/index.ts';
import { type AppliedObject, isSameObject, type ScenarioRecord } from '../../formats/messages/index.ts';
import type { PodSpec } from '../../kubernetes/api/index.ts';
import { databaseOf } from '../mistakes/known-images.ts';
import { holdsAt } from './evidence.ts';

/** The advice of this note, and of the remedy `recreate`. */
export const useRecreate: Message = message('Use the strategy Recreate, which stops the old pod first.');

/** The note about a database with one replica whose old and new server have run at once, with the same claim. */
export function describeSharedData(workload: AppliedObject, pod: PodSpec, record: ScenarioRecord): readonly Message[] {
  const server = pod.containers.find((container) => databaseOf(container) !== undefined);
  const [claim] = (server?.volumeMounts ?? []).flatMap(({ name, readOnly }) =>
    readOnly ? [] : (pod.volumes?.find((volume) => volume.name === name)?.persistentVolumeClaim?.claimName ?? []),
  );
  if (claim === undefined) return [];

  const servers = record.pods
    .filter((each) => isSameObject(each.workload, workload))
    .map((each) => ({ ...each, events: each.events.filter(({ container }) => container === server?.name) }));
  const countAt = (atMs: number): number =>
    servers.filter((each) => holdsAt(each, 'started', ['exited', 'killed', 'probe-restart'], atMs)).length;
  if (!servers.some(({ events }) => events.some(({ atMs }) => countAt(atMs) > 1))) return [];

  const measured = message(
    'The old and the new pod of {0} ran at once with the claim {1}. Two servers on the same data can damage it.',
    workload.name,
    claim,
  );
  return [message('{0} {1}', measured, useRecreate)];
}
