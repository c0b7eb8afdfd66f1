import { execFile, spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { type ClusterSession, connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import {
  createReleaseRunner,
  type ReleaseThread,
  type RunReleaseJob,
  startReleaseThread,
} from '../../src/editor/extension/editing/releases/release-thread.ts';
import type { ChartSource } from '../../src/formats/messages/index.ts';
import { planApply } from '../../src/project/apply/index.ts';
import { createNodeFiles } from '../../src/tools/shared/index.ts';
import { buildProgram, startBuiltCluster } from './built-cluster.ts';
import { helmHomes } from './helm.ts';
import { costRow, middleOf, type Row } from './row.ts';

const rounds = 5;
const template = `{{- range $at := until (int .Values.count) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-{{ $at }}
data:
  greeting: {{ $.Values.greeting | quote }}
{{- end }}
`;

/** Measures Apply of a chart up to its last write, without a window. Compares it with the real Helm, if there is one. */
export async function measureRelease(folder: string): Promise<Row[]> {
  const { cli, environment, cluster } = await startBuiltCluster(folder);
  const threads: ReleaseThread[] = [];
  const startThread = (): ReleaseThread => {
    const thread = startReleaseThread(path.dirname(cli));
    threads.push(thread);
    return thread;
  };
  const newRunner = () => createReleaseRunner(startThread, { schedule: () => ({ dispose: () => undefined }) });
  const helm = process.env.HELM ?? 'helm';
  const options = { env: { ...environment, ...helmHomes(folder) } };
  const hasHelm = spawnSync(helm, ['version'], options).status === 0;
  let session: ClusterSession | undefined;
  try {
    await buildProgram(folder, ['release-worker']);
    const lab = await connectSession(environment.KUBECONFIG, 30_000, () => undefined);
    session = lab;
    let releases = 0;
    const time = async (install: (release: string) => Promise<unknown>): Promise<number> => {
      const times: number[] = [];
      while (times.length < rounds) {
        const started = performance.now();
        await install(`app-${++releases}`);
        times.push(performance.now() - started);
      }
      return middleOf(times);
    };

    const rows: Row[] = [];
    const running = newRunner();
    for (const count of [20, 200]) {
      const chart = await writeChart(path.join(folder, `chart-${count}`), count);
      const sourceOf = (release: string): ChartSource => ({ type: 'chart', folder: chart, release, valuesFiles: [] });
      const real = (release: string) => promisify(execFile)(helm, ['upgrade', '--install', release, chart], options);
      const peer = hasHelm ? await time(real) : null;
      const id = `Apply of a chart with ${count} new objects, to the last write, beside the real helm upgrade --install`;
      rows.push(costRow(id, await time((release) => apply(running, lab, sourceOf(release))), 'ms', peer));
      const first = await time((release) => apply(newRunner(), lab, sourceOf(release)));
      rows.push(costRow(`The same with ${count} objects, if Helm's thread has to start`, first, 'ms', peer));
    }
    return rows;
  } finally {
    await Promise.all(threads.map((thread) => thread.terminate()));
    session?.dispose();
    cluster.kill();
  }
}

async function writeChart(folder: string, count: number): Promise<string> {
  await mkdir(path.join(folder, 'templates'), { recursive: true });
  await writeFile(path.join(folder, 'Chart.yaml'), 'apiVersion: v2\nname: app\nversion: 1.0.0\n');
  await writeFile(path.join(folder, 'values.yaml'), `count: ${count}\ngreeting: hello\n`);
  await writeFile(path.join(folder, 'templates', 'settings.yaml'), template);
  return folder;
}

/** The steps of `applyRelease` for a chart that needs no question. */
async function apply(runJob: RunReleaseJob, lab: ClusterSession, source: ChartSource): Promise<void> {
  const place = { files: createNodeFiles(source.folder), transport: lab.transport, namespace: 'default' };
  const prepared = await runJob(place, 'prepareRelease', source, []);
  if ('failure' in prepared) throw new Error(prepared.failure.message);
  const items = prepared.objects.map(({ body }) => ({ body: { ...body }, serverSideManager: 'helm' }));
  const { steps } = await planApply(lab, items);
  if (steps.some(({ type }) => type !== 'accepted')) throw new Error('the plan has refused an object');
  await runJob({ ...place, command: 'helm install' }, 'writeRelease', prepared.draft, {});
}
