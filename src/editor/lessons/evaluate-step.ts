import {
  type KubernetesObject,
  compareQuantities,
  isQuantity,
  parseQuantity,
  isPodReady,
  type Pod,
  podStatusText,
} from '../../kubernetes/api/index.ts';
import { etcdRequestMark, type Message, shortText } from '../../base/index.ts';
import { evaluateExpression, explainExpression } from './cel-expression.ts';
import { missing, passed, pending } from './check-result.ts';
import { type ClusterView, eventsAbout, objectsOf, packetsOf, podsOf, valueAt } from './cluster-view.ts';
import { evaluateEnv, evaluateExec } from './container-check.ts';
import { isSameAnswer, isSameSelector, isSameValue } from './equivalence.ts';
import { describeDifference, describeField } from './field-words.ts';
import { podsByFormerName, withFormerNames } from './former-pods.ts';
import { findPreferenceError, namesBefore, objectKey } from './found-object.ts';
import type { Baseline, CheckOf, CheckResult, LessonCheck, LessonResource } from './lesson-check.ts';
import { allChecksOf, type LessonStep } from './lesson.ts';
import { describeAbsence, describeNearMiss, findNearMisses } from './missing-object.ts';
import { requestKey } from './own-commands.ts';
import { evaluateTrial } from './project.ts';
import { evaluateEndpoints } from './service-check.ts';
import { wasEarly, withVerdict } from './work-order.ts';
import { countedPods } from './workload-pods.ts';

/** A typed line may be a whole script. */
const quotedLengthMax = 120;
const namesLengthMax = 60;

/** Records what exists when a step begins. */
export function takeBaseline(step: LessonStep, view: ClusterView): Baseline {
  const seen: Record<string, readonly string[]> = {};
  const logLines: Record<string, number> = {};
  for (const check of allChecksOf(step)) {
    if (check.kind === 'logs') logLines[check.id] = countLines(view, check);
    else seen[check.id] = existing(check, view);
  }
  for (const object of step.objects) seen[objectKey(object)] = namesBefore(object, view);
  return { seen, logLines };
}

/** The names of what a check must not count as new. */
function existing(check: LessonCheck, view: ClusterView): readonly string[] {
  switch (check.kind) {
    case 'pods':
      return check.replaced ? countedPods(check, view).map(({ metadata }) => metadata.uid) : [];
    case 'request':
      return view.requests(check.id).slice(-1).map(requestKey);
    case 'packet':
      return packetsOf(view, check.namespace, check.labelSelector);
    case 'restarts':
      return podsOf(view, check.namespace, check.labelSelector).map(restartKey);
    case 'event':
    case 'order':
      return eventsAbout(view, check.namespace, check.about).map(eventKey);
    default:
      return findNearMisses(check, view).map(({ metadata }) => metadata.uid);
  }
}

/** The results of everything that a step asks the cluster, by check id. */
export function evaluateStep(
  step: LessonStep,
  view: ClusterView,
  baseline: Baseline,
): ReadonlyMap<string, CheckResult> {
  const mistake = findPreferenceError(step.objects);
  if (mistake !== undefined)
    return new Map(step.checks.map(({ id }) => [id, missing('This check has a mistake: {0}', mistake)]));
  // In other steps and in exercises, finding the field is the learner's job.
  const tellsAnswer = step.type === 'do';
  const results = new Map<string, CheckResult>();
  for (const check of allChecksOf(step))
    results.set(check.id, evaluateInOrder(check, isDue(check, results), view, baseline, tellsAnswer));
  for (const check of step.checks.filter(({ id }) => results.get(id)?.missing !== undefined)) {
    const nearMiss = describeNearMiss(check, step.checks, view, baseline.seen[check.id] ?? []);
    if (nearMiss !== undefined) results.set(check.id, { passed: false, missing: nearMiss });
  }
  for (const check of tellsAnswer ? step.checks : []) {
    const result = results.get(check.id);
    if (check.kind !== 'cel' || !isDue(check, results) || result?.passed || result?.missing) continue;
    const difference = explainCel(check, view);
    if (difference !== undefined) results.set(check.id, { passed: false, missing: difference });
  }
  for (const check of step.checks) {
    const result = results.get(check.id);
    if (check.unmet === undefined || !result || result.passed || result.order || result.isPending) continue;
    // A false expression may have no sentence of its own to replace.
    if (result.missing || (check.kind === 'cel' && isDue(check, results)))
      results.set(check.id, missing('{0}', check.unmet.replaceAll('`', '')));
  }
  for (const check of step.checks) {
    const result = results.get(check.id);
    if (result?.passed === false && result.missing === undefined)
      results.set(check.id, { ...result, ...describeUnmet(check, step.checks, results, view) });
  }
  return results;
}

