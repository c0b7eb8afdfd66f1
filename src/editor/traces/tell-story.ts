import { parseDuration } from '../../formats/index.ts';
import {
  apiPathOf,
  type Event,
  isPodReady,
  type KubernetesObject,
  parseTime,
  type Pod,
  type RequestTrace,
} from '../../kubernetes/api/index.ts';
import { type Message, message, shortDuration } from '../../base/index.ts';
import { changedLines } from './changed-lines.ts';
import type { Records } from './records.ts';
import { isFromKubectl, originOf } from './request-origin.ts';
import type { Phase, Stop, Story } from './story.ts';

/** Tells what a request set off. */
export function tellStory(records: Records): Story {
  const { request } = records;
  const startMs = parseTime(request.status.startTime);
  const at = (write: RequestTrace) => parseTime(write.status.startTime) - startMs;
  const answeredMs = (request.status.microseconds ?? 0) / 1000;
  const stops = [...stopsInside(records), ...controllerStops(records, at), ...podStops(records, at)];
  const inOrder = stops.sort((a, b) => a.atMs - b.atMs);
  const phases = phasesOf(records, inOrder, answeredMs);
  return {
    command: request.spec.command,
    origin: originOf(request.spec, request.spec.name ?? request.spec.resource),
    revision: request.status.revision ?? '',
    summary: summaryOf(inOrder, phases),
    phases,
    stops: inOrder,
    answeredMs,
  };
}

const verbs: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT', patch: 'PATCH', delete: 'DELETE' };

/** Kubernetes: user.SystemPrivilegedGroup. */
const masters = 'system:masters';

/** What happens inside the API server, with the times of its stages. */
function stopsInside(records: Records): readonly Stop[] {
  const { request, object, before } = records;
  const { spec, status } = request;
  const { group, version, resource, subresource, namespace, name = '', user, groups, verb } = spec;
  const took = new Map(status.stages?.map((stage) => [stage.name, stage.microseconds / 1000]));
  const authorizedMs = took.get('authorization') ?? 0;
  const checkedMs = authorizedMs + (took.get('mutating') ?? 0) + (took.get('validating') ?? 0);
  const path = [
    apiPathOf({ group: group ?? '', version }),
    ...(namespace === undefined ? [] : ['namespaces', namespace]),
    resource,
    ...(verb === 'create' ? [] : [name]),
    ...(subresource === undefined ? [] : [subresource]),
  ].join('/');
  const filled = (status.admission ?? []).flatMap(({ patch }) => patch) as readonly {
    readonly path: string;
    readonly value?: unknown;
  }[];
  const changed = before === undefined || object === undefined ? [] : changedLines(before, object);
  const added = filled.filter(({ path: field }) => !field.startsWith('/metadata/managedFields'));
  const sender = isFromKubectl(request) ? 'kubectl' : user;
  const isRoot = groups.includes(masters);
  return [
    {
      id: 'send',
      atMs: 0,
      isOutside: true,
      title:
        verb === 'delete' ? message('{0} asks to delete one object', sender) : message('{0} sends one object', sender),
      line: wishOf(object, resource, name),
      heading: message('You send the desired state'),
      text: message(
        'Not “do this now”, but “this is how it should be”. Like every request, it goes to the API server.',
      ),
      code: [{ text: `${verbs[verb] ?? verb} ${path}` }, ...changed],
    },
    {
      id: 'authentication',
      atMs: 0,
      isOutside: false,
      title: message('Authentication: who are you?'),
      line: message('{0}', user),
      heading: message('Authentication: who are you?'),
      text: message('Your kubeconfig says that you are {0}, in the groups {1}.', user, groups.join(', ')),
    },
    {
      id: 'authorization',
      atMs: authorizedMs,
      isOutside: false,
      title: message('Authorization: may you do this?'),
      line: isRoot ? message('yes: the group {0} may do everything', masters) : message('yes'),
      heading: message('Authorization: may you do this?'),
      text:
        status.authorization === undefined
          ? message('The group {0} may do everything. Others need a role that allows it.', masters)
          : message('{0}', status.authorization),
    },
    {
      id: 'admission',
      atMs: checkedMs,
      isOutside: false,
      title: message('Admission: is it acceptable?'),
      line:
        added.length === 0
          ? message('nothing refused') // of an old request, nobody knows any more what was added
          : message('{0} fields filled in, nothing refused', added.length),
      heading: message('Admission: is it acceptable?'),
      text: message('Kubernetes fills in defaults for what you left out, and validates the object.'),
      code: added.slice(0, 20).map(({ path: field, value }) => ({
        text: `${field.slice(1).replaceAll('/', '.').replaceAll('~1', '/')}: ${JSON.stringify(value ?? null)}`,
        isNew: true,
      })),
    },
    {
      id: 'store',
      atMs: checkedMs + (took.get('storing') ?? 0),
      isOutside: true,
      title: message('etcd stores it'),
      line: message('revision {0}, on disk', status.revision ?? ''),
      heading: message('Stored'),
      text:
        status.notified === undefined || status.notified.length === 0
          ? message('From here on the change survives a crash. The API server responds now.')
          : message(
              'From here on the change survives a crash. The API server responds now, and notifies its watchers: {0}.',
              status.notified.map(({ user: watcher }) => watcher.replace(/^system:/, '')).join(', '),
            ),
      ...resultOf(request),
    },
  ];
}

