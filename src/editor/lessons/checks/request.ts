import { ownersCheck } from '../../../base/index.ts';
import { type RequestTrace, resourceRefs } from '../../../kubernetes/api/index.ts';
import type { Client } from '../../../kubernetes/client/index.ts';
import { numberAt } from './shared/check-fields.ts';
import { toPlural } from './shared/kind-names.ts';
import type { CheckKind, StepContext } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import type { ClusterView } from './shared/cluster-view.ts';
import { isSameSelector } from './shared/equivalence.ts';
import type { BaseCheck, Baseline, CheckResult, LessonResource } from '../lesson-check.ts';
import { requestKey } from '../own-commands.ts';

/** A new request to the API server has all of these. */
export interface RequestCheck extends BaseCheck {
  readonly user: string | undefined;
  readonly verb: string | undefined;
  readonly resource: string | undefined;
  readonly inNamespace: string | undefined;
  readonly name: string | undefined;
  readonly labelSelector: string | undefined;
  /** The kubectl command, e.g. `kubectl describe`. Empty: kubectl has not sent the request. */
  readonly command: string | undefined;
  /** The HTTP status code of the answer. */
  readonly code: number | undefined;
  /** The request counts even if its command fails. */
  readonly mayFail: boolean;
  /** Listing the namespace's events with kubectl counts too. */
  readonly orEvents?: boolean;
  /** Requests from before the named object's last deletion don't count, because they were about another object. */
  readonly sinceDeletion?: boolean;
}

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
  'sinceDeletion',
];

/** A typed line may be a whole script. */
const quotedLengthMax = 120;

export const requestCheck: CheckKind<RequestCheck> = {
  fields: [],
  parse(place) {
    const request = place.at('request');
    request.onlyHas(requestFields);
    return {
      user: request.at('user').optionalText(),
      verb: request.at('verb').optionalText(),
      resource: request.has('resource') ? toPlural(request.at('resource').text()) : undefined,
      inNamespace: request.at('namespace').optionalText(),
      name: request.at('name').optionalText(),
      labelSelector: request.at('labelSelector').optionalText(),
      command: request.at('command').value === '' ? '' : request.at('command').optionalText(),
      code: request.has('code') ? Number(numberAt(request.at('code'))) : undefined,
      mayFail: request.at('mayFail').flag(),
      ...(request.at('orEvents').flag() && { orEvents: true }),
      ...(request.at('sinceDeletion').flag() && { sinceDeletion: true }),
    };
  },
  poll: async (check, { client, requests }) => requests.set(check.id, await listRequests(client, check)),
  baseline: (check, view) => view.requests(check.id).slice(-1).map(requestKey),
  onRestart: 'reset',
  isObservation: ({ sinceDeletion }) => !sinceDeletion,
  needs: requestedObjects,
  removes: (check) => (check.verb === 'delete' || check.command === 'kubectl delete' ? requestedObjects(check) : []),
  evaluate: evaluateRequest,
};

/** True for a check that names a kubectl command, and does not ask for a failure. */
export const asksForSuccess = ({ command, mayFail, code = 0 }: RequestCheck): boolean =>
  Boolean(command) && !mayFail && code < 400;

function requestedObjects({ resource = '', name, labelSelector }: RequestCheck): readonly LessonResource[] {
  return [{ group: '', resource, name, labelSelector }];
}

function evaluateRequest(check: RequestCheck, view: ClusterView, { seen }: StepContext): CheckResult {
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
  // Not every shell reports exit codes, such as that of a node.
  const mayBeRefused = !view.needsSuccess || !asksForSuccess(check);
  const counted = found
    .filter(({ status }) => mayBeRefused || status.code < 400)
    .map(requestKey)
    .filter((key) => !failed.includes(key));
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

/** Adds requests that a `request` check must not count, because their command has failed. */
export function withFailedRequests(baseline: Baseline, checkId: string, requestKeys: readonly string[]): Baseline {
  const [latest = '', ...failed] = baseline.seen[checkId] ?? [];
  const added = requestKeys.slice(requestKeys.indexOf(latest) + 1);
  return { ...baseline, seen: { ...baseline.seen, [checkId]: [latest, ...new Set([...failed, ...added])] } };
}

/**
 * The requests that the API server remembers and that have the fields of a check, oldest first. For a check that only
 * looks, they are of all namespaces.
 */
export async function listRequests(client: Client, check: RequestCheck): Promise<readonly RequestTrace[]> {
  const all = await listMatching(client, onlyLooks(check) ? { ...check, inNamespace: undefined } : check);
  const own = check.sinceDeletion ? await sinceLastDeletion(client, check, all) : all;
  if (!check.orEvents) return own;
  const events = (await listMatching(client, { user: check.user, resource: 'events', verb: 'list' })).filter(
    ({ spec: { command = '', namespace } }) =>
      /^kubectl (get|events)$/.test(command) && [undefined, check.inNamespace ?? check.namespace].includes(namespace),
  );
  return [...own, ...events].toSorted((a, b) => Number(a.metadata.name) - Number(b.metadata.name));
}

async function sinceLastDeletion(
  client: Client,
  { resource, name, namespace, inNamespace = namespace }: RequestCheck,
  requests: readonly RequestTrace[],
): Promise<readonly RequestTrace[]> {
  const deletion = (await listMatching(client, { verb: 'delete', resource, name })).findLast(
    ({ spec, status }) => status.code < 300 && !spec.dryRun && (spec.namespace ?? inNamespace) === inNamespace,
  );
  // A trace's name is its serial number.
  return requests.filter(({ metadata }) => !deletion || Number(metadata.name) > Number(deletion.metadata.name));
}

const onlyLooks = ({ command = '', resource }: RequestCheck): boolean =>
  resource !== undefined && /^kubectl (get|describe)$/.test(command);

async function listMatching(client: Client, check: Partial<RequestCheck>): Promise<readonly RequestTrace[]> {
  const { user, verb, resource, inNamespace: namespace, name, command } = check;
  const fieldSelector = Object.entries({
    user,
    verb,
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
  return command === 'kubectl apply' ? sent.filter(({ spec }) => spec.command?.split(' -f ')[0] === command) : sent;
}