/** The sentence for an unmet check that has none of its own. It names no field, so it gives no cause away. */
function describeUnmet(
  check: LessonCheck,
  checks: readonly LessonCheck[],
  results: ReadonlyMap<string, CheckResult>,
  view: ClusterView,
): CheckResult {
  if (!isDue(check, results)) {
    const first = checks.reduceRight((now, one) => (one.id === now.after && !isDue(now, results) ? one : now), check);
    return { ...missing('Not checked yet: goal {0} comes first.', checks.indexOf(first) + 1), isWaiting: true };
  }
  if (check.kind === 'trial' && view.project?.state.reports.get(check.trial)?.phase !== 'running')
    return { ...missing('The trial has no result yet.'), isWaiting: true };
  if (check.kind !== 'cel' || results.get(check.id)?.isPending) return { ...missing('Checking…'), isWaiting: true };
  const names = objectsOf(view, check.resource, check.namespace).map(({ metadata }) => metadata.name);
  if (check.resource.group === 'lab.drydock.dev') return missing('The lab does not show this yet.');
  if (names.length === 0) return notThere(check.resource, check.namespace);
  return missing('Found {0}, but this is not true yet.', shortText(names.join(', '), namesLengthMax));
}

function evaluateInOrder(
  check: LessonCheck,
  due: boolean,
  view: ClusterView,
  baseline: Baseline,
  tellsAnswer: boolean,
): CheckResult {
  if (!due && check.ifEarly === undefined) return { passed: false };
  if (view.lacksObjects?.(check)) return pending;
  const result = evaluateCheck(check, view, baseline, tellsAnswer);
  if (check.ifEarly === undefined || !result.passed) return due ? result : { passed: false };
  return wasEarly(check, view, baseline, due)
    ? { ...missing('This came too early. The note above says what to do.'), order: 'early' }
    : { passed: due, order: 'right' };
}

/** Lines that are logged while a check waits for an earlier one are old when its turn comes. So is work with `inOrder`. */
export function renewBaseline(
  step: LessonStep,
  view: ClusterView,
  baseline: Baseline,
  results: ReadonlyMap<string, CheckResult>,
): Baseline {
  const counts = step.checks
    .flatMap((check) => {
      if (check.kind !== 'logs' || check.after === undefined) return [];
      const before = baseline.logLines[check.id] ?? 0;
      // The count falls when a pod that was still terminating goes, and takes its old lines with it.
      const countMax = isDue(check, results) ? before : Number.POSITIVE_INFINITY;
      // It must not fall for a log that can't be read: its old lines would later count as new.
      const pods = podsOf(view, check.namespace, check.labelSelector);
      const countMin = pods.some(({ metadata }) => view.isLogUnreadable?.(metadata.uid)) ? before : 0;
      return [[check.id, Math.max(countMin, Math.min(countLines(view, check), countMax))] as const];
    })
    .filter(([id, count]) => count !== baseline.logLines[id]);
  const judged = step.checks.reduce(
    (now, check) => withVerdict(now, check, view, results.get(check.id)?.order),
    baseline,
  );
  return counts.length === 0 ? judged : { ...judged, logLines: { ...judged.logLines, ...Object.fromEntries(counts) } };
}

/** Adds requests that a `request` check must not count, because their command has failed. */
export function withFailedRequests(baseline: Baseline, checkId: string, requestKeys: readonly string[]): Baseline {
  const [latest = '', ...failed] = baseline.seen[checkId] ?? [];
  const added = requestKeys.slice(requestKeys.indexOf(latest) + 1);
  return { ...baseline, seen: { ...baseline.seen, [checkId]: [latest, ...new Set([...failed, ...added])] } };
}

/** False while a check waits for an earlier one. */
export function isDue({ after }: LessonCheck, results: ReadonlyMap<string, CheckResult>): boolean {
  return after === undefined || results.get(after)?.passed === true;
}

