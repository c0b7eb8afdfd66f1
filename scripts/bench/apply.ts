import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { stringify } from 'yaml';
import { type ClusterSession, connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { planApply, writePlan } from '../../src/project/apply/index.ts';
import { renderSource } from '../../src/project/index.ts';
import { createNodeMachine } from '../../src/tools/shared/index.ts';
import { startBuiltCluster } from './built-cluster.ts';
import { costRow, middleOf, type Row } from './row.ts';

const rounds = Number(process.env['ROUNDS'] ?? 5);

/** Applies a folder's kustomization. */
type Apply = (folder: string, ...flags: string[]) => Promise<unknown>;

/**
 * Measures an apply of new objects, from the kustomization on disk to the last write. Compares it with the real kubectl,
 * if the PATH has one. Apply runs the editor's code in this process, without VS Code and its language server.
 */
export async function measureApply(folder: string): Promise<Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(folder);
  const run = (program: string, ...args: string[]) => promisify(execFile)(program, args, { env: environment });
  const hasReal = spawnSync('kubectl', ['version', '--client'], { env: environment }).status === 0;
  const real: Apply | undefined = hasReal
    ? (overlay, ...flags) => run('kubectl', 'apply', '-k', overlay, ...flags)
    : undefined;

  let count = 0;
  const time = async (apply: Apply, objects: readonly object[], flags: readonly string[]): Promise<number> => {
    const overlay = await writeOverlay(folder, `apply-${++count}`, objects);
    const started = performance.now();
    await apply(overlay, ...flags);
    return performance.now() - started;
  };
  const compare = async (
    id: string,
    ours: Apply,
    objects: readonly object[],
    times: number,
    ...flags: string[]
  ): Promise<Row> => {
    const samples = { ours: [] as number[], real: [] as number[] };
    for (let round = 0; round < times; round++) {
      samples.ours.push(await time(ours, objects, flags));
      if (real !== undefined) samples.real.push(await time(real, objects, flags));
    }
    return costRow(id, middleOf(samples.ours), 'ms', hasReal ? middleOf(samples.real) : null);
  };

  let session: ClusterSession | undefined;
  try {
    const connected = await connectSession(environment.KUBECONFIG, 30_000, () => undefined);
    session = connected;
    const editor: Apply = (overlay) => applyAsEditor(connected, overlay);
    const builtIn: Apply = (overlay, ...flags) =>
      run(process.execPath, cli, 'kubectl', 'apply', '-k', overlay, ...flags);
    await compare('loads the code and fills the caches', editor, appObjects(20), 1);
    const rows: Row[] = [];
    for (const size of [20, 200]) {
      const id = `Apply of ${size} new objects, to the last write, beside the real kubectl apply -k`;
      rows.push(await compare(id, editor, appObjects(size), rounds));
    }
    const maps = Array.from({ length: 2000 }, (_, at) => configMap(`map-${at}`));
    // Without validation, the real kubectl is at its fastest.
    const id = 'kubectl apply -k --validate=false of 2,000 new ConfigMaps, beside the real one';
    return [...rows, await compare(id, builtIn, maps, Math.min(rounds, 3), '--validate=false')];
  } finally {
    session?.dispose();
    cluster.kill('SIGTERM');
    await once(cluster, 'exit');
  }
}

async function applyAsEditor(session: ClusterSession, folder: string): Promise<void> {
  const rendering = await renderSource(createNodeMachine(), { type: 'kustomization', folder });
  assert.ok('objects' in rendering);
  const plan = await planApply(
    session,
    rendering.objects.map((body) => ({ body })),
  );
  const written = await writePlan(session, plan, { refused: 'skip', commandOf: () => 'kubectl apply' });
  assert.deepEqual(new Set(written.map(({ result }) => result)), new Set(['created']));
}

/** Writes a base with the objects, and an overlay that puts them into a new namespace. Returns the overlay's folder. */
async function writeOverlay(folder: string, name: string, objects: readonly object[]): Promise<string> {
  const files = {
    'base/kustomization.yaml': [{ resources: ['objects.yaml'] }],
    'base/objects.yaml': objects,
    'overlay/kustomization.yaml': [{ namespace: name, resources: ['../base', 'namespace.yaml'] }],
    'overlay/namespace.yaml': [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }],
  };
  for (const [file, documents] of Object.entries(files)) {
    const target = path.join(folder, name, file);
    await mkdir(path.dirname(target), { recursive: true });
    await writeFile(target, documents.map((each) => stringify(each, { aliasDuplicateObjects: false })).join('---\n'));
  }
  return path.join(folder, name, 'overlay');
}

const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { name } });

/** With the Namespace, so many objects. The Deployments have no pods, which would slow down the later rounds. */
function appObjects(size: number): readonly object[] {
  return Array.from({ length: size - 1 }, (_, at) => {
    const name = `app-${Math.floor(at / 3)}`;
    const labels = { app: name };
    if (at % 3 === 0) return configMap(name);
    if (at % 3 === 1)
      return {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name },
        spec: { selector: labels, ports: [{ port: 80 }] },
      };
    const containers = [{ name: 'web', image: 'nginx:1.27', envFrom: [{ configMapRef: { name } }] }];
    const template = { metadata: { labels }, spec: { containers } };
    const spec = { replicas: 0, selector: { matchLabels: labels }, template };
    return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec };
  });
}
