import {
  apiVersionOf,
  type KubernetesList,
  type KubernetesObject,
  type Moment,
  parseTime,
  resourceRefs,
} from '../../../../kubernetes/api/index.ts';
import { type Disposable, say, shortDuration } from '../../../../base/index.ts';
import {
  type GraphHostMessage,
  type GraphMoment,
  type GraphStory,
  mainChangeOf,
  type ObjectAddress,
  type PastObject,
} from '../../../protocol/index.ts';
import { gatherRecords, type Story, tellStory } from '../../../traces/index.ts';
import { findResource } from '../../cluster/connection/discovery.ts';
import { refreshMs } from '../../cluster/connection/object-store.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { byLesson, lessonCleanUp } from '../../../lessons/index.ts';
import { t } from '../../ui/l10n.ts';

type IsCovered = (object: ObjectAddress) => boolean;

const listenAgainMs = 1000;
const moments = resourceRefs.Moment;
const podMakers: ReadonlySet<string> = new Set(
  (
    ['Pod', 'Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'] as const
  ).map((kind) => resourceRefs[kind].resource),
);

/** Sends the moments of the cluster's past to the graph, until disposed. Clusters without them send nothing. */
export function sendMoments(
  { transport, discovery }: ClusterSession,
  post: (message: GraphHostMessage) => void,
  sinceMs = 0,
  isCovered?: IsCovered,
): Disposable {
  if (findResource(discovery, moments) === undefined) return { dispose: () => undefined };
  let waiting: GraphMoment[] = [];
  let reset = true;
  let timer: NodeJS.Timeout | undefined;
  let isDisposed = false;
  const flush = () => {
    timer = undefined;
    post({ type: 'moments', reset, moments: waiting });
    [waiting, reset] = [[], false];
  };
  const listen = (): Disposable =>
    transport.watch(moments, {
      onEvents(events) {
        for (const { object } of events) waiting.push(toGraphMoment(object as Moment, sinceMs, isCovered));
        timer ??= setTimeout(flush, refreshMs);
      },
      onClose() {
        if (isDisposed) return;
        clearTimeout(timer);
        timer = setTimeout(() => {
          [timer, waiting, reset] = [undefined, [], true];
          watch = listen();
        }, listenAgainMs);
      },
    });
  let watch = listen();
  return {
    dispose() {
      isDisposed = true;
      clearTimeout(timer);
      watch.dispose();
    },
  };
}

const isByLesson = ({ command = '' }: Moment['spec']) => command.startsWith(byLesson);

/** A moment for the time line. Only the user's own changes get the mark of a change, and nothing old or covered gets any. */
export function toGraphMoment({ spec }: Moment, sinceMs = 0, isCovered?: IsCovered): GraphMoment {
  const timeMs = parseTime(spec.time);
  const isUntold = timeMs < sinceMs || (spec.object !== undefined && isCovered?.(spec.object) === true);
  const type = isUntold || isByLesson(spec) ? 'progress' : (spec.type.toLowerCase() as GraphMoment['type']);
  const { command, object } = spec;
  return {
    revision: spec.revision,
    timeMs,
    type,
    ...(type === 'change' &&
      object && { command, object: `${object.resource}/${object.name}`, makesPods: podMakers.has(object.resource) }),
    readyPods: spec.readyPods,
    text: isUntold ? '' : textOf(spec),
  };
}

function textOf({ type, command, verb = '', reason, object }: Moment['spec']): string {
  if (command?.startsWith(byLesson)) return sayLessonChange(command);
  const name = object?.name ?? '';
  if (type === 'Change') {
    const [action = '', file = name] = readable(command ?? verb)
      .replace(/^kubectl /, '')
      .split(' -f ');
    return sayChange(action, file);
  }
  switch (reason) {
    case 'Crashed':
      return t('{0} crashed', name);
    case 'ImagePullFailed':
      return t('no image for {0}', name);
    case 'Evicted':
      return t('{0} evicted', name);
    case 'NodeLost':
      return t('{0} lost', name);
    default:
      return '';
  }
}

