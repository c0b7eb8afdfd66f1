import {
  applyStrategicMergePatch,
  type Container,
  hasReason,
  type ObjectSchema,
  type Pod,
  randomSuffix,
} from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { patchSchemaOf } from '../../resources/patch-schema.ts';
import { containersOf, podPath } from '../../resources/pods.ts';
import { patchTypes } from '../../server/write-objects.ts';
import { type DebugCall, debugFlags, pairsOf } from './debug-flags.ts';
import { type DebugStyle, nodeFields, strip, withRights } from './profiles.ts';
import { type FlagValues, readBy } from '../../../shared/index.ts';

/** The flags of debug, with the ways to start a container. */
export const startFlags = { ...debugFlags, ...readBy({ fieldsOf, inPod, inCopy, onNode }) };

/** One use of `kubectl debug`. */
export interface Session {
  readonly call: DebugCall;
  /** The words after `--`. */
  readonly line: readonly string[];
  /** Fields of the container from the user's --custom file. */
  readonly custom: object | undefined;
}

export interface Started {
  readonly pod: Pod;
  /** The name of the container that was added or changed; '' if there is none. */
  readonly container: string;
}

/** The fields of the container that come from flags. */
function fieldsOf(
  {
    env: envPairs,
    image,
    'image-pull-policy': imagePullPolicy,
    'arguments-only': argumentsOnly,
    stdin,
    tty,
  }: FlagValues<typeof startFlags>,
  { line }: Session,
): Partial<Container> {
  const env = pairsOf(envPairs, 'env').map(([name, value]) => ({ name, value }));
  return {
    ...(image === '' ? {} : { image }),
    ...(imagePullPolicy === '' ? {} : { imagePullPolicy }),
    ...(env.length === 0 ? {} : { env }),
    ...(line.length === 0 ? {} : { [argumentsOnly ? 'args' : 'command']: line }),
    ...(stdin ? { stdin: true } : {}),
    ...(tty ? { tty: true } : {}),
  };
}

const newContainer = { terminationMessagePolicy: 'File' };

/** The pod with the debug container, changed by the profile and by the user's fields. */
function withContainer({ call, custom }: Session, pod: Pod, container: Container, style: DebugStyle): Pod {
  const field = style === 'ephemeral' ? 'ephemeralContainers' : 'containers';
  const items = (pod.spec[field] ?? []) as readonly Container[];
  const done = withRights(container, call.flags.profile, style);
  const isThere = items.some(({ name }) => name === done.name);
  const all = isThere ? items.map((item) => (item.name === done.name ? done : item)) : [...items, done];
  const changed = { ...pod, spec: { ...pod.spec, [field]: all } } as Pod;
  if (custom === undefined) return changed;
  const patch = { spec: { [field]: [{ ...custom, name: done.name }] } };
  return applyStrategicMergePatch(changed, patch, patchSchemaOf('v1', 'Pod') as ObjectSchema);
}

async function newName({ call: { kubectl, flags } }: Session): Promise<string> {
  if (flags.container !== '') return flags.container;
  const name = `debugger-${randomSuffix(5, () => kubectl.machine.random.next())}`;
  if (!flags.quiet) await kubectl.print(`Defaulting debug container name to ${name}.`);
  return name;
}

/** Adds an ephemeral container to the pod. */
async function inPod(
  { target: targetName, fieldsOf }: FlagValues<typeof startFlags>,
  session: Session,
  pod: Pod,
): Promise<Started> {
  const { call } = session;
  const name = await newName(session);
  const target = targetName === '' ? {} : { targetContainerName: targetName };
  const container = { name, ...newContainer, ...fieldsOf(session), ...target } as Container;
  const changed = withContainer(session, pod, container, 'ephemeral');
  const all = changed.spec.ephemeralContainers ?? [];
  const order = all.map((item) => ({ name: item.name }));
  const patch = { spec: { ephemeralContainers: all.slice(-1), '$setElementOrder/ephemeralContainers': order } };
  const result = await call.kubectl.api
    .request<Pod>('PATCH', podPath(pod, 'ephemeralcontainers'), {
      body: patch,
      contentType: patchTypes.strategic,
    })
    .catch((error: unknown) => {
      if (!hasReason(error, 'NotFound') || messageOf(error).includes(pod.metadata.name ?? '')) throw error;
      fail(
        `ephemeral containers are disabled for this cluster (error from server: ${JSON.stringify(messageOf(error))})`,
      );
    });
  return { pod: result, container: name };
}

