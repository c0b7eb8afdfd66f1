import { isQuantity, parseLabelSelector } from '../../kubernetes/api/index.ts';
import { etcdRequestMark, messageOf } from '../../base/index.ts';
import { placeholder } from './fill-in.ts';
import type { ExecCheck, LessonCheck, LessonNumber, LessonResource, PodsCheck } from './lesson-check.ts';
import type { Place } from './place.ts';
import { parseTrialName } from './trial-names.ts';
import { orderedKinds } from './work-order.ts';

/** `etcd` is a short way to write a check of etcd's logs. `podsOf` is a `pods` check of a workload. */
type Kind = LessonCheck['kind'] | 'etcd' | 'podsOf';
/** A check without the fields that all checks have. */
type Goal = LessonCheck extends infer Check
  ? Check extends LessonCheck
    ? Omit<Check, 'id' | 'text' | 'namespace' | 'after'> & { readonly namespace?: string }
    : never
  : never;

/** The fields of a check's `request`. */
export const requestFields = [
  'user',
  'verb',
  'resource',
  'namespace',
  'name',
  'labelSelector',
  'command',
  'code',
  'mayFail',
  'orEvents',
];
/** A check may ask for a page so many times in a row. */
const timesMax = 50;
/** The start of a workload's name, such as `deployments.apps/web`. */
const workloadPrefix =
  /^(?:(?:deployments|replicasets|statefulsets|daemonsets)\.apps|jobs\.batch|replicationcontrollers)\//;

