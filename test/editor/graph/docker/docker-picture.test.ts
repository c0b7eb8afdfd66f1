import { expect, it } from 'vitest';
import { findDockerCard, toDockerPicture } from '../../../../src/editor/graph/index.ts';
import { parseGraphPanelMessage } from '../../../../src/editor/protocol/index.ts';
import { container, overview, podWith, stack, twoBuilds } from './scenes.ts';

it('puts each stack above its base, and beside its entry in the registry', () => {
  const { rows } = toDockerPicture(twoBuilds, []);
  expect(rows.map((row) => [row.stack?.id, ...row.transfers, ...row.registryNames].join(' '))).toEqual([
    'kubia:v2',
    'kubia:v1 push me/kubia:v1',
    'common',
    'node:24 pull node:24',
    'alpine:latest pull alpine:latest',
  ]);
});

it('leads a pod to the image that it runs, also after its tag has moved', () => {
  const state = overview({
    stacks: [
      stack('new', { names: ['me/app:latest'] }),
      stack('old', { names: [] }),
      stack('local:1'),
      stack('loaded:1', { namesOnNodes: ['loaded:1'] }),
    ],
    pushed: [
      { name: 'me/app:latest', digest: 'sha256:new' },
      { name: 'me/removed:1', digest: 'sha256:removed' },
    ],
  });
  const { rows } = toDockerPicture(state, [
    podWith('a', 'node-1', 'me/app', 'old'),
    podWith('b', 'node-2', 'docker.io/me/app', 'new'),
    podWith('c', 'node-2', 'local:1'),
    podWith('d', 'node-3', 'loaded:1', 'loaded:1'),
    podWith('e', 'node-3', 'me/removed:1', 'removed'),
    podWith('initializing', 'node-1', 'me/app', undefined, 'PodInitializing'),
    podWith('other', 'node-3', 'nginx', 'nginx'),
    podWith('invalid', 'node-3', 'No Image'),
  ]);
  expect(
    rows.flatMap(({ digest, nodes }) => nodes.map((use) => `${digest} ${use.via} ${use.node} ${use.pods}`)),
  ).toEqual([
    'sha256:new pull node-2 b',
    'sha256:old kept node-1 a',
    'sha256:local:1 waiting node-2 c',
    'sha256:loaded:1 load node-3 d',
    'sha256:removed pull node-3 e',
  ]);
});

it('counts the pods and nodes that it leaves out', () => {
  const pods = Array.from({ length: 1000 }, (_, at) => podWith(`p${at}`, `n${at % 10}`, 'me/kubia:v1', 'kubia:v1'));
  const row = toDockerPicture(twoBuilds, pods).rows[1];
  expect([row?.nodes[0], row?.omittedNodes]).toEqual([
    { node: 'n0', via: 'pull', pods: ['p0', 'p10'], podCount: 100 },
    6,
  ]);
});

it('frames containers by project and user-defined network, and keeps empty networks', () => {
  const containers = [
    container('store', 'redis', { networks: ['bridge', 'backend'] }),
    container('stranger', 'redis'),
    container('friend', 'redis', { networks: ['backend'] }),
    container('shop-web-1', 'nginx', { networks: ['backend'], project: 'shop' }),
  ];
  const { groups } = toDockerPicture(overview({ containers, networks: ['backend', 'unused'] }), []);
  expect(groups.map((group) => [group.project, group.network, ...group.containers.map(({ name }) => name)])).toEqual([
    [undefined, 'unused'],
    [undefined, 'backend', 'store', 'friend'],
    [undefined, 'bridge', 'stranger'],
    ['shop', 'backend', 'shop-web-1'],
  ]);
});

it.each([
  ['DockerImage', 'machine:me~kubia:v1', 'image/kubia:v1'],
  ['DockerImage', 'registry:me~kubia:v1', 'registry/sha256:kubia:v1'],
  ['DockerImage', 'registry:kubia:v2', undefined],
  ['DockerContainer', 'old', 'container/old'],
  ['DockerContainer', 'gone', undefined],
  ['DockerVolume', 'notes', 'volume/notes'],
  ['DockerNetwork', 'shop_default', 'network/shop_default'],
])('finds the card of the %s %s', (kind, name, key) => {
  expect(findDockerCard(toDockerPicture(twoBuilds, []), { apiVersion: '', kind, name })).toBe(key);
});

it.each(['a; rm b', '--help', '$(id)', 'a\nb'])('runs no command for a container called %j', (name) => {
  expect(() => parseGraphPanelMessage({ type: 'containerAction', action: 'logs', name })).toThrow(
    'name of a container',
  );
});
