// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import { phaseAt, type Replay, ReplayPlayer } from '../../../src/editor/graph/index.ts';
import type { GraphReplay } from '../../../src/editor/protocol/index.ts';
import type { ApiRequest } from '../../../src/kubernetes/client/index.ts';
import { bootSimulatedLab } from '../../support/simulated-lab.ts';
import { recordReplays } from './record-replay.ts';
import { deployments, webDeployment } from './web-deployment.ts';

const core = { group: '', version: 'v1', namespace: 'default' } as const;
const createWeb = (replicas: number, image?: string): ApiRequest => ({
  verb: 'create',
  ...deployments,
  body: webDeployment(replicas, image),
  command: 'kubectl create deployment',
});
const patchWeb = (body: object): ApiRequest => ({
  verb: 'patch',
  ...deployments,
  name: 'web',
  patchType: 'application/strategic-merge-patch+json',
  body,
});
const createService: ApiRequest = {
  verb: 'create',
  ...core,
  resource: 'services',
  body: { metadata: { name: 'web' }, spec: { selector: { app: 'web' }, ports: [{ port: 80 }] } },
};

/** A cluster with the view open. `run` sends requests at once, lets a minute pass, and returns the latest replay. */
async function openView() {
  const lab = await bootSimulatedLab({ nodes: 3 });
  await lab.world.clock.advance(10_000);
  const messages: GraphReplay[] = [];
  recordReplays(lab, (message) => messages.push(message));
  await lab.world.clock.advance(10);
  const run = async (...requests: readonly ApiRequest[]): Promise<Replay | undefined> => {
    for (const request of requests) await lab.send(request).catch(() => undefined);
    await lab.world.clock.advance(60_000);
    return messages.at(-1)?.replay;
  };
  return { lab, messages, run };
}

/** The sentences after the three steps that every accepted request has. */
const sentences = (replay: Replay | undefined, from = 3): readonly string[] | undefined =>
  replay?.steps.slice(from).map(({ sentence }) =>
    say(sentence, inEnglish)
      .replace(/node-\d/, 'node-N')
      .replace(/web-[0-9a-z-]+/, 'web-X'),
  );

