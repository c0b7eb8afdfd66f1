import { serverText } from '../../../base/index.ts';
import {
  apiVersionOf,
  builtinResources,
  fieldErrorBody,
  type Folder,
  type KubernetesObject,
  newStatusError,
  withFolders,
} from '../../../kubernetes/api/index.ts';
import { hasWebhooks, hasWebhookUrl, webhookUrlRefusal } from '../../../control-plane/apiserver/index.ts';
import type { KeyValue } from '../../../control-plane/etcd/index.ts';
import { meansTheSame, objectIn, prefix, valueFor } from './keys.ts';
import type { KeyChange } from './plan.ts';

/** As in the admission plugin FolderTrust: these change what others write, or answer instead of an API. */
const changingOthers = /^\/registry\/([^/]+\/)?(apiservices|mutating(admissionpolic|webhook)\w+)\//;
const revisions = '/registry/controllerrevisions/';

/**
 * A snapshot is a file, like a manifest. If a user sends it for folders that were not trusted, all that it brings gets
 * their note. Throws Forbidden if a note is not enough.
 */
export function notedChanges(changes: readonly KeyChange[], now: readonly KeyValue[], folders: readonly string[]) {
  const brought = new Set(changes.filter(bringsSomething).map(({ key }) => key));
  const untrusted = folders.flatMap((name) => {
    const folder = objectIn(now.find(({ key }) => key === `/registry/folders/${name}`)?.value) as Folder | undefined;
    return folder?.spec?.trusted === true ? [] : [folder?.spec?.path ?? name];
  });
  const areTrusted = untrusted.length === 0;
  // An owner keeps its uid without a note if the snapshot leaves it alone, or changes nothing but its uid.
  const notNoted = [...now, ...changes.map(({ key, next }) => ({ key, value: next }))].filter(
    ({ key }) => !brought.has(key),
  );
  const trustedOwners = new Set(notNoted.map(({ value }) => objectIn(value)?.metadata.uid));
  return changes.map((change): KeyChange => {
    const object = objectIn(change.next);
    if (object === undefined || !brought.has(change.key)) return change;
    const isRollbackOfOthers =
      change.key.startsWith(revisions) && object.metadata.ownerReferences?.some(({ uid }) => trustedOwners.has(uid));
    const refusal = (why: string) =>
      newStatusError(403, 'Forbidden', `the snapshot has ${change.key}: ${why}. Not trusted: ${untrusted.join(', ')}`);
    if (!areTrusted && (isRollbackOfOthers || changingOthers.test(change.key)))
      throw refusal(
        serverText("what comes from a folder may change other people's objects only after you trust the folder"),
      );
    if (!areTrusted && resourceParts(change.key).some(hasWebhooks) && hasWebhookUrl(object))
      throw refusal(webhookUrlRefusal);
    const mistake = areTrusted ? undefined : mistakeOf(object);
    if (mistake !== undefined)
      throw newStatusError(403, 'Forbidden', `the snapshot has ${change.key}, which is not valid: ${mistake}`);
    return { ...change, next: valueFor(withFolders(object, folders)) };
  });
}

/** A key names its resource right after /registry/, or after its group. */
const resourceParts = (key: string) => key.split('/').slice(2, 4);

/** What the API would say to the object in a manifest. Forbidden fields don't count: a stored object may have them. */
function mistakeOf(object: KubernetesObject): string | undefined {
  const { strategy } =
    builtinResources.find((each) => each.kind === object.kind && apiVersionOf(each) === object.apiVersion) ?? {};
  const mistake = strategy?.validateCreate(strategy.defaults(object)).find(({ type }) => type !== 'Forbidden');
  return mistake && `${mistake.field}: ${fieldErrorBody(mistake)}`;
}

function bringsSomething({ key, next, today }: KeyChange): boolean {
  if (next === undefined || !key.startsWith(prefix.registry)) return false;
  const { kind, spec } = (objectIn(next) ?? {}) as { kind?: string; spec?: { service?: object } };
  // Each CustomResourceDefinition has an APIService that leads to this server.
  if (changingOthers.test(key) && kind === 'APIService' && !spec?.service) return false;
  return !meansTheSame(next, today);
}