const sayLessonChange = (command: string): string =>
  command === lessonCleanUp ? t('the lesson cleaned up') : t('the lesson set up its objects');

/** What a person did, from kubectl's command or the request's verb. Without a command, a patch comes from Apply. */
function sayChange(action: string, name: string): string {
  switch (action.split(' ')[0]) {
    case 'apply':
    case 'patch':
      return t('{0} applied', name);
    case 'create':
    case 'run':
    case 'expose':
      return t('{0} created', name);
    case 'snapshot':
      return t('saved before a restore');
    case 'restore':
      return t('cluster restored');
    case 'scale':
      return t('{0} scaled', name);
    case 'delete':
    case 'deletecollection':
      return t('{0} deleted', name);
    default:
      return t('{0} changed', name);
  }
}

/** A command from the editor, whose file may have a name in any language. */
function readable(command: string): string {
  try {
    return decodeURI(command);
  } catch {
    return command; // it was not encoded
  }
}

/** Tells what the request with a revision set off. */
export async function readStory(
  { transport }: ClusterSession,
  revision: string,
  isCovered?: IsCovered,
): Promise<GraphStory> {
  const records = await gatherRecords(transport, revision);
  if (records === undefined) return { type: 'story', revision };
  const { namespace, name = '' } = records.request.spec;
  if (isCovered?.({ namespace, name })) return { type: 'story', revision, isCovered: true };
  return { type: 'story', revision, story: toGraphStory(tellStory(records)) };
}

function toGraphStory({
  command,
  origin,
  summary,
  phases,
  stops,
  answeredMs,
}: Story): NonNullable<GraphStory['story']> {
  return {
    command: command?.startsWith(byLesson) ? sayLessonChange(command) : say(origin, t),
    summary: say(summary, t),
    phases: phases.map((phase) => ({ ...phase, label: say(phase.label, t) })),
    stops: stops.map((stop) => ({
      ...stop,
      title: say(stop.title, t),
      line: say(stop.line, t),
      heading: say(stop.heading, t),
      text: say(stop.text, t),
    })),
    answeredMs,
    answered: t(
      '{0}: the response arrives. Nothing runs yet; the rest happens without you.',
      shortDuration(answeredMs),
    ),
  };
}

/** The revision of the last change that a person made to an object, or else the main one of the last command. */
export async function lastChange(
  { transport }: ClusterSession,
  object: { readonly resource: string; readonly namespace: string | undefined; readonly name: string } | undefined,
): Promise<string | undefined> {
  const query = { fieldSelector: 'spec.type=Change' };
  const { items } = (await transport.request({ verb: 'list', ...moments, query })) as KubernetesList<Moment>;
  if (object === undefined) return mainChangeOf(items.map((moment) => toGraphMoment(moment)))?.revision;
  return items.findLast(
    ({ spec }) =>
      spec.object?.resource === object.resource &&
      spec.object.name === object.name &&
      spec.object.namespace === object.namespace,
  )?.spec.revision;
}

/** Reads an object as it was. Undefined if nobody knows any more. */
export async function readPastObject(
  { transport, discovery }: Pick<ClusterSession, 'transport' | 'discovery'>,
  { group, resource, namespace, name, revision }: PastObject,
): Promise<KubernetesObject | undefined> {
  const served = findResource(discovery, { group, resource });
  if (served === undefined) return undefined;
  const { items } = (await transport.request({
    verb: 'list',
    group,
    version: served.version,
    resource,
    ...(namespace === undefined ? {} : { namespace }),
    query: { fieldSelector: `metadata.name=${name}`, resourceVersion: revision, resourceVersionMatch: 'Exact' },
  })) as KubernetesList;
  return items[0] && { apiVersion: apiVersionOf(served), kind: served.kind, ...items[0] };
}