/** Creates a copy of the pod, with a new or a changed container. */
async function inCopy(
  {
    'set-image': setImage,
    'copy-to': copyTo,
    'same-node': sameNode,
    'share-processes': shareProcesses,
    container: containerName,
    image,
    profile,
    'keep-labels': keepLabels,
    'keep-annotations': keepAnnotations,
    'keep-liveness': keepLiveness,
    'keep-readiness': keepReadiness,
    'keep-startup': keepStartup,
    'keep-init-containers': keepInitContainers,
    fieldsOf,
    replace,
  }: FlagValues<typeof startFlags>,
  session: Session,
  pod: Pod,
): Promise<Started> {
  const { call } = session;
  const { kubectl } = call;
  const { namespace, labels, annotations } = pod.metadata;
  const { nodeName, ephemeralContainers: _, ...spec } = pod.spec;
  const images = new Map(pairsOf(setImage, 'set-image'));
  let copy = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: copyTo, namespace, labels, annotations },
    spec: {
      ...spec,
      ...(sameNode ? { nodeName } : {}),
      ...(call.given('share-processes') ? { shareProcessNamespace: shareProcesses } : {}),
      containers: spec.containers.map((item) => ({
        ...item,
        image: images.get(item.name) ?? images.get('*') ?? item.image,
      })),
    },
  } as unknown as Pod;
  const known = containersOf(copy).find((item) => item.container.name === containerName)?.container;
  const onlyImages = known === undefined && image === '';
  if (onlyImages && images.size === 0) fail('you must specify image when creating new container');
  const name = onlyImages ? '' : (known?.name ?? (await newName(session)));
  if (!onlyImages) {
    const { stdin: _stdin, tty: _tty, args, ...before } = known ?? ({ name, ...newContainer } as Container);
    const keepsArgs = session.line.length === 0 && args !== undefined;
    copy = strip(copy, profile, {
      labels: keepLabels,
      annotations: keepAnnotations,
      liveness: keepLiveness,
      readiness: keepReadiness,
      startup: keepStartup,
      initContainers: keepInitContainers,
    });
    const stripped = copy.spec.containers.find((item) => item.name === name);
    const base = stripped === undefined ? before : omitStreams(stripped);
    const container = { ...base, ...(keepsArgs ? { args } : {}), ...fieldsOf(session) } as Container;
    copy = withContainer(session, copy, container, 'copy');
  }
  const created = await createPod(kubectl, copy, namespace ?? kubectl.namespace);
  if (replace)
    await kubectl.api.request('DELETE', podPath(pod), {
      body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0 },
    });
  return { pod: created, container: name };
}

const omitStreams = ({ stdin: _stdin, tty: _tty, args: _args, ...rest }: Container) => rest;

/** Creates a pod on the node. */
async function onNode(
  { container: containerName, quiet, profile, fieldsOf }: FlagValues<typeof startFlags>,
  session: Session,
  nodeName: string,
): Promise<Started> {
  const { kubectl } = session.call;
  const container = containerName || 'debugger';
  const name = `node-debugger-${nodeName}-${randomSuffix(5, () => kubectl.machine.random.next())}`;
  if (!quiet) await kubectl.print(`Creating debugging pod ${name} with container ${container} on node ${nodeName}.`);
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      containers: [],
      nodeName,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      ...nodeFields(profile),
    },
  } as Pod;
  const fields = { name: container, ...newContainer, ...fieldsOf(session) } as Container;
  return { pod: await createPod(kubectl, withContainer(session, pod, fields, 'node'), kubectl.namespace), container };
}

const createPod = ({ api }: Kubectl, pod: Pod, namespace: string): Promise<Pod> =>
  api.request('POST', `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods`, { body: pod });
