import {
  isPodReady,
  type NewObject,
  type Pod,
  type RequestTrace,
  resourceRefs,
  type SubjectAccessReview,
} from '../../kubernetes/api/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import { type ClusterView, podsOf } from './cluster-view.ts';
import { type EnvTarget, envTargetsOf, selectedPods } from './container-check.ts';
import { isFormerPodName, isRequestFor, systemNamespace } from './former-pods.ts';
import type { CheckOf, LessonCheck } from './lesson-check.ts';
import { probeEndpoints } from './service-check.ts';

/** How checks reach what no watch of an object shows. */
export interface LessonReach {
  /** Reads a pod's log from a time on, with the time before each line. Rejects if there is none yet. */
  readLog(namespace: string, pod: string, sinceTime: string | undefined, container: string): Promise<string>;
  /**
   * The saved text of a file in the learner's folder, or undefined. It is not awaited: with an older text, a build
   * that follows a save would seem to have come first.
   */
  readFile?(path: string): string | undefined;
  /** Reads a page from this machine. Rejects if nothing answers. */
  readPage(url: string): Promise<string>;
  /** Asks the Prometheus of a namespace how many series a query finds now. Rejects if it does not answer. */
  countSeries(namespace: string, query: string): Promise<number>;
  /** Runs a command in a pod. Resolves with its output. Rejects if it fails. */
  runInPod(namespace: string, pod: string, command: readonly string[], container?: string): Promise<string>;
  /** The same for a line of sh on a node, which is ended after this time. It needs no API server. */
  runOnNode?(node: string, line: string, secondsMax: number): Promise<string>;
}

/** The answers that have been collected so far. */
type Answers = Required<Pick<ClusterView, 'logLines' | 'isLogUnreadable' | 'requests' | 'answer'>>;

/** Collects what the checks of one step need beyond objects. */
export interface Inquiry extends Answers {
  /** Asks for everything once. Never rejects: what fails has no answer, and is asked again the next time. */
  ask(checks: readonly LessonCheck[], view: ClusterView): Promise<void>;
  /** True if the log of each pod that runs has been read. Until then, old lines would count as new. */
  hasLogs(checks: readonly LessonCheck[], view: ClusterView): boolean;
}

/** What was read of a log. A log may be long, so only new lines are read again, and only those that count are kept. */
interface LogSoFar {
  readonly lines: readonly string[];
  /** The last line if it has no end yet. It is read again, because it may grow. */
  readonly unfinished: readonly string[];
  /** The time of the newest finished line, and how many lines have this time. */
  readonly lastTime: string | undefined;
  readonly lastCount: number;
}

const emptyLog: LogSoFar = { lines: [], unfinished: [], lastTime: undefined, lastCount: 0 };

/** The line of an `exec` check is ended after this time. */
const lineSecondsMax = 5;

const asked: readonly LessonCheck['kind'][] = ['logs', 'request', 'http', 'promql', 'access', 'exec', 'env', 'file'];

/** True if a step needs an inquiry. */
export function needsInquiry(checks: readonly LessonCheck[]): boolean {
  return checks.some((check) => asked.includes(check.kind) || (check.kind === 'endpoints' && check.port !== undefined));
}

