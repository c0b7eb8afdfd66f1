import { type Reason, withDockerfile } from '../../why/index.ts';
import type { Machine } from '../shared/index.ts';
import type { AppliedRenderings } from './applied-renderings.ts';

/** Each costs a search of the project. */
const reasonsMax = 10;
/** The working folder may be the home folder. */
const nearbyLimits = { depthMax: 3, foldersMax: 2000 };

/** Names the Dockerfile of each missing image that has one, and the command that builds and runs it. Never rejects. */
export function withDockerfiles(
  machine: Machine,
  renderings: AppliedRenderings,
  reasons: readonly Reason[],
): Promise<readonly Reason[]> {
  const searched = machine.isContainer ? [] : reasons.filter(({ missingImage }) => missingImage).slice(0, reasonsMax);
  return Promise.all(
    // Without its Dockerfile, the reason is still true.
    reasons.map((reason) =>
      searched.includes(reason) ? explain(machine, renderings, reason).catch(() => reason) : reason,
    ),
  );
}

async function explain(machine: Machine, renderings: AppliedRenderings, reason: Reason): Promise<Reason> {
  const { missingImage, object, writtenAs = object } = reason;
  if (missingImage === undefined) return reason;
  const { files, workingFolder, environment } = machine;
  const { findRoot, listProjectFiles } = await import('../../project/index.ts');
  const { findDockerfile } = await import('../../project/images/index.ts');
  const { source, rendering } = (await renderings.of(writtenAs)) ?? {};
  const objects = rendering === undefined || 'failure' in rendering ? undefined : rendering.objects;
  const applied = source && objects && { source, objects };
  const project = applied
    ? await listProjectFiles(files, await findRoot(machine, applied.source.folder))
    : await listProjectFiles(files, workingFolder, nearbyLimits);
  const dockerfile = await findDockerfile(machine, { project, workingFolder, applied }, missingImage);
  return dockerfile === undefined
    ? reason
    : withDockerfile(reason, dockerfile, Boolean(environment['DRYDOCK_LESSON_TASK']));
}