/** Finds out if a check passes now, and if not, what is missing. */
export function evaluateCheck(
  check: LessonCheck,
  view: ClusterView,
  baseline: Baseline,
  tellsAnswer = false,
): CheckResult {
  if (baseline.carriedOver?.includes(check.id)) return passed;
  const seen = baseline.seen[check.id] ?? [];
  switch (check.kind) {
    case 'object':
      return evaluateObject(check, view, tellsAnswer);
    case 'absent': {
      const [object] = objectsOf(view, check.resource, check.namespace);
      return object === undefined ? passed : missing('{0} is still there.', object.metadata.name);
    }
    case 'pods':
      return evaluatePods(check, view, seen);
    case 'endpoints':
      return evaluateEndpoints(check, view, tellsAnswer);
    case 'logs':
      return evaluateLogs(check, view, baseline);
    case 'condition':
      return evaluateCondition(check, view);
    case 'event': {
      const found = eventsAbout(view, check.namespace, check.about).some(
        (event) =>
          event.reason === check.reason &&
          !seen.includes(eventKey(event)) &&
          (check.contains === undefined || event.message?.includes(check.contains) === true),
      );
      return found ? passed : missing('There is no new event “{0}” yet.', check.reason);
    }
    case 'order':
      return evaluateOrder(check, view, seen);
    case 'restarts': {
      const before = new Map(seen.map((key) => key.split('/') as [string, string]));
      const restarted = podsOf(view, check.namespace, check.labelSelector).some(
        (pod) => restartsOf(pod) > Number(before.get(pod.metadata.uid) ?? 0),
      );
      return restarted ? passed : missing('No container has been restarted in its pod yet.');
    }
    case 'request':
      return evaluateRequest(check, view, seen);
    case 'packet':
      return packetsOf(view, check.namespace, check.labelSelector).some((uid) => !seen.includes(uid))
        ? passed
        : missing('The network has seen no such packet yet.');
    case 'http': {
      const page = view.answer(check.id);
      if (page === undefined) return missing('{0} does not answer yet.', check.url);
      return check.contains === undefined || page.includes(check.contains)
        ? passed
        : missing('{0} answers, but without “{1}”.', check.url, check.contains);
    }
    case 'promql':
      if (check.query.includes('…')) return missing('Your answer is missing.');
      if (view.answer(check.id) === undefined) return missing('Prometheus does not answer yet.');
      return view.answer(check.id) === '0' ? missing('Prometheus does not show this yet.') : passed;
    case 'access': {
      const answer = view.answer(check.id);
      if (answer === (check.allowed ? 'yes' : 'no')) return passed;
      if (answer === undefined) return pending;
      return check.allowed
        ? missing('{0} may not {1} {2} yet.', check.user, check.verb, check.resource.resource)
        : missing('{0} may still {1} {2}.', check.user, check.verb, check.resource.resource);
    }
    case 'answer':
      return evaluateAnswer(check, view);
    case 'file':
      return evaluateFile(check, view);
    case 'exec':
      return evaluateExec(check, view, tellsAnswer);
    case 'env':
      return evaluateEnv(check, view, tellsAnswer);
    case 'trial':
      return evaluateTrial(view.project?.state.reports.get(check.trial));
    case 'cel':
      return evaluateCel(check, view);
  }
}

function evaluateAnswer(check: CheckOf<'answer'>, view: ClusterView): CheckResult {
  const written = view.written(check.id)?.trim() ?? '';
  if (written === '') return missing('Your answer is missing.');
  const { is, resource, namespace } = check;
  if (is === undefined && resource.name !== undefined && objectsOf(view, resource, namespace).length === 0)
    return notThere(resource, namespace);
  // kubectl prints names such as pod/web.
  const [, kind = '', name = written] = /^([a-z]+)\/(.+)$/.exec(written) ?? [];
  const readings = [kind, `${kind}s`].includes(check.resource.resource) ? [written, name] : [written];
  const answers = rightAnswersOf(check, view);
  const isRight = (text: string) => answers.some((answer) => isSameAnswer(check.path, text, answer));
  if (readings.some(isRight)) return passed;
  return written.split(/[\s:/=,]+/).some(isRight)
    ? missing('“{0}” has more than the value. Enter only the part that is asked for.', written)
    : missing('“{0}” is not the value. Look again.', written);
}