function wishOf(object: KubernetesObject | undefined, resource: string, name: string): Message {
  const { spec } = (object ?? {}) as { readonly spec?: { readonly replicas?: number } };
  return spec?.replicas === undefined
    ? message('{0} {1}', resource, name)
    : message('{0} {1}, replicas: {2}', resource, name, spec.replicas);
}

/** What the controllers do because of the request. */
function controllerStops(
  { replicaSet, podsMade, podsEnded, endpoints, request }: Records,
  at: (write: RequestTrace) => number,
): readonly Stop[] {
  const stops: Stop[] = [];
  if (replicaSet !== undefined) {
    const isNew = replicaSet.write.spec.verb === 'create';
    const { name } = replicaSet.object.metadata;
    stops.push({
      id: 'replicaset',
      atMs: at(replicaSet.write),
      isOutside: true,
      title: isNew ? message('A controller creates a ReplicaSet') : message('A controller changes a ReplicaSet'),
      line: message('Deployment controller, {0}', name),
      heading: message('From Deployment to ReplicaSet'),
      text: isNew
        ? message('The controller watches Deployments. This one has no ReplicaSet for its pods yet, so it creates one.')
        : message('The controller watches Deployments. It tells the ReplicaSet how many pods there should be.'),
      ...resultOf(replicaSet.write),
    });
  }
  const made = podsMade[0];
  if (made !== undefined)
    stops.push({
      id: 'pods',
      atMs: at(made),
      isOutside: true,
      title: message('A controller creates pods: {0}', podsMade.length),
      line: message('{0} saw too few', controllerOf(made)),
      heading: message('Too few pods'),
      text: message(
        'The controller compares the current and desired number of pods, and creates the missing ones. They have no node yet.',
      ),
      ...resultOf(made),
    });
  const ended = podsEnded[0];
  if (ended !== undefined)
    stops.push({
      id: 'pods-ended',
      atMs: at(ended),
      isOutside: true,
      title: message('A controller deletes pods: {0}', podsEnded.length),
      line: message('{0} saw too many', controllerOf(ended)),
      heading: message('Too many pods'),
      text: message('The controller compares the current and desired number of pods, and deletes the extra ones.'),
      ...resultOf(ended),
    });
  if (endpoints !== undefined)
    stops.push({
      id: 'endpoints',
      atMs: at(endpoints.write),
      isOutside: true,
      title: message('The endpoints are updated'),
      line: message('EndpointSlice {0}', endpoints.object.metadata.name),
      heading: message('The endpoints are updated'),
      text:
        request.spec.resource === 'services'
          ? message('A controller lists the Service’s pods as its endpoints. Every node routes requests to them.')
          : message('A controller adds the pod to its Service’s endpoints. Every node now routes requests to it, too.'),
      ...resultOf(endpoints.write),
    });
  return stops;
}

/** `replicaset-controller` */
const controllerOf = ({ spec }: RequestTrace) => spec.user.split(':').at(-1) ?? spec.user;

function resultOf({ spec, status }: RequestTrace): Pick<Stop, 'object'> {
  const { group = '', resource, namespace, name = '' } = spec;
  const place = { group, resource, ...(namespace === undefined ? {} : { namespace }) };
  return { object: { ...place, name, revision: status.revision ?? '' } };
}

