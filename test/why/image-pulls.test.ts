import { expect, it } from 'vitest';
import type { Pod } from '../../src/kubernetes/api/index.ts';
import { type HealthView, type Reason, reasonOf } from '../../src/why/index.ts';
import { tell } from './clinic.ts';
import { expectCause } from './expect-cause.ts';

const node = {
  metadata: { name: 'node-1' },
  spec: {},
  status: {
    conditions: [{ type: 'Ready', status: 'True' }],
    images: [{ names: ['docker.io/library/shop:1', 'docker.io/library/shop:latest'] }],
  },
};

const images = [
  { status: { image: 'me/cart:1', place: 'machine' } },
  { status: { image: 'me/till:latest', place: 'registry' } },
  { status: { image: 'localhost:5000/till:1', place: 'registry' } },
];

function reasonFor(image: string, secret?: string, suggestion = ''): Reason | undefined {
  const view = {
    isOtherCluster: secret !== undefined,
    list: (kind: string) =>
      kind === 'Secret' ? [{ metadata: { name: 'login' } }] : kind === 'DockerImage' ? images : [],
    get: (kind: string) => (kind === 'Node' ? node : undefined),
  } as unknown as HealthView;
  const waiting = { reason: 'ErrImagePull', message: `pull access denied, repository does not exist${suggestion}` };
  const pod = {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      nodeName: 'node-1',
      imagePullSecrets: [{ name: secret }],
      containers: [{ name: 'main', image, imagePullPolicy: 'Always' }],
    },
    status: { phase: 'Pending', containerStatuses: [{ name: 'main', state: { waiting } }] },
  } as unknown as Pod;
  return reasonOf(pod, 'Pod', view);
}

function explain(id: string, ...pull: Parameters<typeof reasonFor>): string | undefined {
  const reason = reasonFor(...pull);
  expect(reason?.id).toBe(id);
  return reason && tell(reason);
}

it('an image that the node has, but may not use', () => {
  expectCause(reasonFor('shop:1'), {
    id: 'image-always-pulled',
    health: 'error',
    object: 'Pod web',
    field: 'spec.containers.0.imagePullPolicy',
    fixes: [{ change: 'Pod web', set: { 'spec.containers.0.imagePullPolicy': 'IfNotPresent' } }],
  });
  explain('image-always-pulled', 'shop');
  explain('image-not-here', 'shop:2');
});

it('a build of Run on a Real Cluster that the node lacks', () =>
  expect(explain('image-build-missing', 'shop:1-drydock-20270101000000000', 'login')).toContain(
    'Drydock built shop:1 on your computer, but this node does not have that build. No registry has its tag.',
  ));

it('a build of Run in the Lab that the user has removed, while the lab has another', () =>
  expect(
    explain(
      'image-build-missing',
      'me/cart:1-drydock-0123456789ab',
      undefined,
      '; your image me/cart:1 is only in Docker',
    ),
  ).toContain('No registry has its tag. Choose “Run in the Lab” again, or type: drydock run'));

it('a mistyped pull secret', () => {
  expectCause(reasonFor('shop:2', 'logni'), {
    id: 'image-unreachable',
    health: 'error',
    object: 'Pod web',
    field: 'spec.imagePullSecrets.0.name',
    fixes: [{ change: 'Pod web', set: { 'spec.imagePullSecrets.0.name': 'login' } }],
  });
});

it('an image of the user without its tag, or only in Docker', () => {
  expectCause(reasonFor('cart', undefined, '; your image cart:1 is on the nodes'), {
    id: 'image-own',
    health: 'error',
    object: 'Pod web',
    field: 'spec.containers.0.image',
    fixes: [
      {
        change: 'Pod web',
        set: { 'spec.containers.0.image': 'cart:1', 'spec.containers.0.imagePullPolicy': 'IfNotPresent' },
      },
    ],
  });
  expectCause(reasonFor('me/cart:1', undefined, '; your image me/cart:1 is only in Docker'), {
    id: 'image-only-in-docker',
    health: 'error',
    object: 'Pod web',
    field: 'Pod web',
  });
});

it.each([
  ['image-only-in-docker', 'cart'],
  ['image-own', 'carts'],
])('%s says that a loaded image needs another pull policy', (id, image) =>
  expect(explain(id, image, undefined, '; your image cart:latest is only in Docker')).toContain(
    '“minikube image load cart:latest”. The pod also needs imagePullPolicy: IfNotPresent.',
  ),
);

it('asks for no push or load that was done after the node’s last try', () => {
  const stale = '; your image me/till:latest is only in Docker';
  expectCause(reasonFor('me/till', undefined, stale), {
    id: 'image-pushed-since',
    health: 'warning',
    object: 'Pod web',
  });
  explain('image-always-pulled', 'shop:1', undefined, '; your image shop:1 is only in Docker');
  explain('image-pushed-since', 'docker.io/me/till:latest');
  expectCause(reasonFor('me/til', undefined, stale), {
    id: 'image-own',
    health: 'error',
    object: 'Pod web',
    field: 'spec.containers.0.image',
    fixes: [{ change: 'Pod web', set: { 'spec.containers.0.image': 'me/till:latest' } }],
  });
});

it.each(['registry:2', 'docker.io/library/registry'])('%s gets the advice that docker gives', (image) => {
  const told = explain('image-not-here', image);
  expect(told).toContain('A registry already works at localhost:5000');
  expect(told).not.toContain('docker build');
});

it('an image that was pushed under the other name of this computer', () =>
  expect(explain('image-pushed-since', '127.0.0.1:5000/till:1')).toContain('is in the registry now'));