function evaluateFile({ path, contains, lacks }: CheckOf<'file'>, view: ClusterView): CheckResult {
  const text = view.fileText?.(path)?.normalize();
  if (text === undefined)
    return missing('{0} can’t be read. It must exist, be saved as UTF-8, and have at most 64 KiB.', path);
  if (lacks !== undefined && text.includes(lacks.normalize()))
    return missing('{0} still has “{1}”. Change it, and save the file.', path, lacks);
  // An empty input box holds the step anyway. Who fills it in last has not worked in the wrong order.
  return contains === '…' || text.includes(contains.normalize())
    ? passed
    : missing('{0} does not have “{1}” yet. Change it, and save the file.', path, contains);
}

/** What the learner may write for a check. */
export function rightAnswersOf(check: CheckOf<'answer'>, view: Pick<ClusterView, 'list'>): readonly string[] {
  if (check.is !== undefined) {
    const pod = podsByFormerName(view.list(check.resource, check.namespace)).get(check.is);
    return pod === undefined ? [check.is] : [check.is, pod.metadata.name];
  }
  const values = objectsOf(view, check.resource, check.namespace).map((object) => valueAt(object, check.path));
  return values.flatMap((value) => (value === undefined ? [] : String(value)));
}

function evaluateCel({ expression, resource, others, namespace }: CheckOf<'cel'>, view: ClusterView): CheckResult {
  const objects = withFormerNames(objectsOf(view, resource, namespace), expression);
  if (resource.name !== undefined && objects.length === 0) return notThere(resource, namespace);
  const outcome = evaluateExpression(
    expression,
    objects,
    others && withFormerNames(objectsOf(view, others, namespace), expression),
  );
  return typeof outcome === 'boolean' ? { passed: outcome } : missing('This check has a mistake: {0}', outcome);
}

/** A learner does not write the lab's own kinds, so their fields are no help. */
function explainCel(
  { expression, resource, others, namespace }: CheckOf<'cel'>,
  view: ClusterView,
): Message | undefined {
  const objects = withFormerNames(objectsOf(view, resource, namespace), expression);
  if (objects.length === 0 || resource.group === 'lab.drydock.dev') return undefined;
  if (resource.resource === 'secrets' || others?.resource === 'secrets') return undefined; // it would quote their data
  return explainExpression(
    expression,
    objects,
    others && withFormerNames(objectsOf(view, others, namespace), expression),
  );
}

function evaluateObject(check: CheckOf<'object'>, view: ClusterView, tellsAnswer: boolean): CheckResult {
  const wantedName = String(check.equals.get('metadata.name') ?? '');
  const [object] = withFormerNames(objectsOf(view, check.resource, check.namespace), wantedName);
  if (object === undefined) return notThere(check.resource, check.namespace);
  const isStatusOld = Number(valueAt(object, 'status.observedGeneration')) < Number(object.metadata.generation);
  for (const [path, wanted] of check.equals) {
    const value = valueAt(object, path);
    if (path.startsWith('status.') && isStatusOld) return { passed: false };
    if (isSameValue(path, String(value ?? false), String(wanted))) continue; // Kubernetes leaves out what is false
    if (object.kind === 'DockerContainer') return otherContainer(object, path, String(wanted), tellsAnswer);
    if (object.kind === 'ControlPlane') return otherControlPlanes(object, path, String(wanted));
    if (object.kind === 'RaftMember') return otherMember(object, path, String(wanted));
    if (object.kind === 'Secret' && path.startsWith('data.'))
      return value === undefined
        ? missing('{0}: {1} is not there yet.', object.metadata.name, describeField(path))
        : missing('{0}: {1} has another value.', object.metadata.name, describeField(path));
    if (isWholeFile(String(wanted))) return missing('{0} does not have the new content yet.', object.metadata.name);
    const isCount = /^status\.(?:\w*replicas|succeeded)$/i.test(path); // Kubernetes leaves out a count of 0
    if (isCount && String(value ?? 0) === String(wanted)) continue;
    if (value === undefined && !isCount && path.startsWith('status.'))
      return missing('The status of {0} does not show this yet.', object.metadata.name);
    const found = value === undefined && !isCount ? undefined : String(value ?? 0);
    return { passed: false, missing: describeDifference(object, path, found, String(wanted)) };
  }
  for (const path of [...check.has, ...check.atMost.keys()])
    if (valueAt(object, path) === undefined)
      return path.startsWith('status.') // the learner does not write it, so its path is no help
        ? missing('The status of {0} does not show this yet.', object.metadata.name)
        : missing('{0}: {1} is not there yet.', object.metadata.name, describeField(path));
  for (const [path, limit] of check.atMost) {
    const value = String(valueAt(object, path));
    if (!isQuantity(value) || compareQuantities(parseQuantity(value), parseQuantity(String(limit))) > 0)
      return missing(
        '{0}: {1} is {2}. It should be at most {3}.',
        object.metadata.name,
        describeField(path),
        value,
        String(limit),
      );
  }
  return passed;
}