/** How each kind of check is read. Its first field has the name of the kind. */
const kinds: { readonly [K in Kind]: { readonly fields: readonly string[]; read(check: Place): Goal } } = {
  object: {
    fields: ['equals', 'has', 'atMost', 'inSecondCluster'],
    read: (check) => ({
      kind: 'object',
      resource: resourceIn(check, 'object'),
      equals: equalsAt(check.at('equals')),
      has: check.at('has').texts(),
      atMost: quantitiesAt(check.at('atMost')),
    }),
  },
  absent: { fields: [], read: (check) => ({ kind: 'absent', resource: resourceAt(check.at('absent')) }) },
  pods: {
    fields: ['ready', 'replaced', 'none', 'node'],
    read: (check) => podsGoal(check, selectorAt(check.at('pods'))),
  },
  podsOf: {
    fields: ['ready', 'replaced', 'node'],
    read: (check) => ({ ...podsGoal(check, ''), workload: workloadAt(check.at('podsOf')) }),
  },
  endpoints: {
    fields: ['ready', 'port', 'of'],
    read: (check) => ({
      kind: 'endpoints',
      service: check.at('endpoints').text(),
      ready: numberAt(check.at('ready')),
      ...(check.has('port') && { port: numberAt(check.at('port')) }),
      ...(check.has('of') && { workload: workloadAt(check.at('of')) }),
    }),
  },
  logs: {
    fields: ['contains', 'grows', 'inEach'],
    read: (check) => ({
      kind: 'logs',
      labelSelector: selectorAt(check.at('logs')),
      contains: check.at('contains').text(),
      grows: check.at('grows').flag(),
      inEach: check.at('inEach').flag(),
    }),
  },
  etcd: {
    fields: [],
    read: (check) => ({
      kind: 'logs',
      namespace: 'kube-system',
      labelSelector: 'component=etcd',
      contains: etcdRequestMark + check.at('etcd').text(),
      grows: true,
      inEach: false,
    }),
  },
  condition: {
    fields: ['of', 'status'],
    read: (check) => ({
      kind: 'condition',
      condition: check.at('condition').text(),
      resource: resourceAt(check.at('of')),
      status: check.at('status').optionalText() ?? 'True',
    }),
  },
  event: {
    fields: ['about', 'contains'],
    read: (check) => ({
      kind: 'event',
      reason: check.at('event').text(),
      about: check.at('about').optionalText(),
      contains: check.at('contains').optionalText(),
    }),
  },
  order: {
    fields: ['about'],
    read: (check) => ({
      kind: 'order',
      reasons: check.at('order').texts(),
      about: check.at('about').optionalText(),
    }),
  },
  restarts: { fields: [], read: (check) => ({ kind: 'restarts', labelSelector: selectorAt(check.at('restarts')) }) },
  packet: { fields: [], read: (check) => ({ kind: 'packet', labelSelector: selectorAt(check.at('packet')) }) },
  request: {
    fields: [],
    read(check) {
      const request = check.at('request');
      request.onlyHas(requestFields);
      return {
        kind: 'request',
        user: request.at('user').optionalText(),
        verb: request.at('verb').optionalText(),
        resource: request.at('resource').optionalText(),
        inNamespace: request.at('namespace').optionalText(),
        name: request.at('name').optionalText(),
        labelSelector: request.at('labelSelector').optionalText(),
        command: request.at('command').value === '' ? '' : request.at('command').optionalText(),
        code: request.has('code') ? Number(numberAt(request.at('code'))) : undefined,
        mayFail: request.at('mayFail').flag(),
        ...(request.at('orEvents').flag() && { orEvents: true }),
      };
    },
  },
  http: {
    fields: ['contains', 'from', 'times'],
    read: (check) => ({
      kind: 'http',
      url: check.at('http').text(),
      contains: check.at('contains').optionalText(),
      from: check.has('from') ? selectorAt(check.at('from')) : undefined,
      times: check.has('times') ? Math.min(Number(numberAt(check.at('times'))), timesMax) : 1,
    }),
  },
  promql: { fields: [], read: (check) => ({ kind: 'promql', query: check.at('promql').text() }) },
  access: {
    fields: ['user', 'allowed'],
    read(check) {
      const [verb = '', resource = '', ...rest] = check.at('access').text().split(' ');
      if (resource === '' || rest.length > 0) check.at('access').fail('access has to be like "delete pods"');
      return {
        kind: 'access',
        verb,
        resource: toResource(resource) ?? check.at('access').fail(`"${resource}" is not a resource such as "pods"`),
        user: check.at('user').text(),
        allowed: check.at('allowed').value !== false,
      };
    },
  },
  answer: {
    fields: ['path', 'is', 'inSecondCluster'],
    read: (check) => ({
      kind: 'answer',
      resource: resourceIn(check, 'answer'),
      ...(check.has('is') ? { path: '', is: String(check.at('is').value) } : { path: check.at('path').text() }),
    }),
  },
  exec: {
    fields: ['from', 'pod', 'ssh', 'container', 'contains'],
    read: (check) => ({
      kind: 'exec',
      line: check.at('exec').text(),
      ssh:
        check.has('ssh') && check.has('from') ? check.fail('write either from or ssh') : check.at('ssh').optionalText(),
      ...podsIn(check),
      container: check.at('container').optionalText(),
      contains: check.at('contains').text(),
    }),
  },
  env: {
    fields: ['from', 'pod', 'container', 'is', 'sameAs', 'key'],
    read(check) {
      const variable = check.at('env').text();
      const sameAs = check.has('sameAs') ? resourceAt(check.at('sameAs')) : undefined;
      if (sameAs !== undefined && !/^(?:secrets|configmaps)\//.test(check.at('sameAs').text()))
        check.at('sameAs').fail('sameAs has to be like "secrets/db" or "configmaps/app"');
      if (sameAs !== undefined && check.has('is')) check.fail('write either is or sameAs');
      return {
        kind: 'env',
        variable,
        ...podsIn(check),
        container: check.at('container').optionalText(),
        is: check.has('is') ? String(check.at('is').value) : undefined,
        sameAs,
        key: check.at('key').optionalText() ?? variable,
      };
    },
  },
  file: {
    fields: ['contains', 'lacks'],
    read: (check) => ({
      kind: 'file',
      path: check.at('file').text(),
      contains: check.at('contains').text(),
      lacks: check.at('lacks').optionalText(),
    }),
  },
  trial: { fields: [], read: (check) => ({ kind: 'trial', trial: parseTrialName(check.at('trial')) }) },
  cel: {
    fields: ['of', 'with'],
    read: (check) => ({
      kind: 'cel',
      expression: check.at('cel').text(),
      resource: resourceAt(check.at('of')),
      ...(check.has('with') ? { others: resourceAt(check.at('with')) } : {}),
    }),
  },
};

/** The fields that a check with these fields may have. Until it has a kind, these are the kinds. */
export function checkFields(written: readonly string[]): readonly string[] {
  const kind = (Object.keys(kinds) as Kind[]).find((name) => written.includes(name));
  if (kind === undefined) return ['id', ...Object.keys(kinds)];
  const isOrdered = kind === 'podsOf' || (kind !== 'etcd' && orderedKinds.includes(kind));
  const order = isOrdered && written.includes('after') ? ['inOrder'] : [];
  return ['id', 'namespace', 'after', ...order, kind, ...kinds[kind].fields];
}

/** Reads a check. `text` finds its text in the learner's language. Throws LessonError. */
export function parseCheck(check: Place, namespace: string, text: (id: string) => string): LessonCheck {
  const kind = (Object.keys(kinds) as Kind[]).find((name) => check.has(name));
  if (kind === undefined) return check.fail(`a check needs one of ${Object.keys(kinds).join(', ')}`);
  check.onlyHas(checkFields(check.keys()));
  const id = check.at('id').text();
  return {
    id,
    text: text(id),
    namespace: check.at('namespace').optionalText() ?? namespace,
    after: check.at('after').optionalText(),
    ...kinds[kind].read(check),
  } as LessonCheck;
}

/** Reads `deployments.apps/web`, `services/web`, `pods -l app=web` or `pods`. */
export function resourceAt(place: Place): LessonResource {
  const resource = toResource(place.text()) ?? place.fail(`"${place.text()}" is not a resource such as "services/web"`);
  selectorAt(place, resource.labelSelector ?? '');
  return resource;
}

function resourceIn(check: Place, field: string): LessonResource {
  return { ...resourceAt(check.at(field)), inSecondCluster: check.at('inSecondCluster').flag() };
}

function podsGoal(check: Place, labelSelector: string): PodsCheck {
  return {
    kind: 'pods',
    labelSelector,
    ready: check.has('ready') ? numberAt(check.at('ready')) : undefined,
    replaced: check.at('replaced').flag(),
    none: check.at('none').flag(),
    node: check.at('node').optionalText(),
  };
}

function workloadAt(place: Place): LessonResource {
  if (!workloadPrefix.test(place.text()))
    place.fail(`"${place.text()}" is not a workload such as "deployments.apps/web"`);
  return resourceAt(place);
}

function podsIn(check: Place): Pick<ExecCheck, 'pod' | 'from'> {
  if (!check.has('pod')) return { from: check.has('ssh') ? '' : selectorAt(check.at('from')) };
  for (const other of ['from', 'ssh']) if (check.has(other)) check.fail(`write either pod or ${other}`);
  return { from: '', pod: check.at('pod').text() };
}

function selectorAt(place: Place, selector = place.text()): string {
  try {
    parseLabelSelector(selector.replaceAll(placeholder, 'value'));
    return selector;
  } catch (error) {
    return place.fail(`"${selector}" is not a selector such as "app=web": ${messageOf(error)}`);
  }
}

function toResource(source: string): LessonResource | undefined {
  const match = /^([a-z]+)(?:\.([a-z0-9.]+))?(?:\/([a-z0-9.:~{}-]+)| -l (\S+))?$/.exec(source);
  return match === null
    ? undefined
    : { group: match[2] ?? '', resource: match[1] as string, name: match[3], labelSelector: match[4] };
}

function equalsAt(place: Place): ReadonlyMap<string, string | number | boolean> {
  const equals = new Map<string, string | number | boolean>();
  for (const path of place.keys()) {
    const { value } = place.at(path);
    if (typeof value !== 'string' && typeof value !== 'number' && typeof value !== 'boolean')
      place.at(path).fail(`${path} has to be a text, a number, true or false`);
    else equals.set(path, value);
  }
  return equals;
}

function numberAt(place: Place): LessonNumber {
  const { value } = place;
  if (typeof value === 'number' || (typeof value === 'string' && /^\{\{[a-z]+\}\}$/.test(value))) return value;
  return place.fail('this has to be a number, or a value of the learner such as "{{copies}}"');
}

function quantitiesAt(place: Place): ReadonlyMap<string, string | number | boolean> {
  const quantities = equalsAt(place);
  for (const [path, value] of quantities)
    if (!isQuantity(String(value))) place.at(path).fail(`${path} has to be a quantity such as 256Mi`);
  return quantities;
}
