import { expect, it } from 'vitest';
import type { Pod } from '../../src/kubernetes/api/index.ts';
import { type HealthView, reasonOf } from '../../src/why/index.ts';
import { tell } from './clinic.ts';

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

function explain(id: string, image: string, secret?: string, suggestion = ''): string | undefined {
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
  const reason = reasonOf(pod, 'Pod', view);
  expect(reason?.id).toBe(id);
  return reason && tell(reason);
}

it('an image that the node has, but may not use', () => {
  expect(explain('image-always-pulled', 'shop:1')).toMatchInlineSnapshot(`
    "error Pod web (image pull failed)
    The image shop:1 is on the node, but imagePullPolicy: Always asks a registry for it. Always is the default for an image without a tag or with latest. It stays when you add a tag later.
    It is set to: imagePullPolicy: [Always]
    (Change to IfNotPresent) Pod web: spec.containers.0.imagePullPolicy = "IfNotPresent"
    (Open manifest) manifest of Pod at spec.containers.0.imagePullPolicy"
  `);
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
  expect(explain('image-unreachable', 'shop:2', 'logni')).toMatchInlineSnapshot(`
    "error Pod web (image pull failed)
    The image shop:2 cannot be pulled. There is no Secret called “logni”.
    The node says: pull access denied, repository does not exist
    (Change to login) Pod web: spec.imagePullSecrets.0.name = "login"
    (Open manifest) manifest of Pod at spec.imagePullSecrets.0.name"
  `);
});

it('an image of the user without its tag, or only in Docker', () => {
  expect(explain('image-own', 'cart', undefined, '; your image cart:1 is on the nodes')).toMatchInlineSnapshot(`
    "error Pod web (no such image)
    cart has no tag, so the node looks for cart:latest. Did you mean cart:1? It also needs imagePullPolicy: IfNotPresent.
    It is set to: image: [cart]
    (Change to cart:1) Pod web: spec.containers.0.image = "cart:1", spec.containers.0.imagePullPolicy = "IfNotPresent"
    (Open manifest) manifest of Pod at spec.containers.0.image"
  `);
  expect(
    explain('image-only-in-docker', 'me/cart:1', undefined, '; your image me/cart:1 is only in Docker'),
  ).toMatchInlineSnapshot(`
    "error Pod web (image not on node)
    The image me/cart:1 is only in Docker, where the nodes do not look. Bring it to the nodes with “docker push me/cart:1”.
    The node says: pull access denied, repository does not exist; your image me/cart:1 is only in Docker
    (Open manifest) manifest of Pod"
  `);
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
  expect(explain('image-pushed-since', 'me/till', undefined, stale)).toMatchInlineSnapshot(`
    "warning Pod web (waits to pull again)
    The image me/till is in the registry now, and the node will try again. After each failed pull it waits longer, up to 5 minutes. A new pod pulls at once."
  `);
  explain('image-always-pulled', 'shop:1', undefined, '; your image shop:1 is only in Docker');
  explain('image-pushed-since', 'docker.io/me/till:latest');
  expect(explain('image-own', 'me/til', undefined, stale)).toMatchInlineSnapshot(`
    "error Pod web (no such image)
    There is no image called “me/til”. Did you mean me/till:latest?
    It is set to: image: [me/til]
    (Change to me/till:latest) Pod web: spec.containers.0.image = "me/till:latest"
    (Open manifest) manifest of Pod at spec.containers.0.image"
  `);
});

it.each(['registry:2', 'docker.io/library/registry'])('%s gets the advice that docker gives', (image) => {
  const told = explain('image-not-here', image);
  expect(told).toContain('A registry already works at localhost:5000');
  expect(told).not.toContain('docker build');
});

it('an image that was pushed under the other name of this computer', () =>
  expect(explain('image-pushed-since', '127.0.0.1:5000/till:1')).toContain('is in the registry now'));
