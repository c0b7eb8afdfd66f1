import { type Message, message } from '../../base/index.ts';
import type { RequestTrace } from '../../kubernetes/api/index.ts';
import type { ReplayStep } from '../graph/index.ts';
import { isDeletion } from './gather-effects.ts';
import { isRead, startMsOf } from './request-log.ts';

/** A step before its time is counted from the start of the replay. */
export interface TimedStep extends Omit<ReplayStep, 'atMs'> {
  readonly timeMs: number;
}

/** Finds the kind of a request's resource, such as Deployment. */
export type KindOf = (request: RequestTrace['spec']) => string | undefined;

const objectsNamedMax = 2;

/** `Deployment web`. A list has no name, and neither has a new object that could not be read. */
export function objectOf({ spec }: RequestTrace, kindOf: KindOf): string {
  const kind = kindOf(spec) ?? spec.resource;
  if (spec.name !== undefined) return `${kind} ${spec.name}`;
  return spec.verb === 'create' ? kind : spec.resource;
}

const endMsOf = (request: RequestTrace): number => startMsOf(request) + (request.status.microseconds ?? 0) / 1000;

/** The steps of accepted requests, from the client to etcd. */
export function acceptedSteps(requests: readonly RequestTrace[], kindOf: KindOf): readonly TimedStep[] {
  const [first] = requests;
  const last = requests.at(-1);
  if (first === undefined || last === undefined) return [];
  const revision = last.status.revision ?? '';
  const checkedMs = (first.status.stages ?? [])
    .filter(({ name }) => name !== 'storing' && name !== 'answering')
    .reduce((sum, { microseconds }) => sum + microseconds / 1000, startMsOf(first));
  return [
    sendStep('send', requests, first, kindOf),
    {
      id: 'checks',
      timeMs: checkedMs,
      sentence: message(
        'The API server runs authentication (AuthN: it is {0}), authorization (AuthZ: allowed?) and admission (valid?).',
        first.spec.user,
      ),
      routes: [],
      notes: [['api', message('checks the request')]],
      checks: { passed: 3, isRefused: false },
    },
    {
      id: 'store',
      timeMs: endMsOf(first),
      sentence: message('The API server saves the change in etcd, and answers. The rest happens without you.'),
      routes: [['api', 'etcd']],
      notes: [['etcd', message('saved revision {0}', revision)]],
    },
  ];
}

/** The steps of a refused request. It ends at the check that refused it. */
export function refusedSteps(request: RequestTrace, kindOf: KindOf): readonly TimedStep[] {
  const { passed, sentence } = refusalOf(request);
  const { code, reason = '', message: error } = request.status;
  return [
    sendStep('send-refused', [request], request, kindOf),
    {
      id: 'refusal',
      timeMs: endMsOf(request),
      sentence,
      ...(error === undefined ? {} : { error }),
      routes: [['api', 'client']],
      notes: [['client', message('{0}', `${code} ${reason}`.trim())]],
      checks: { passed, isRefused: passed < 3 },
      isTrouble: true,
    },
  ];
}

function refusalOf({ spec, status }: RequestTrace): { readonly passed: number; readonly sentence: Message } {
  if (status.code === 401)
    return {
      passed: 0,
      sentence: message('Authentication failed: the API server does not know who sent the request.'),
    };
  if (status.code === 403 && status.stages?.some(({ name }) => name === 'authorization') !== true)
    return { passed: 1, sentence: message('Authorization failed: {0} has no permission to do this.', spec.user) };
  if (status.code === 422 || status.code === 400)
    return { passed: 2, sentence: message('Validation failed: the request is not valid. Nothing is saved.') };
  if (status.code === 403 || status.message?.includes('webhook') === true)
    return {
      passed: 2,
      sentence: message('Admission control refused the request. Nothing is saved.'),
    };
  return {
    passed: 3,
    sentence: message('The API server cannot do this, and answers with an error. Nothing is saved.'),
  };
}

function sendStep(id: string, requests: readonly RequestTrace[], first: RequestTrace, kindOf: KindOf): TimedStep {
  return {
    id,
    timeMs: startMsOf(first),
    sentence: sendSentence(requests, first, kindOf),
    routes: [['client', 'api']],
    notes: [],
    checks: { passed: 0, isRefused: false },
  };
}

function sendSentence(requests: readonly RequestTrace[], first: RequestTrace, kindOf: KindOf): Message {
  if (first.spec.resource === '') return message('A request arrives at the API server.');
  const names = [...new Set(requests.map((request) => objectOf(request, kindOf)))];
  const more = names.length > objectsNamedMax ? ` (+${names.length - objectsNamedMax})` : '';
  const objects = `${names.slice(0, objectsNamedMax).join(', ')}${more}`;
  if (isRead(first)) return message('You ask the API server for {0}.', objects);
  if (requests.every(isDeletion)) return message('You ask the API server to delete {0}.', objects);
  if (requests.every(({ spec }) => spec.subresource === 'scale'))
    return message('You ask the API server to scale {0}.', objects);
  if (requests.every(({ spec, status }) => spec.verb === 'create' || status.code === 201))
    return message('You ask the API server to create {0}.', objects);
  return message('You ask the API server to update {0}.', objects);
}