describe('the replay of a command', () => {
  it('leads from an apply of two objects to the rules of kube-proxy', async () => {
    const { run, messages } = await openView();
    const replay = await run(createWeb(3), createService);
    expect(sentences(replay, 0)).toMatchInlineSnapshot(`
      [
        "You ask the API server to create Deployment web, Service web.",
        "The API server runs authentication (AuthN: it is kubernetes-admin), authorization (AuthZ: allowed?) and admission (valid?).",
        "The API server saves the change in etcd, and answers. The rest happens without you.",
        "The Deployment controller sees the change, and creates ReplicaSet web-X.",
        "The ReplicaSet controller sees that 3 pods are missing, and creates them. They have no node yet.",
        "The scheduler chooses a node for each of the 3 pods, and tells only the API server.",
        "Each kubelet sees its pods through its watch, and has its runtime start the containers.",
        "The kubelet of node-N tells the API server: web-X is ready.",
        "The EndpointSlice controller lists the ready pods behind Service web: now 3.",
        "On each node, kube-proxy gets the endpoints from the API server, and updates the rules for the Service.",
      ]
    `);
    expect(
      replay?.steps.map((_, index) => replay.pods.map((pod) => phaseAt(pod, index) ?? '-').join(' ')),
    ).toMatchInlineSnapshot(`
      [
        "- - -",
        "- - -",
        "- - -",
        "- - -",
        "created created created",
        "bound bound bound",
        "started started started",
        "reported reported reported",
        "reported reported reported",
        "reported reported reported",
      ]
    `);
    expect(replay?.pods.map(({ node }) => node).sort()).toEqual(['node-1', 'node-2', 'node-3']);
    expect(messages.map(({ isFresh }) => isFresh).slice(0, 2)).toEqual([false, true]);
  });

  it('has routes that pass through the API server, apart from a kubelet and its runtime', async () => {
    const { run } = await openView();
    const replays = [
      await run(createWeb(3), createService),
      await run({ verb: 'delete', ...deployments, name: 'web' }),
    ];
    const routes = replays.flatMap((replay) => replay?.steps.flatMap((step) => step.routes) ?? []);
    const hops = routes.flatMap((route) =>
      route.slice(1).map((to, index) =>
        [route[index], to]
          .map((part) => part?.split('/')[0])
          .sort()
          .join(' '),
      ),
    );
    expect([...new Set(hops)].sort()).toEqual([
      'api client',
      'api controllers',
      'api etcd',
      'api kubelet',
      'api proxy',
      'api scheduler',
      'kubelet runtime',
    ]);
  });

  it('shows who replaces a deleted pod', async () => {
    const { run } = await openView();
    const name = (await run(createWeb(2)))?.pods[0]?.name ?? '';
    const replay = await run({ verb: 'delete', ...core, resource: 'pods', name });
    expect(sentences(replay, 0)).toMatchInlineSnapshot(`
      [
        "You ask the API server to delete Pod web-X.",
        "The API server runs authentication (AuthN: it is kubernetes-admin), authorization (AuthZ: allowed?) and admission (valid?).",
        "The API server saves the change in etcd, and answers. The rest happens without you.",
        "The ReplicaSet controller sees that a pod is missing, and creates it. It has no node yet.",
        "The scheduler chooses node-N for the pod, and tells only the API server.",
        "The kubelet of node-N sees it through its watch, and has the runtime start the containers.",
        "The kubelet of node-N tells the API server: web-X is ready.",
        "The kubelet has the runtime stop the containers. Then it tells the API server to remove the pod.",
      ]
    `);
    expect(replay?.pods.map(({ isNew }) => isNew)).toEqual([false, true]);
  });

  it('comes to rest on the start of a new pod, and on a stop only if nothing starts', async () => {
    const { run } = await openView();
    const restOf = (replay: Replay | undefined): string | undefined => {
      const player = new ReplayPlayer();
      player.load(replay, true);
      while (player.isRunning) player.advance();
      return player.frame?.replay.steps[player.frame.index]?.id;
    };
    const name = (await run(createWeb(2)))?.pods[0]?.name ?? '';
    expect(restOf(await run({ verb: 'delete', ...core, resource: 'pods', name }))).toBe('reported/0');
    expect(restOf(await run(patchWeb({ spec: { replicas: 1 } })))).toBe('removed/0');
  });

  it('follows a smaller scale, a new image and a deletion', async () => {
    const { run } = await openView();
    await run(createWeb(4), createService);
    expect(sentences(await run(patchWeb({ spec: { replicas: 3 } })))).toMatchInlineSnapshot(`
      [
        "The Deployment controller sets the replicas of ReplicaSet web-X to 3.",
        "The ReplicaSet controller sees too many pods, and deletes 1.",
        "The kubelet has the runtime stop the containers. Then it tells the API server to remove the pod.",
        "The EndpointSlice controller lists the ready pods behind Service web: now 3.",
        "On each node, kube-proxy gets the endpoints from the API server, and updates the rules for the Service.",
      ]
    `);
    const containers = [{ name: 'nginx', image: 'nginx:1.27' }];
    expect(sentences(await run(patchWeb({ spec: { template: { spec: { containers } } } })))).toMatchInlineSnapshot(`
      [
        "The Deployment controller sees the change, and creates ReplicaSet web-X.",
        "The ReplicaSet controller sees that a pod is missing, and creates it. It has no node yet.",
        "The scheduler chooses node-N for the pod, and tells only the API server.",
        "The kubelet of node-N sees it through its watch, and has the runtime start the containers.",
        "The kubelet of node-N tells the API server: web-X is ready.",
        "The Deployment controller sets the replicas of ReplicaSet web-X to 2.",
        "The ReplicaSet controller sees too many pods, and deletes 1.",
        "The kubelet has the runtime stop the containers. Then it tells the API server to remove the pod.",
        "It goes on like this, round by round. More pods created: 2, deleted: 2.",
        "The EndpointSlice controller lists the ready pods behind Service web: now 3.",
        "On each node, kube-proxy gets the endpoints from the API server, and updates the rules for the Service.",
      ]
    `);
    expect(sentences(await run({ verb: 'delete', ...deployments, name: 'web' }))).toMatchInlineSnapshot(`
      [
        "The garbage collector sees that the owner of ReplicaSet web-X is gone, and deletes it too.",
        "A controller deletes the pods too, 3 in all.",
        "The kubelet has the runtime stop the containers. Then it tells the API server to remove the pod.",
        "The EndpointSlice controller lists the ready pods behind Service web: now 0.",
        "On each node, kube-proxy gets the endpoints from the API server, and updates the rules for the Service.",
      ]
    `);
  });

  it('ends where a pod is stuck', async () => {
    const { run } = await openView();
    expect(sentences(await run(createWeb(1, 'ngnix')))?.at(-1)).toMatchInlineSnapshot(
      `"The kubelet of node-N tells the API server the state of web-X: ErrImagePull."`,
    );
    const spec = { containers: [{ name: 'big', image: 'nginx', resources: { requests: { cpu: '99' } } }] };
    expect(
      sentences(await run({ verb: 'create', ...core, resource: 'pods', body: { metadata: { name: 'big' }, spec } })),
    ).toMatchInlineSnapshot(`
      [
        "The scheduler finds no node for big, so the pod waits.",
      ]
    `);
  });

  it('stops a refused request at the check that refused it', async () => {
    const { lab, run } = await openView();
    const endOf = (replay: Replay | undefined) => [
      replay?.steps.length,
      replay?.steps.at(-1)?.checks,
      sentences(replay, -1)?.[0],
    ];
    const jane = lab.cluster.apiServer.transportFor({ name: 'jane', groups: [] });
    await jane.request(createWeb(1)).catch(() => undefined);
    expect(endOf(await run())).toMatchInlineSnapshot(`
      [
        2,
        {
          "isRefused": true,
          "passed": 1,
        },
        "Authorization failed: jane has no permission to do this.",
      ]
    `);
    expect(endOf(await run(createWeb(-1)))).toMatchInlineSnapshot(`
      [
        2,
        {
          "isRefused": true,
          "passed": 2,
        },
        "Validation failed: the request is not valid. Nothing is saved.",
      ]
    `);
    await run({
      verb: 'create',
      ...core,
      resource: 'resourcequotas',
      body: { metadata: { name: 'none' }, spec: { hard: { services: '0', pods: '0' } } },
    });
    expect(endOf(await run(createService))).toMatchInlineSnapshot(`
      [
        2,
        {
          "isRefused": true,
          "passed": 2,
        },
        "Admission control refused the request. Nothing is saved.",
      ]
    `);
    expect(endOf(await run(createWeb(1)))).toMatchInlineSnapshot(`
      [
        5,
        {
          "isRefused": true,
          "passed": 2,
        },
        "A controller asks for a pod, but the API server refuses it.",
      ]
    `);
  });

  it('leaves out what a lesson sets up, and pods of an app with a similar name', async () => {
    const { run } = await openView();
    const setUp = {
      ...createWeb(1),
      body: { ...webDeployment(2), metadata: { name: 'web-api' } },
      command: 'lesson: kubectl apply',
    };
    expect((await run(createWeb(1), setUp))?.pods).toHaveLength(1);
    expect((await run({ ...createService, command: 'lesson: kubectl apply' }))?.origins).toEqual([
      { text: '{0}', values: ['kubectl create deployment (Deployment web)'] },
    ]);
  });

  it('quotes no command line that nobody typed', async () => {
    const { run } = await openView();
    const originOf = async (request: ApiRequest) => {
      const { origins = [], isKubectl } = (await run(request)) ?? {};
      return [origins.map((sentence) => say(sentence, inEnglish)).join(), isKubectl];
    };
    const byButton = { ...createWeb(0), command: `kubectl apply -f ${encodeURI('웹.yaml')}` };
    expect(await originOf(byButton)).toEqual(['applying 웹.yaml in the editor', false]);
    expect(await originOf({ ...createService, command: 'kubectl apply' })).toEqual([
      'kubectl apply (Service web)',
      true,
    ]);
    expect(await originOf(patchWeb({ spec: { paused: true } }))).toEqual(['a request (patch: Deployment web)', false]);
  });

  it('plays by itself in a view that takes five seconds to load', async () => {
    const { lab } = await openView();
    await lab.send(createWeb(1));
    await lab.world.clock.advance(5000);
    const messages: GraphReplay[] = [];
    recordReplays(lab, (message) => messages.push(message));
    await lab.world.clock.advance(1000);
    expect(messages[0]?.isFresh).toBe(true);
  });

  it('leaves out what came before the lesson', async () => {
    const { lab, run } = await openView();
    await run(createWeb(1));
    const messages: GraphReplay[] = [];
    recordReplays(lab, (message) => messages.push(message), undefined, lab.world.clock.nowMs());
    await lab.world.clock.advance(1000);
    expect(messages.map(({ replay }) => replay)).toEqual([undefined]);
    expect(await run(createService)).toEqual(messages.at(-1)?.replay);
  });

  it('is only offered to a view that is opened later, also for a moment of the past', async () => {
    const { lab, run } = await openView();
    const { metadata } = await lab.send(createWeb(1));
    const live = await run();
    await run(patchWeb({ spec: { replicas: 2 } }));
    const messages: GraphReplay[] = [];
    recordReplays(lab, (message) => messages.push(message), metadata.resourceVersion);
    await lab.world.clock.advance(1000);
    expect(messages).toEqual([{ type: 'replay', replay: live, isFresh: false }]);
  });
});