/** Creates an inquiry without answers. */
export function createInquiry(client: Client, reach: LessonReach): Inquiry {
  const logs = new Map<string, LogSoFar>();
  const failedReads = new Set<string>();
  let answers = new Map<string, string | undefined>();
  const requests = new Map<string, readonly RequestTrace[]>();

  const readLogs = async (checks: readonly LessonCheck[], view: ClusterView) => {
    const wanted = checks.flatMap((check) => (check.kind === 'logs' ? check.contains : []));
    for (const { metadata, spec, status } of logPods(checks, view)) {
      const log = logs.get(metadata.uid) ?? emptyLog;
      const text = await reach
        .readLog(metadata.namespace ?? '', metadata.name, log.lastTime, spec.containers[0]?.name ?? '')
        .catch(() => undefined);
      if (text !== undefined) logs.set(metadata.uid, withNewLines(log, text, wanted));
      else if (status?.phase !== 'Pending') failedReads.add(metadata.uid);
    }
  };
  const readPage = async (check: CheckOf<'http'>, view: ClusterView) => {
    if (check.from === undefined) return reach.readPage(check.url);
    const pod = podsOf(view, check.namespace, check.from).find(isPodReady);
    if (pod === undefined) throw new Error('no pod can ask');
    return reach.runInPod(check.namespace, pod.metadata.name, ['curl', '-s', '-m', '2', check.url]);
  };
  /** The first answer that does not fit, or else the last one. */
  const readPages = async (check: CheckOf<'http'>, view: ClusterView) => {
    let page = await readPage(check, view);
    for (let count = 1; count < check.times && page.includes(check.contains ?? ''); count++)
      page = await readPage(check, view);
    return page;
  };
  const readRequests = async (check: CheckOf<'request'>) =>
    void requests.set(check.id, await listRequests(client, check));
  const mayAccess = async ({ user, verb, resource, namespace }: CheckOf<'access'>) => {
    const review: NewObject<SubjectAccessReview> = {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      metadata: {},
      spec: {
        user,
        groups: groupsOf(user),
        resourceAttributes: { namespace, verb, group: resource.group, resource: resource.resource },
      },
    };
    const { status } = await client.resource(resourceRefs.SubjectAccessReview).create(review);
    return status?.allowed === true ? 'yes' : 'no';
  };
  return {
    async ask(checks, view) {
      await readLogs(checks, view);
      // In order, and published together: a step must not see a new right beside an old "may not".
      const found: typeof answers = new Map();
      const noAnswer = () => undefined;
      for (const check of checks) {
        if (check.kind === 'request') await readRequests(check).catch(noAnswer);
        else if (check.kind === 'http') found.set(check.id, await readPages(check, view).catch(noAnswer));
        else if (check.kind === 'exec') found.set(check.id, await runLine(check, view, reach).catch(() => ''));
        else if (check.kind === 'endpoints')
          for (const [key, verdict] of await probeEndpoints(check, view, client)) found.set(key, verdict);
        else if (check.kind === 'env')
          // A container's variables never change, so each is read once.
          for (const target of envTargetsOf(check, view))
            found.set(target.key, answers.get(target.key) || (await readVariable(check, target, reach)));
        else if (check.kind === 'promql')
          found.set(check.id, await reach.countSeries(check.namespace, check.query).then(String, noAnswer));
        else if (check.kind === 'access') found.set(check.id, await mayAccess(check).catch(noAnswer));
      }
      // If a right has changed meanwhile, the answers may never have been true together.
      for (const check of checks)
        if (check.kind === 'access' && found.get(check.id) !== (await mayAccess(check).catch(noAnswer))) return;
      answers = found;
    },
    hasLogs: (checks, view) =>
      logPods(checks, view).every((pod) => logs.has(pod.metadata.uid) || pod.status?.phase !== 'Running'),
    logLines(uid) {
      const { lines, unfinished } = logs.get(uid) ?? emptyLog;
      return [...lines, ...unfinished];
    },
    isLogUnreadable: (uid) => failedReads.has(uid) && !logs.has(uid),
    requests: (checkId) => requests.get(checkId) ?? [],
    answer: (checkId) => answers.get(checkId),
  };
}

/** Resolves with the value and a newline, or with nothing if it is not set. */
function readVariable(check: CheckOf<'env'>, { pod, container }: EnvTarget, reach: LessonReach): Promise<string> {
  return reach.runInPod(check.namespace, pod.metadata.name, ['printenv', check.variable], container).catch(() => '');
}

/** Resolves with the output. Rejects if the line fails, or no pod can run it. */
async function runLine(check: CheckOf<'exec'>, view: ClusterView, reach: LessonReach): Promise<string> {
  const { namespace, line, container, ssh } = check;
  if (ssh !== undefined) return (await reach.runOnNode?.(ssh, line, lineSecondsMax)) ?? '';
  const pod = selectedPods(check, view).find(isPodReady);
  if (pod === undefined) throw new Error('no pod can ask');
  // One that never ends would hold up all other checks.
  const command = ['timeout', String(lineSecondsMax), 'sh', '-c', line];
  return reach.runInPod(namespace, pod.metadata.name, command, container ?? pod.spec.containers[0]?.name);
}

/** The command of the dry run with which Apply finds the fields of other managers. */
export const ownersCheck = 'check field managers';

