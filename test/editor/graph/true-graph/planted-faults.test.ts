// @module-tag rest
// @module-tag virtual-time
import { expect, it, vi } from 'vitest';
import { describeFinding } from '../../../../scripts/lesson/true-graph/compare-claims.ts';
import { GraphCheck } from '../../../../scripts/lesson/true-graph/graph-check.ts';
import { createObjectStore } from '../../../../src/editor/extension/cluster/connection/object-store.ts';
import type { LabSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { withFields } from '../../../../src/editor/practice/fields.ts';
import type { KubernetesObject } from '../../../../src/kubernetes/api/index.ts';
import { createClient, type Transport } from '../../../../src/kubernetes/client/index.ts';
import { readManifestDocuments } from '../../../../src/formats/index.ts';
import { readSourceFiles } from '../../../support/source-files.ts';
import { buildProgram } from '../../../support/program.ts';
import { buildCluster, inNewLab } from './build-cluster.ts';
import type { Manifest } from './generate-cluster.ts';

vi.setConfig({ testTimeout: 240_000 });
const program = await buildProgram();

const cluster = `
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec: {containers: [{name: web, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: of-web}
spec: {podSelector: {matchLabels: {app: web}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: of-db}
spec: {podSelector: {matchLabels: {app: db}}}
`;

/** The graph is fed objects of this resource, whose names start like this, with other fields. */
interface PlantedFault {
  readonly name: string;
  readonly resource: string;
  readonly prefix: string;
  readonly fields: Readonly<Record<string, unknown>>;
  readonly findings: readonly string[];
}

const inBothTabs = (finding: string): readonly string[] => [`apps: ${finding}`, `objects: ${finding}`];

const faults: readonly PlantedFault[] = [
  {
    name: 'a line that is dropped',
    resource: 'networkpolicies',
    prefix: 'of-web',
    fields: { 'spec.podSelector.matchLabels.app': 'db' },
    findings: inBothTabs('missing fine covers line: NetworkPolicy default/of-web covers Pod default/web'),
  },
  {
    name: 'a line that is added',
    resource: 'networkpolicies',
    prefix: 'of-db',
    fields: { 'spec.podSelector.matchLabels.app': 'web' },
    findings: inBothTabs('extra fine covers line: NetworkPolicy default/of-db covers Pod default/web'),
  },
  {
    name: 'a wrong state',
    resource: 'endpointslices',
    prefix: 'web-',
    fields: { 'endpoints.0.conditions.ready': false },
    findings: ['apps: fine sends line drawn as idle: Service default/web sends Pod default/web'],
  },
  {
    name: 'a wrong word',
    resource: 'pods',
    prefix: 'web',
    fields: { 'metadata.deletionTimestamp': '2020-01-01T00:00:00Z' },
    findings: inBothTabs('wrong pod status: Pod default/web has "Running", but is drawn with "Terminating"'),
  },
  {
    name: 'a wrong number',
    resource: 'pods',
    prefix: 'web',
    fields: { 'status.containerStatuses.0.restartCount': 7 },
    findings: ['apps: wrong pod restarts: Pod default/web has 0, but is drawn with 7'],
  },
];

it.each(faults)('finds $name in what the graph is fed', (fault) =>
  inNewLab(program, async (session) => {
    await buildCluster(session, { manifests: [...readManifestDocuments(cluster)] as Manifest[], changes: [] });
    const objects = createObjectStore(
      createClient(withFault(session.transport, fault)),
      session.clock,
      () => undefined,
    );
    const honest = await findAll(session, session);
    const planted = await findAll(session, { ...session, objects });
    objects.dispose();

    expect(planted.filter((finding) => !honest.includes(finding))).toEqual(expect.arrayContaining([...fault.findings]));
  }),
);

it('has only one file that reads the graph', () => {
  const readers = readSourceFiles('scripts')
    .filter(({ path }) => path.startsWith('scripts/lesson/true-graph/'))
    .filter(({ text }) => /src\/editor\/graph|views\/graph|webview\//.test(text));
  expect(readers.map(({ path }) => path)).toEqual(['scripts/lesson/true-graph/graph-claims.ts']);
});

async function findAll(session: LabSession, fed: LabSession): Promise<readonly string[]> {
  const check = new GraphCheck(session, { fed });
  await session.clock.sleep(1000);
  const findings = await check.compare().finally(() => check.dispose());
  return findings.map(describeFinding);
}

/** The store reads all objects from watches. */
function withFault(transport: Transport, { resource, prefix, fields }: PlantedFault): Transport {
  const falsify = (object: KubernetesObject): KubernetesObject =>
    object.metadata.name?.startsWith(prefix) ? (withFields(object, fields) as KubernetesObject) : object;
  return {
    request: (request) => transport.request(request),
    watch: (request, sink) =>
      transport.watch(request, {
        onEvents: (events) =>
          sink.onEvents(
            request.resource === resource
              ? events.map((event) => ({ ...event, object: falsify(event.object) }))
              : events,
          ),
        onClose: (error) => sink.onClose(error),
      }),
  };
}
