import { type Message, message, MessageError } from '../../base/index.ts';
import {
  type AppliedObject,
  isSameObject,
  type ScenarioKey,
  type TooManyWorkloads,
  type TrialRequest,
} from '../../formats/messages/index.ts';

/** A trial disturbs one workload after the other, so each one makes it longer. */
export const workloadsMax: number = 20;

/** What a trial is to disturb, and where it sends requests. What is absent is not limited. */
export interface TrialScope extends Pick<TrialRequest, 'urls' | 'scenario'> {
  readonly workloads?: readonly AppliedObject[] | undefined;
}

/** Has the names among which the user can choose. */
export class TooManyWorkloadsError extends MessageError {
  readonly tooMany: TooManyWorkloads;
  constructor(names: readonly string[], reason: Message) {
    super(reason);
    this.tooMany = { names, workloadsMax };
  }
}

/** The kinds that a trial disturbs, each with kubectl's short name. */
const shortKinds = new Map([
  ['Deployment', 'deploy'],
  ['StatefulSet', 'sts'],
  ['DaemonSet', 'ds'],
]);
const kindsWithWorkload = ['rollout', 'outage', 'data'] as const;

/** Throws a MessageError for what is wrong with a request, whatever the project is. */
export function checkRequest({ urls = [], scenarioName }: TrialRequest): void {
  const wrong = urls.find((url) => !/^https?:\/\/[^\s/]\S*$/i.test(url) || !URL.canParse(url));
  if (wrong !== undefined)
    throw new MessageError(
      message(
        '“{0}” is no HTTP URL. Name an address inside the cluster, such as {1}',
        wrong,
        'http://shop.default/cart',
      ),
    );
  if (scenarioName !== undefined) parseScenarioName(scenarioName);
}

/**
 * Resolves the names of a request among the project's objects. Throws a MessageError for an unknown name, and if the
 * trial would disturb too many workloads.
 */
export function narrowRequest(request: TrialRequest, objects: readonly AppliedObject[]): TrialScope {
  const all = objects
    .filter(({ kind }) => shortKinds.has(kind))
    .filter((each, at, list) => list.findIndex((other) => isSameObject(other, each)) === at);
  const named = request.workloads?.flatMap((name) => findWorkloads(all, name));
  const scenario = request.scenarioName === undefined ? request.scenario : findScenario(all, request.scenarioName);

  const count = new Set(named ?? all).size;
  if (count > workloadsMax && (scenario === undefined || scenario.kind === 'drain'))
    throw new TooManyWorkloadsError(
      all.map((each) => nameOfWorkload(each, all)),
      message(
        'A trial disturbs at most {0} workloads, and this one has {1}. Choose some with {2}: {3}',
        workloadsMax,
        count,
        'drydock trial --workload NAME,NAME',
        listNames(all),
      ),
    );
  return { urls: request.urls, scenario, workloads: named };
}

/** The name for `--scenario`. It is short if that is clear among `workloads`, and without them it is the whole one. */
export function nameOfScenario(key: ScenarioKey, workloads: readonly AppliedObject[] = []): string {
  return key.kind === 'drain' ? key.kind : `${key.kind}/${nameOfWorkload(key.workload, workloads)}`;
}

function parseScenarioName(name: string): { readonly kind: ScenarioKey['kind']; readonly workload: string } {
  const [first, ...rest] = name.split('/');
  const workload = rest.join('/');
  const kind = name === 'drain' ? name : kindsWithWorkload.find((each) => each === first && workload !== '');
  if (kind !== undefined) return { kind, workload };
  const forms = [...kindsWithWorkload.map((each) => `${each}/WORKLOAD`), 'drain'];
  throw new MessageError(message('“{0}” is no scenario. The forms are: {1}', name, forms.join(', ')));
}

function findScenario(all: readonly AppliedObject[], name: string): ScenarioKey {
  const { kind, workload: word } = parseScenarioName(name);
  if (kind === 'drain') return { kind };
  const found = findWorkloads(all, word);
  const [workload] = found;
  if (workload !== undefined && found.length === 1) return { kind, workload };
  throw new MessageError(message('Several workloads have the name {0}. Name one of them: {1}', word, listNames(found)));
}

/** `[[NAMESPACE/]KIND/]NAME` */
function findWorkloads(all: readonly AppliedObject[], word: string): readonly AppliedObject[] {
  const found = all.filter(({ kind, name, namespace }) => {
    const kinds = [kind.toLowerCase(), shortKinds.get(kind)];
    const forms = kinds.flatMap((each) => [`${each}/${name}`, `${namespace}/${each}/${name}`]);
    return [name, ...forms].includes(word.toLowerCase());
  });
  if (found.length > 0) return found;
  throw new MessageError(
    all.length === 0
      ? message('The project has no Deployment, StatefulSet or DaemonSet.')
      : message('The project has no workload {0}. Its workloads are: {1}', word, listNames(all)),
  );
}

const listNames = (all: readonly AppliedObject[]): string => all.map((each) => nameOfWorkload(each, all)).join(', ');

function nameOfWorkload(workload: AppliedObject, all: readonly AppliedObject[]): string {
  const { kind, name, namespace } = workload;
  const isClear = all.length > 0 && all.every((other) => other.name !== name || isSameObject(other, workload));
  return isClear ? name : `${namespace}/${kind.toLowerCase()}/${name}`;
}
