import { onTestFinished } from 'vitest';
import { inEnglish, type Message, say, trialEndpointDelayMs } from '../../../src/base/index.ts';
import type { TrialEvent, TrialResult } from '../../../src/formats/messages/index.ts';
import {
  type Event,
  gatewayResources,
  type KubernetesObject,
  type Pod,
  type ResourceRef,
  resourceRefs,
} from '../../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../../src/kubernetes/client/index.ts';
import type { Explain } from '../../../src/project/trial/findings/explainer.ts';
import { startCountingCalls } from '../../../src/project/trial/backing/backing-services.ts';
import { runScenarios, type ScenarioOptions } from '../../../src/project/trial/scenarios/run-scenarios.ts';
import { findReasonsAbout } from '../../../src/tools/why/index.ts';
import { describeWeakness, titleOfScenario } from '../../../src/why/index.ts';
import type { FindOptions } from '../../../src/why/keeper/index.ts';
import { NodeLab } from '../../lab/cluster/node-config/harness.ts';
import { passUntil } from '../../support/pass-until.ts';
import { readText } from '../../why/clinic.ts';

const resources = { ...resourceRefs, Gateway: gatewayResources.gateways, HTTPRoute: gatewayResources.routes };
const english = (text: Message): string => say(text, inEnglish);

/** What a test changes of a sound app. */
interface AppChanges {
  readonly kind?: string;
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
}

/** An object of the namespace `default`. */
export const object = (apiVersion: string, kind: string, name: string, more: object): object => ({
  apiVersion,
  kind,
  metadata: { namespace: 'default', name },
  ...more,
});

/** Makes nginx run a script first. */
export const after = (script: string): object => ({ command: ['sh', '-c', `${script}; exec nginx -g 'daemon off;'`] });

/** Two sound nginx pods. */
export function workload(name: string, { kind = 'Deployment', spec, pod, container }: AppChanges = {}): object {
  const main = {
    name: 'main',
    image: 'nginx',
    readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 },
    lifecycle: { preStop: { sleep: { seconds: 3 } } },
    ...container,
  };
  const template = { metadata: { labels: { app: name } }, spec: { containers: [main], ...pod } };
  const size = kind === 'DaemonSet' ? {} : { replicas: 2 };
  return object('apps/v1', kind, name, {
    spec: { ...size, selector: { matchLabels: { app: name } }, template, ...spec },
  });
}

export const service = (name: string, spec: object = {}): object =>
  object('v1', 'Service', name, { spec: { selector: { app: name }, ports: [{ port: 80 }], ...spec } });

export const app = (name: string, changes?: AppChanges): object[] => [workload(name, changes), service(name)];

export const budget = (name: string, spec: object, of = name): object =>
  object('policy/v1', 'PodDisruptionBudget', name, { spec: { selector: { matchLabels: { app: of } }, ...spec } });

/** What a test adds to a trial. */
interface TrialChanges extends Partial<Pick<ScenarioOptions, 'request' | 'signal'>> {
  /** Before the objects are created. */
  prepare?(lab: NodeLab): Promise<unknown>;
  /** Before the trial begins. */
  arrange?(lab: NodeLab): Promise<unknown>;
  onEvent?(event: TrialEvent, lab: NodeLab): void;
  explainer?(lab: NodeLab, sources: FindOptions, objects: readonly KubernetesObject[]): Explain;
}

const onlyMeasure: Explain = async ({ key }, weaknesses) =>
  weaknesses.map((weakness) => ({ weakness, measurement: describeWeakness(key, weakness) }));

/** Runs the objects in a simulated lab of three nodes, and then the scenarios. */
export async function tryObjects(given: readonly object[], changes: TrialChanges = {}) {
  const lab: NodeLab = new NodeLab({
    nodes: 3,
    runtime: { strictInit: true },
    arpTimeoutMs: 0,
    scheduleEndpointRemoval: (remove) => lab.world.clock.schedule(trialEndpointDelayMs, remove),
  });
  await lab.start();
  const { client } = lab;
  const { clock } = lab.world;
  const informers = createInformerFactory({ client, clock });
  informers.start();
  onTestFinished(() => (informers.dispose(), lab.stop()));
  await lab.passUntil(startCountingCalls(client));
  await changes.prepare?.(lab);
  const objects: KubernetesObject[] = [];
  for (const each of given as readonly KubernetesObject[]) {
    const resource = resources[each.kind as keyof typeof resources] as ResourceRef<KubernetesObject>;
    objects.push({ ...each, ...(await lab.passUntil(client.resource(resource).create(each))) });
  }
  await changes.arrange?.(lab);

  const sources = {
    informer: informers.informer,
    events: (fieldSelector: string) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
    nowMs: () => clock.nowMs(),
    async readLog({ metadata: { name, namespace = '' }, spec }: Pod, container: string, query: string) {
      const kubelet = lab.cluster.kubelets.connect(spec.nodeName ?? '');
      const log = await kubelet?.readLog({ name, namespace }, container, { previous: query.includes('previous=true') });
      return log === undefined ? '' : readText(log);
    },
    hasCustomKind: () => objects.some(({ kind }) => kind === 'HTTPRoute'),
  };
  const beginMs = clock.elapsedMs();
  const trial = runScenarios({
    client,
    clock,
    objects,
    request: changes.request ?? {},
    signal: changes.signal ?? new AbortController().signal,
    onEvent: (event) => changes.onEvent?.(event, lab),
    readReasons: (workloads) => findReasonsAbout(sources, workloads),
    exec: async ({ metadata: { name, namespace = '' }, spec }, container, command) =>
      (
        await lab.cluster.kubelets
          .connect(spec.nodeName ?? '')
          ?.exec({ name, namespace }, container, command, { tty: false })
      )?.exitCode ?? 1,
    locate: async () => undefined,
    explain: changes.explainer?.(lab, sources, objects) ?? onlyMeasure,
  });
  const result = await passUntil(clock, trial, 3_600_000);
  return { lab, result, seconds: Math.round((clock.elapsedMs() - beginMs) / 1000), ...summarize(result) };
}

/** `verdicts` has a line for each scenario, and `notes` the notes that not every trial has, with N for each number. */
function summarize({ scenarios, notes, problem, targets }: TrialResult) {
  const verdicts = scenarios.map(({ record, verdict, findings }) => {
    const weaknesses = findings.map(({ weakness }) => ` ${weakness.type} of ${weakness.workload.name}`);
    return `${english(titleOfScenario(record.key))}: ${verdict}${weaknesses.join(',')}`;
  });
  const all = [...notes.slice(1, -1), ...scenarios.flatMap((scenario) => scenario.notes)];
  return {
    verdicts: [...verdicts, ...(problem ? [english(problem.reason)] : [])],
    notes: all.map((note) => english(note).replace(/(?<= )\d[\d.]*\b/g, 'N')),
    urls: targets.map(({ url }) => url),
  };
}
