import type { Message } from '../../base/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { blamedFieldOf, blamesNoField, describeOrigin, liveFieldOf, type Reason } from '../../why/index.ts';
import { type Kubectl, pathOf } from '../kubectl/index.ts';
import type { LiveOrigin, Rendering } from '../../project/index.ts';
import type { Machine } from '../shared/index.ts';
import type { AppliedRenderings } from './applied-renderings.ts';

/** Each costs a request. */
const reasonsMax = 20;

/** Adds a fact to each reason whose field has a known origin. Never rejects. */
export function withOrigins(
  kubectl: Kubectl,
  renderings: AppliedRenderings,
  reasons: readonly Reason[],
): Promise<readonly Reason[]> {
  return Promise.all(
    reasons.map(async (reason, index) => {
      // Without its origin, the reason is still true.
      const fact =
        index < reasonsMax ? await originFact(kubectl, renderings, reason).catch(() => undefined) : undefined;
      return fact === undefined ? reason : { ...reason, facts: [...(reason.facts ?? []), fact] };
    }),
  );
}

async function originFact(
  kubectl: Kubectl,
  renderings: AppliedRenderings,
  reason: Reason,
): Promise<Message | undefined> {
  const origin = await findOrigin(kubectl, reason, async (object) => (await renderings.of(object))?.rendering);
  if (origin === undefined) return undefined;

  const shown = await Promise.all(
    origin.places.map(async ({ file, line }) => `${await showPath(kubectl.machine, file)}:${line}`),
  );
  return describeOrigin(reason, shown, origin.isMissing);
}

/** Where the field that a reason blames is written. `renderingOf` gives the source of an object. */
export async function findOrigin(
  { api, mapper }: Kubectl,
  reason: Reason,
  renderingOf: (object: ObjectRef) => Promise<Rendering | undefined>,
): Promise<LiveOrigin | undefined> {
  const blamed = blamesNoField(reason) ? undefined : blamedFieldOf(reason);
  const rendering = blamed && (await renderingOf(blamed.object));
  if (blamed === undefined || rendering === undefined || 'failure' in rendering) return undefined;

  const { apiVersion, kind, namespace = '', name } = blamed.object;
  const live = await api.get(pathOf(await mapper.ofKind(apiVersion, kind), namespace, name));
  const { originOfLiveField } = await import('../../project/index.ts');
  return originOfLiveField(await rendering.trace(), liveFieldOf(reason, blamed, live));
}

/** A path from the working folder, if it is below that. kustomize resolves links, such as /tmp on macOS. */
export async function showPath({ files, workingFolder }: Machine, path: string): Promise<string> {
  const { namesBelow } = await import('../../project/index.ts');
  const realFolder = await files.realPath(workingFolder).catch(() => workingFolder);
  return (namesBelow(files, workingFolder, path) ?? namesBelow(files, realFolder, path))?.join('/') ?? path;
}
