import assert from 'node:assert/strict';
import type { Message } from '../../src/base/index.ts';
import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import type { GraphMoment, GraphStory } from '../../src/editor/protocol/index.ts';
import { gatherRecords, type Story, tellStory } from '../../src/editor/traces/index.ts';
import { deployments, webDeployment } from '../editor/traces/web-deployment.ts';
import { bootSimulatedLab } from '../support/simulated-lab.ts';

const startMs = Date.UTC(2026, 0, 1, 14, 5);

/** In virtual time everything happens at once, so the pictures get the times of a real lab. */
const times: Readonly<Record<string, number>> = {
  send: 0,
  authentication: 0.3,
  authorization: 0.4,
  admission: 0.9,
  store: 2.1,
  replicaset: 3.4,
  pods: 5,
  schedule: 7.8,
  start: 9.6,
  ready: 1240,
  endpoints: 1243,
};

/** A short history with changes and trouble. */
export const moments: readonly GraphMoment[] = (
  [
    [0, 'start', 0, ''],
    [4, 'change', 0, 'apply kubia-rc.yaml'],
    [5, 'progress', 1, ''],
    [20, 'change', 1, 'scale kubia'],
    [21, 'progress', 3, ''],
    [40, 'change', 3, 'apply guestbook.yaml'],
    [41, 'progress', 5, ''],
    [42, 'progress', 8, ''],
    [60, 'trouble', 7, 'kubia-45hv7 crashed'],
    [62, 'progress', 8, ''],
    [75, 'change', 8, 'apply broken.yaml'],
    [76, 'trouble', 8, 'no image for broken-x7'],
  ] as const
).map(([seconds, type, readyPods, text], index) => ({
  revision: String(100 + 10 * index),
  timeMs: startMs + seconds * 1000,
  type,
  readyPods,
  text,
}));

/** The story of a Deployment in a simulated cluster, as the extension sends it. */
export async function recordStory(): Promise<(strings: Readonly<Record<string, string>>) => GraphStory> {
  const cluster = await bootSimulatedLab({ nodes: 3 });
  const { metadata } = await cluster.send<KubernetesObject>({
    verb: 'create',
    ...deployments,
    body: webDeployment(3),
    command: 'kubectl create deployment',
  });
  await cluster.world.clock.advance(60_000);
  const records = await gatherRecords({ request: cluster.send }, metadata.resourceVersion ?? '');
  assert.ok(records !== undefined);
  const told: Story = tellStory(records);
  return (strings) => {
    const say = ({ text, values = [] }: Message) =>
      (strings[text] ?? text).replace(/\{(\d)\}/g, (_, index: string) => String(values[Number(index)]));
    const phase = (text: string, fromMs: number, toMs: number) => ({
      label: say({ text, values: [`${toMs - fromMs} ms`] }),
      fromMs,
      toMs,
    });
    return {
      type: 'story',
      revision: '150',
      story: {
        command: say(told.origin),
        summary: say({ text: told.summary.text, values: ['1.24 s', '10 ms'] }),
        phases: [
          { ...phase('control plane {0}', 0, 10), isControlPlane: true },
          phase('pull the image {0}', 10, 830),
          phase('start, until ready {0}', 830, 1240),
        ],
        stops: told.stops.map((stop) => ({
          ...stop,
          atMs: times[stop.id] ?? 0,
          title: say(stop.title),
          line: say(stop.line),
          heading: say(stop.heading),
          text: say(stop.text),
        })),
        answeredMs: 2.6,
        answered: say({
          text: '{0}: the response arrives. Nothing runs yet; the rest happens without you.',
          values: ['2.6 ms'],
        }),
      },
    };
  };
}