/**
 * The requests that the API server remembers and that have the fields of a check, oldest first. For a check that only
 * looks, they are of all namespaces.
 */
export async function listRequests(client: Client, check: CheckOf<'request'>): Promise<readonly RequestTrace[]> {
  const own = await listMatching(client, onlyLooks(check) ? { ...check, inNamespace: undefined } : check);
  if (!check.orEvents) return own;
  const events = (await listMatching(client, { user: check.user, resource: 'events', verb: 'list' })).filter(
    ({ spec: { command = '', namespace } }) =>
      /^kubectl (get|events)$/.test(command) && [undefined, check.inNamespace ?? check.namespace].includes(namespace),
  );
  return [...own, ...events].toSorted((a, b) => Number(a.metadata.name) - Number(b.metadata.name));
}

const onlyLooks = ({ command = '', resource }: CheckOf<'request'>): boolean =>
  resource !== undefined && /^kubectl (get|describe)$/.test(command);

async function listMatching(client: Client, check: Partial<CheckOf<'request'>>): Promise<readonly RequestTrace[]> {
  const { user, verb, resource, inNamespace: namespace, name, command } = check;
  if (name !== undefined && isFormerPodName(name)) {
    const requests = await listMatching(client, { ...check, name: undefined });
    const pods = await client.resource(resourceRefs.Pod).list({ namespace: systemNamespace });
    return requests.filter(({ spec }) => isRequestFor(name, spec.name ?? '', pods.items));
  }
  const fieldSelector = Object.entries({
    user,
    verb: verb === 'patch' ? undefined : verb,
    resource,
    namespace,
    name,
    command: command === 'kubectl apply' ? undefined : command,
  })
    .flatMap(([field, value]) => (value === undefined ? [] : `spec.${field}=${value}`))
    .join();
  const { items } = await client.resource(resourceRefs.RequestTrace).list({ fieldSelector });
  // The editor tries manifests while they are typed. The learner has not sent those requests.
  const sent = items.filter(
    ({ spec }) => spec.dryRun !== true || (spec.command !== undefined && spec.command !== ownersCheck),
  );
  // Apply in the editor adds the file's name to the command.
  const named =
    command === 'kubectl apply' ? sent.filter(({ spec }) => spec.command?.split(' -f ')[0] === command) : sent;
  return verb === 'patch' ? named.filter(countsAsPatch) : named;
}

/** Lessons for 0.3.0 expect a patch from each Apply in the editor. Only the editor names the file in the command. */
const countsAsPatch = ({ spec: { verb, command = '' } }: RequestTrace): boolean =>
  verb === 'patch' || (verb === 'create' && command.startsWith('kubectl apply -f '));

/** The groups that the API server gives to a user with this name. */
function groupsOf(user: string): readonly string[] {
  const [, namespace] = /^system:serviceaccount:([^:]+):/.exec(user) ?? [];
  const ofAccount = namespace === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  return ['system:authenticated', ...ofAccount];
}

/** Adds the lines that contain a wanted text. The text starts with the lines of log.lastTime, which are known. */
function withNewLines(log: LogSoFar, text: string, wanted: readonly string[]): LogSoFar {
  let { lastTime, lastCount } = log;
  let known = lastCount;
  const added: string[] = [];
  const lines = text.split('\n');
  const last = lines.pop() ?? '';
  for (const line of lines) {
    const time = line.slice(0, line.indexOf(' '));
    if (time === log.lastTime && known-- > 0) continue;
    lastCount = time === lastTime ? lastCount + 1 : 1;
    lastTime = time;
    if (wanted.some((part) => line.includes(part, time.length + 1))) added.push(line.slice(time.length + 1));
  }
  return {
    lines: added.length === 0 ? log.lines : [...log.lines, ...added],
    unfinished: last === '' ? [] : [last.slice(last.indexOf(' ') + 1)],
    lastTime,
    lastCount,
  };
}

function logPods(checks: readonly LessonCheck[], view: ClusterView): readonly Pod[] {
  const pods = checks.flatMap((check) =>
    check.kind === 'logs' ? podsOf(view, check.namespace, check.labelSelector) : [],
  );
  return [...new Set(pods)];
}
