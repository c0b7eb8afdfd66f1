import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import {
  buildFrames,
  type DrawnManifest,
  keepWhileBroken,
  layOut,
  manifestToItem,
  nameObject,
  type GraphItem,
  Census,
} from '../../../src/editor/graph/index.ts';
import { drawManifests } from '../../../src/editor/language/draw-manifests.ts';
import { parseManifestFile } from '../../../src/editor/language/documents/document.ts';
import { listManifests } from '../../../src/editor/language/documents/list-manifests.ts';
import { shopText } from '../graph/objects/scenes.ts';

function draw(text: string): readonly DrawnManifest[] {
  const options = { isInChart: false, translate: String, explain: () => '' };
  return drawManifests(text, listManifests(parseManifestFile(text), options).manifests, 'shop').manifests;
}

function boxesOf(items: readonly (GraphItem | undefined)[]) {
  const none = new Set<string>();
  const options = { pinned: none, unfolded: none, isPreview: true, isListed: () => false, isCauseHidden: () => false };
  const frames = buildFrames(new Census(items.flatMap((item) => item ?? [])), options);
  return layOut(frames, 800, { boxHeight: () => 56, textWidth: () => 0 }, () => false).boxes.map(({ box }) => box);
}

it('shows what workloads would make, and calls a reference broken only if it is almost right', () => {
  const boxes = boxesOf(draw(shopText).map(({ item }) => item)).filter(({ form }) => form !== 'object');
  expect(boxes.map(({ kind, name, form }) => `${form} ${kind} ${name}`)).toMatchInlineSnapshot(`
    [
      "planned ReplicaSet web-*",
      "planned Pod web-*",
      "missing Pod app=wbe",
      "unknown Service cart",
      "planned Pod db-*",
      "planned PersistentVolumeClaim data-db-0",
      "planned Job report-*",
      "planned Pod report-*",
      "missing ConfigMap setings",
      "unknown ClusterRole view",
      "person User mina",
    ]
  `);
});

const podText = (metadata: object, container: object = {}): string =>
  `---\n${JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [container] } })}\n`;

it('draws what a file puts into the namespaces of Kubernetes, and takes an empty namespace for none', () => {
  const text = podText({ name: 'a', namespace: 'kube-system' }) + podText({ name: 'b', namespace: '' });
  expect(boxesOf(draw(text).map(({ item }) => item)).map(({ key }) => key)).toEqual([
    'Pod/kube-system/a',
    'Pod/shop/b',
  ]);
});

it('stays small for a huge name, and stops after 2,000 references', () => {
  expect(JSON.stringify(draw(podText({ name: 'n'.repeat(100_000) }))).length).toBeLessThan(2000);
  const envFrom = Array.from({ length: 100 }, (_, index) => ({ configMapRef: { name: `c${index}` } }));
  expect(draw(podText({ name: 'a' }, { envFrom }).repeat(25))).toHaveLength(20);
});

it.each([
  ['apps/v1', 'Deployment', '3', 'none replicas: 3'],
  ['apps/v1', 'Deployment', '"3"', 'warning replicas: "3"'],
  ['apps/v1', 'Deployment', '-1', 'warning replicas: -1'],
  ['apps/v1', 'deployment', '3', 'warning unknown kind'],
  ['v1', 'Deployment', '3', 'warning unknown kind'],
  ['example.com/v1', 'Deployment', '3', 'none undefined'],
])(
  'says of %s %s with replicas: %s what is written, and warns of a mistake',
  (apiVersion, kind, replicas, expected) => {
    const item = draw(`apiVersion: ${apiVersion}\nkind: ${kind}\nspec: {replicas: ${replicas}}`)[0]?.item;
    const caption = item?.details?.caption;
    expect(`${caption?.health} ${caption?.text?.values?.[0] ?? caption?.text?.text}`).toBe(expected);
  },
);

it('knows the lines of each manifest', () => {
  expect(
    draw(shopText)
      .slice(0, 2)
      .map(({ firstLine, lastLine }) => [firstLine, lastLine]),
  ).toEqual([
    [1, 3],
    [5, 7],
  ]);
});

it('keeps the box of a manifest while it is broken', () => {
  const before = draw(shopText);
  const now = keepWhileBroken(before, draw(shopText.replace('replicas: 2', 'replicas: [2')));
  expect(now.filter(({ isBroken }) => isBroken).map(({ item }) => item?.uid)).toEqual(['Deployment/shop/web']);
  expect(now.map(({ item }) => item)).toEqual(before.map(({ item }) => item));
});

it('draws a manifest with any value in any field', async () => {
  const manifests = parseAllDocuments(shopText).map((document) => document.toJS());
  /** Replaces the value with this number, counted in the order of the text. */
  const withValue = (manifest: object, place: number, value: unknown) =>
    JSON.parse(JSON.stringify(manifest, (_, old) => (place-- === 0 ? value : old)));
  const check = fc.property(fc.nat(30), fc.jsonValue({ maxDepth: 2 }), (place, value) => {
    const items = manifests.map((manifest) =>
      manifestToItem(withValue(manifest, place, value), nameObject(manifest.kind, 'shop', manifest.metadata.name)),
    );
    expect(boxesOf(items).filter(({ form }) => form === 'object')).toHaveLength(manifests.length - 1); // a Namespace is a frame
  });
  await fc.assert(check, { seed: Number(process.env['SEED'] ?? 1), numRuns: 200 });
});
