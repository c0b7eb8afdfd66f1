import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { hasUnappliedChanges } from '../../../../../src/editor/extension/cluster/apply/unapplied-changes.ts';
import { editsBy } from './manifest-edits.ts';

interface Tools {
  kubectl(...args: string[]): Promise<string>;
  fileOf(manifest: object): string;
  read(manifest: object): Promise<any>;
  comparable(object: unknown): unknown;
}

const asHelm = ({ metadata, ...rest }: any) => ({
  ...rest,
  metadata: {
    ...metadata,
    labels: { ...metadata.labels, 'app.kubernetes.io/managed-by': 'Helm' },
    annotations: { ...metadata.annotations, 'meta.helm.sh/release-name': 'a' },
  },
});
const containers = (more: object = {}) => [{ name: 'c', image: 'nginx', ...more }];
const pod = (more: object, spec: object = {}) => ({ spec: { containers: containers(more), ...spec } });
const job = (more: object) => ({ spec: { suspend: true, template: pod(more, { restartPolicy: 'Never' }) } });
const limit = (cpu: unknown) => ({ resources: { limits: { cpu } } });
const tolerations = [{ key: 'a' }];
const dns = [
  { name: 'a', port: 53 },
  { name: 'b', port: 53, protocol: 'UDP' },
];

/** What is applied, the same in other words, and changes. */
const cases: readonly (readonly [string, string, ...unknown[]])[] = [
  [
    'v1',
    'Pod',
    pod(limit(0.5), { tolerations }),
    pod(limit('500m'), { tolerations, hostPID: false, restartPolicy: 'Always' }),
    pod(limit(0.5)),
    pod({}, { tolerations }),
  ],
  [
    'batch/v1',
    'Job',
    job({ args: ['a', 'b'] }),
    { ...job({ args: ['a', 'b'] }), status: {} },
    job({ args: ['b', 'a'] }),
    job({ args: ['a'] }),
    job({ args: ['a', 'b'], typo: 1 }),
    job({ args: 1 }),
  ],
  ['v1', 'Secret', { stringData: { a: '1', b: '2' } }, { data: { a: 'MQ==', b: 'Mg==' } }, { stringData: { a: '1' } }],
  [
    'v1',
    'Service',
    { spec: { ports: dns } },
    { spec: { type: 'ClusterIP', ports: dns } },
    { spec: { ports: dns.slice(0, 1) } },
  ],
  [
    'networking.k8s.io/v1',
    'NetworkPolicy',
    { spec: { podSelector: {}, ingress: [{}] } },
    { spec: { ingress: [{}] } },
    { spec: { podSelector: {} } },
  ],
];

/** The row above a manifest knows of changes, however its object came into the cluster. */
export function itFindsChanges({ kubectl, fileOf, read, comparable }: Tools, numRuns: number): void {
  let count = 0;
  const send = (manifest: object, ...args: string[]) => kubectl(...args, '-f', fileOf(manifest));
  const ways: Record<string, (manifest: any) => Promise<unknown>> = {
    apply: (manifest) => send(manifest, 'apply'),
    create: (manifest) => send(manifest, 'create'),
    replace: async (manifest) => {
      await send(manifest, 'apply');
      const flags = manifest.kind === 'Job' ? ['--force'] : [];
      // It conflicts if a controller writes the status at the same moment.
      await vi.waitFor(() => send(manifest, 'replace', ...flags), 30_000);
    },
    serverSide: (manifest) => send(manifest, 'apply', '--server-side'),
    helm: (manifest) => send(asHelm(manifest), 'create', '--field-manager=helm'),
  };

  it('finds changes if, and only if, the server makes another object of the edited manifest', async () => {
    const property = fc.property(editsBy(Object.keys(ways)), async (edits) => {
      const name = `edited-${++count}`;
      const all = edits.map(({ manifest }) => ({ ...manifest, metadata: { ...manifest.metadata, name } }));
      const stored = [];
      for (const manifest of all)
        stored.push(
          await send(manifest, 'create', '--dry-run=server', '-o=json').then(
            (text) => JSON.stringify(comparable(JSON.parse(text.slice(text.indexOf('{\n'))))),
            () => undefined,
          ),
        );
      fc.pre(stored[0] !== undefined);
      await ways[edits[0]!.by]!(all[0]);
      const [live, first] = [await read(all[0]), stored[0]];
      expect(all.map((manifest) => hasUnappliedChanges(manifest, live))).toEqual(stored.map((one) => one !== first));
    });
    await fc.assert(property, { numRuns, seed: 1, endOnFailure: true });
  });

  it.each(Object.keys(ways))('finds deleted fields after %s, but no defaults and no fields of others', async (way) => {
    for (const [apiVersion, kind, ...versions] of cases) {
      if (way === 'replace' && kind === 'Pod') continue; // it would wait for the pod to end
      const metadata = { name: `edited-${++count}` };
      const all = versions.map((fields) => ({ apiVersion, kind, metadata, ...(fields as object) }));
      await ways[way]!(all[0]);
      await kubectl('label', kind, metadata.name, 'by=hand');
      const live = await read(all[0]!);
      expect(
        all.map((manifest) => hasUnappliedChanges(manifest, live)),
        kind,
      ).toEqual(all.map((_, at) => at > 1));
    }
  });

  it('takes the defaults of a LimitRange for no change', async () => {
    const manifest = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'limited' }, ...pod({}) };
    await send(manifest, 'create');
    const live = await read(manifest);
    // Admission comes after managedFields are written.
    const spec = { ...live.spec, containers: [{ ...live.spec.containers[0], ...limit('1') }] };
    expect(hasUnappliedChanges(manifest, { ...live, spec })).toBe(false);
  });

  it("takes a custom kind's defaults for no change", async () => {
    const hat = (spec: object) => ({
      apiVersion: 'shop.example.com/v1',
      kind: 'Hat',
      metadata: { name: 'sized' },
      spec,
    });
    await send(hat({ size: 1 }), 'create');
    const live = await read(hat({}));
    const schema = (size: number) => ({ properties: { spec: { properties: { size: { default: size } } } } });
    expect([1, 2].map((size) => hasUnappliedChanges(hat({}), live, schema(size)))).toEqual([false, true]);
  });
}