/** The way of one pod: to a node, to its start, until it is ready. */
function podStops({ pod, decision, events }: Records, at: (write: RequestTrace) => number): readonly Stop[] {
  const stops: Stop[] = [];
  const bound = pod.find(({ write }) => write.spec.subresource === 'binding');
  const running = pod.find(({ object }) => isRunning(object));
  const ready = pod.find(({ object }) => isPodReady(object));
  if (bound !== undefined) {
    const { nodeName = '' } = bound.object.spec;
    const { name } = bound.object.metadata;
    stops.push({
      id: 'schedule',
      atMs: at(bound.write),
      isOutside: true,
      title: message('The scheduler picks {0}', nodeName),
      line: message('for pod {0}; nodes looked at: {1}', shortName(name), decision?.status.nodes.length ?? 1),
      heading: message('Why {0}?', nodeName),
      text: message(
        'First the scheduler filters out nodes that don’t fit. Then it scores the rest. The highest score wins.',
      ),
      ...resultOf(bound.write),
      ...(decision === undefined ? {} : { decision }),
    });
    const pull = pullOf(events);
    stops.push({
      id: 'start',
      atMs: at(bound.write) + (bound.write.status.microseconds ?? 0) / 1000,
      isOutside: true,
      title: message('The kubelet of {0} starts it', nodeName),
      line:
        pull === undefined
          ? message('the image is there already')
          : message('pulls {0}, {1}', pull.image, pull.duration),
      heading: message('Only the kubelet starts containers'),
      text: message(
        'The kubelet of {0} watches for pods bound to its node. It pulls the image and starts the container.',
        nodeName,
      ),
      ...(running === undefined ? {} : resultOf(running.write)),
    });
  }
  if (ready !== undefined)
    stops.push({
      id: 'ready',
      atMs: at(ready.write),
      isOutside: true,
      title: message('Ready'),
      line: message('reported by the kubelet'),
      heading: message('Ready'),
      text: message(
        'The container is running, and its probes have passed. Only now does a Service send requests to it.',
      ),
      ...resultOf(ready.write),
    });
  return stops;
}

const shortName = (name: string) => name.split('-').at(-1) ?? name;
const isRunning = ({ status }: Pod) => status?.containerStatuses?.some(({ state }) => state?.running) === true;

/** What the kubelet's event says about the image: `Successfully pulled image "nginx" in 820ms (…)`. */
function pullOf(events: readonly Event[]): { readonly image: string; readonly duration: string } | undefined {
  for (const { reason, message: text = '' } of events) {
    const [, image, duration] = /pulled image "([^"]+)" in (\S+)/.exec(text) ?? [];
    if (reason === 'Pulled' && image !== undefined && duration !== undefined) return { image, duration };
  }
  return undefined;
}

/** Control plane, image and start, and the wait until the pod is ready. */
function phasesOf({ events }: Records, stops: readonly Stop[], answeredMs: number): readonly Phase[] {
  const start = stops.find(({ id }) => id === 'start');
  const ready = stops.find(({ id }) => id === 'ready');
  const controlMs = start?.atMs ?? Math.max(answeredMs, stops.at(-1)?.atMs ?? 0);
  const phases: Phase[] = [
    { label: message('control plane {0}', shortDuration(controlMs)), fromMs: 0, toMs: controlMs, isControlPlane: true },
  ];
  if (start === undefined || ready === undefined) return phases;
  const pullMs = Math.min(parseDuration(pullOf(events)?.duration ?? '') || 0, ready.atMs - start.atMs);
  const pulledMs = controlMs + pullMs;
  const restMs = ready.atMs - controlMs - pullMs;
  if (pullMs > 0)
    phases.push({ label: message('pull the image {0}', shortDuration(pullMs)), fromMs: controlMs, toMs: pulledMs });
  if (restMs > 0)
    phases.push({
      label: message('start, until ready {0}', shortDuration(restMs)),
      fromMs: pulledMs,
      toMs: ready.atMs,
    });
  return phases;
}

function summaryOf(stops: readonly Stop[], [control]: readonly Phase[]): Message {
  const ready = stops.find(({ id }) => id === 'ready');
  const controlPlane = shortDuration(control?.toMs ?? 0);
  return ready === undefined
    ? message('{0} from Enter to the last step so far.', shortDuration(stops.at(-1)?.atMs ?? 0))
    : message('{0} from Enter to ready. The control plane needed {1} of it.', shortDuration(ready.atMs), controlPlane);
}