/** Several lines, or JSON: too much to quote in a sentence. */
const isWholeFile = (value: string) => /^\{|\n/.test(value);

/** A container of Docker can't be changed, so the way out is always a new one. */
function otherContainer(object: KubernetesObject, path: string, wanted: string, tellsAnswer: boolean): CheckResult {
  const { name } = object.metadata;
  const awaitsEnd = path === 'status.exitCode' || wanted === 'exited';
  if (awaitsEnd && valueAt(object, 'status.state') === 'running') return missing('“{0}” is still running.', name);
  const value = valueAt(object, path);
  if (tellsAnswer && typeof value === 'string' && (path === 'status.command' || path === 'status.image'))
    return missing('“{0}” was started with “{1}”, not “{2}”. Before you retry: docker rm -f {0}', name, value, wanted);
  if (valueAt(object, 'report.end.needsTrust') === true)
    return missing('“{0}” could not start. Trust this folder, and then run: {1}', name, `docker start ${name}`);
  if (valueAt(object, 'report.end.error') !== undefined)
    return missing('“{0}” could not start. The terminal says why. Before you retry: {1}', name, `docker rm ${name}`);
  return path === 'status.state' || path === 'status.exitCode'
    ? missing('“{0}” has stopped or failed. docker logs {0} may say why. Before you retry: docker rm {0}', name)
    : missing('“{0}” was started with other options. Before you retry: docker rm -f {0}', name);
}

function otherControlPlanes(object: KubernetesObject, path: string, wanted: string): CheckResult {
  if (path === 'status.hasQuorum')
    return wanted === 'true' ? missing('etcd has no quorum yet.') : missing('etcd still has a quorum.');
  const ready = Number(valueAt(object, 'status.readyReplicas') ?? 0);
  return missing('Control planes that are ready: {0}. There should be {1}.', ready, wanted);
}

function otherMember({ metadata: { name } }: KubernetesObject, path: string, wanted: string): CheckResult {
  if (path !== 'spec.state') return missing('The status of {0} does not show this yet.', name);
  return wanted === 'Running' ? missing('{0} is not running.', name) : missing('{0} has not been stopped.', name);
}

function notThere(resource: LessonResource, namespace: string): CheckResult {
  return { passed: false, missing: describeAbsence(resource, namespace) };
}

function evaluatePods(check: CheckOf<'pods'>, view: ClusterView, before: readonly string[]): CheckResult {
  const { workload, namespace } = check;
  if (workload && objectsOf(view, workload, namespace).length === 0) return notThere(workload, namespace);
  const pods = countedPods(check, view);
  const names = (some: readonly Pod[]) => some.map(({ metadata }) => metadata.name).join(', ');
  if (check.none) return pods.length === 0 ? passed : missing('Still there: {0}', names(pods));
  const alive = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const remaining = alive.filter(({ metadata }) => before.includes(metadata.uid));
  if (check.replaced && remaining.length > 0) return missing('Still there: {0}', names(remaining));
  if (check.replaced && before.length === 0) return missing('No pod has been replaced yet.');
  if (check.ready === undefined) return passed;
  const ready = alive.filter(isPodReady).length;
  if (ready === Number(check.ready)) return passed;
  const waiting = alive.find((pod) => !isPodReady(pod));
  if (waiting === undefined) return missing('{0} pods are ready. There should be {1}.', ready, check.ready);
  const { name } = waiting.metadata;
  return missing('{0} pods are ready. There should be {1}. {2}: {3}', ready, check.ready, name, podStatusText(waiting));
}

/** The text that is searched for is not quoted: it may be cryptic, or the answer to the step's question. */
function evaluateLogs(check: CheckOf<'logs'>, view: ClusterView, baseline: Baseline): CheckResult {
  if (!check.inEach) {
    const lines = countLines(view, check) - (check.grows ? (baseline.logLines[check.id] ?? 0) : 0);
    if (lines > 0) return passed;
    return check.contains.startsWith(etcdRequestMark)
      ? missing('etcd has seen no such request yet.')
      : missing('The log does not show this yet.');
  }
  const pods = podsOf(view, check.namespace, check.labelSelector);
  const found = pods.filter((pod) =>
    view.logLines(pod.metadata.uid).some((line) => lineContains(line, check.contains)),
  );
  return pods.length > 0 && found.length === pods.length
    ? passed
    : missing('The logs of {0} of {1} pods show this.', found.length, pods.length);
}

const ipAddresses = /(?<!\d)\d{1,3}(?:\.\d{1,3}){3}(?!\d)/g;

/** An IP address in the text has to match whole: 10.244.1.2 is not in 10.244.1.23. */
function lineContains(line: string, text: string): boolean {
  return line.includes(text) && (text.match(ipAddresses) ?? []).every((ip) => line.match(ipAddresses)?.includes(ip));
}

function countLines(view: ClusterView, check: CheckOf<'logs'>): number {
  let count = 0;
  for (const pod of podsOf(view, check.namespace, check.labelSelector))
    for (const line of view.logLines(pod.metadata.uid)) if (lineContains(line, check.contains)) count++;
  return count;
}

function evaluateCondition(check: CheckOf<'condition'>, view: ClusterView): CheckResult {
  const [object] = objectsOf(view, check.resource, check.namespace);
  if (object === undefined) return notThere(check.resource, check.namespace);
  const conditions = valueAt(object, 'status.conditions') as
    | readonly { readonly type: string; readonly status: string }[]
    | undefined;
  const status = conditions?.find(({ type }) => type === check.condition)?.status;
  if (status === undefined) return missing('{0} has no condition {1} yet.', object.metadata.name, check.condition);
  if (check.condition === 'Ready' && check.status === 'True' && status !== 'True')
    return missing('{0} is not ready yet.', object.metadata.name);
  return status === check.status
    ? passed
    : missing('{0}: {1} is {2}. It should be {3}.', object.metadata.name, check.condition, status, check.status);
}

function evaluateOrder(check: CheckOf<'order'>, view: ClusterView, seen: readonly string[]): CheckResult {
  const reasons = eventsAbout(view, check.namespace, check.about)
    .filter((event) => !seen.includes(eventKey(event)))
    .map(({ reason }) => reason);
  let found = 0;
  for (const reason of reasons) if (reason === check.reasons[found]) found++;
  const next = check.reasons[found];
  if (next === undefined) return passed;
  return missing('The event “{0}” comes next. {1} of {2} are there.', next, found, check.reasons.length);
}

function evaluateRequest(check: CheckOf<'request'>, view: ClusterView, seen: readonly string[]): CheckResult {
  const [latest = '', ...failed] = seen;
  const requests = view.requests(check.id);
  const sent = requests
    .slice(requests.findLastIndex((request) => requestKey(request) === latest) + 1)
    .filter(({ status }) => check.code === undefined || check.code === status.code);
  const { inNamespace, labelSelector } = check;
  // A request without a namespace has listed all of them.
  const here = sent.filter(({ spec }) => inNamespace === undefined || (spec.namespace ?? inNamespace) === inNamespace);
  const found = here.filter(
    ({ spec }) => labelSelector === undefined || isSameSelector(labelSelector, spec.labelSelector ?? ''),
  );
  const counted = found.map(requestKey).filter((key) => !failed.includes(key));
  if (counted.length > 0) {
    const awaited = view.awaitedCommand?.(check, counted);
    return awaited === undefined
      ? passed
      : { ...missing('Waiting for the result of: {0}', awaited.slice(0, quotedLengthMax)), isPending: true };
  }
  if (found.length > 0) return missing('The command has failed. Read its message in the terminal, and try again.');
  if (here.length > 0) return missing('No command has used this goal’s label selector yet.');
  const elsewhere = here.length === 0 ? sent.at(-1)?.spec.namespace : undefined;
  // The check's fields are not quoted: they would look like a command, and are only a part of one.
  return elsewhere === undefined
    ? missing('No command has done this yet.')
    : missing('Your command looked in the namespace {0}. This goal is about {1}.', elsewhere, inNamespace ?? '');
}

/** An event that happens again has another key. */
const eventKey = ({ metadata }: KubernetesObject) => `${metadata.uid}/${metadata.resourceVersion}`;

const restartKey = (pod: Pod) => `${pod.metadata.uid}/${restartsOf(pod)}`;

function restartsOf(pod: Pod): number {
  return (pod.status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0);
}
