import {
  apiVersionOf,
  type CustomResourceDefinition,
  hasReason,
  type KubernetesObject,
  splitApiVersion,
  StatusError,
} from '../../../../kubernetes/api/index.ts';
import { withoutNulls } from '../../../../tools/kubectl/index.ts';
import { missingNamespaceIn } from '../../../language/index.ts';
import { refusalsOf } from '../../cluster/apply/refused-fields.ts';
import { sendManifest, type SentManifest } from '../../cluster/apply/send-manifest.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { ManifestInFile } from './manifest-in-file.ts';
import { type NamedTarget, targetOf } from './manifest-target.ts';

/** What an apply would do with one manifest. */
export type DryRun = { readonly file: ManifestInFile } & (
  | { readonly type: 'accepted'; readonly target: NamedTarget; readonly sent: SentManifest }
  | { readonly type: 'refused'; readonly error: unknown }
  /** It is refused now, but an earlier manifest may bring what it lacks, such as its namespace. */
  | { readonly type: 'dependent' }
  /** The server has given no verdict. */
  | { readonly type: 'unknown'; readonly error: unknown }
);

/** A change of these kinds can make the server admit an object that it has refused. */
const admittingKinds: ReadonlySet<unknown> = new Set([
  'APIService',
  'ClusterRole',
  'ClusterRoleBinding',
  'LimitRange',
  'MutatingAdmissionPolicy',
  'MutatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'Namespace',
  'PriorityClass',
  'ResourceQuota',
  'Role',
  'RoleBinding',
  'RuntimeClass',
  'ServiceAccount',
  'StorageClass',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionPolicyBinding',
  'ValidatingWebhookConfiguration',
]);

/** What the manifests so far would create or change. */
interface Changes {
  readonly namespaces: Set<unknown>;
  readonly definedKinds: Set<unknown>;
  admits: boolean;
  /** A changed Service may give up a node port or an address. */
  freesPorts: boolean;
}

/** Tries manifests in order, and stores nothing. Without a `command`, lessons and the timeline don't see the requests. */
export async function dryRunAll(
  session: ClusterSession,
  files: readonly ManifestInFile[],
  command: string | undefined,
): Promise<readonly DryRun[]> {
  const changes: Changes = { namespaces: new Set(), definedKinds: new Set(), admits: false, freesPorts: false };
  const runs: DryRun[] = [];
  for (const file of files) {
    const last = runs.at(-1);
    // A server in trouble would let each request wait for its timeout.
    const isDown = last?.type === 'unknown' && !(last.error instanceof StatusError && last.error.code <= 500);
    const run = isDown ? { ...last, file } : await dryRunOne(session, file, changes, command);
    runs.push(run);
    noteChange(changes, run);
  }
  return runs;
}

async function dryRunOne(
  session: ClusterSession,
  file: ManifestInFile,
  changes: Changes,
  command: string | undefined,
): Promise<DryRun> {
  const { header, body } = file.manifest;
  if (body !== undefined && changes.definedKinds.has(header.kind)) return { file, type: 'dependent' };
  let target: NamedTarget;
  try {
    target = await targetOf(session, file);
  } catch (error) {
    // An add-on brings its kinds when its namespace is created.
    const { group } = splitApiVersion(header.apiVersion ?? '');
    const isNewGroup = group.includes('.') && !session.discovery.resources.some((each) => each.group === group);
    const mayCome = body !== undefined && changes.admits && isNewGroup;
    return mayCome ? { file, type: 'dependent' } : { file, type: 'refused', error };
  }
  try {
    const sent = await sendManifest(session, target, { dryRun: 'All', force: true }, command);
    return { file, type: 'accepted', target, sent };
  } catch (error) {
    if (!(error instanceof StatusError) || refusalsOf(error).length === 0) return { file, type: 'unknown', error };
    const isOtherVersion = header.apiVersion !== apiVersionOf(target.resource);
    if (isOtherVersion || !mayPassAfter(changes, error)) return { file, type: 'refused', error };
    const invalid = missingNamespaceIn(error.message) && (await validateElsewhere(session, target, command));
    return invalid ? { file, type: 'refused', error: invalid } : { file, type: 'dependent' };
  }
}

function mayPassAfter(changes: Changes, error: StatusError): boolean {
  const namespace = missingNamespaceIn(error.message);
  if (namespace !== undefined) return changes.namespaces.has(namespace);
  if (!isMistakeInField(error)) return changes.admits;
  return changes.freesPorts && error.message.includes('already allocated');
}

/** Strict decoding and validation name fields. Admission does not. */
const isMistakeInField = (error: StatusError): boolean =>
  hasReason(error, 'BadRequest', 'Invalid') && refusalsOf(error).some(({ field }) => field !== '');

/** The server validates no object of a missing namespace, so this tries it in the user's own. */
async function validateElsewhere(
  { transport, credentials: { namespace } }: ClusterSession,
  { resource: { group, version, resource }, body }: NamedTarget,
  command: string | undefined,
): Promise<StatusError | undefined> {
  const moved = withoutNulls({ ...body, metadata: { ...body.metadata, namespace } });
  const request = { verb: 'create', group, version, resource, namespace, body: moved } as const;
  try {
    await transport.request({ ...request, query: { dryRun: 'All' }, ...(command === undefined ? {} : { command }) });
    return undefined;
  } catch (error) {
    // The resources of a pod get defaults from the LimitRanges of that other namespace.
    const isOwn = error instanceof StatusError && isMistakeInField(error) && resource !== 'pods';
    return isOwn && !error.message.includes('already allocated') ? error : undefined;
  }
}

function noteChange(changes: Changes, run: DryRun): void {
  const isChanged = run.type === 'dependent' || (run.type === 'accepted' && run.sent.object !== run.sent.before);
  if (!isChanged) return;
  const { kind, name } = run.file.manifest.header;
  const stored: KubernetesObject | undefined = run.type === 'accepted' ? run.sent.object : undefined;
  if (kind === 'Namespace') changes.namespaces.add(name);
  if (kind === 'CustomResourceDefinition')
    changes.definedKinds.add((stored as CustomResourceDefinition | undefined)?.spec.names.kind);
  changes.admits ||= admittingKinds.has(kind);
  changes.freesPorts ||= kind === 'Service' && run.type === 'accepted' && run.sent.before !== undefined;
}
