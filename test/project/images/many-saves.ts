import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { ProjectSource } from '../../../src/formats/messages/index.ts';
import { runProject } from '../../../src/project/run/index.ts';
import { createRunHost } from '../../../src/project/run/run-host.ts';
import { runHere } from '../../support/run-here.ts';
import { createFolder } from './image-project.ts';

const workload = (kind: string, name: string, historyMax: number): string => `apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name} }
spec:
  revisionHistoryLimit: ${historyMax}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{ name: main, image: shop-${name} }]
`;

const job = `apiVersion: batch/v1
kind: Job
metadata: { name: seed }
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: shop-api, command: [wc, /version], envFrom: [{ configMapRef: { name: settings } }] }]
`;

/**
 * A project whose every save changes two images and a generated ConfigMap: a Deployment and a Job in a kustomization,
 * and a StatefulSet in a chart. `app` is the end of the first image's Dockerfile, which may run /version.
 */
export function createSavedProject(kubeconfig: string, app: string, { historyMax = 10, hasChart = true } = {}) {
  const env = { KUBECONFIG: kubeconfig, DRYDOCK_KUBECONFIG: kubeconfig, LANG: 'C' };
  const files = {
    'api/Dockerfile': `FROM busybox AS check\nCOPY version /\nRUN grep -q listen /version\n${app}`,
    'web/Dockerfile': 'FROM nginx\nCOPY version /usr/share/nginx/html/\n',
    'k8s/api.yaml': `${workload('Deployment', 'api', historyMax)}---\n${job}`,
    'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'chart/templates/web.yaml': workload('StatefulSet', 'web', historyMax),
  };
  const { root, write, machine } = createFolder(files, env);
  const host = createRunHost(machine);
  onTestFinished(host.dispose);
  const sources: readonly ProjectSource[] = [
    { type: 'kustomization', folder: path.join(root, 'k8s') },
    { type: 'chart', folder: path.join(root, 'chart'), release: 'web', valuesFiles: [] },
  ];
  const request = { root, sources: hasChart ? sources : sources.slice(0, 1) };
  const run = async () =>
    (await runProject(host, request, { onEvent: () => undefined, ask: async () => undefined })).outcome;

  async function type(line: string): Promise<string> {
    const { exitCode, output } = await runHere(line.split(' '), { cwd: root, env, startMs: 0 });
    expect(exitCode, output).toBe(0);
    return output;
  }
  const count = async (line: string, pattern = /./) =>
    (await type(line)).split('\n').filter((each) => pattern.test(each)).length;

  return {
    type,
    /** Saves and runs a version. With `hasMistake`, its build fails. */
    async save(version: number, { hasMistake = false, paddingBytes = 0 } = {}): Promise<void> {
      const code = hasMistake ? '' : "require('http').createServer().listen(8080);";
      const text = `${code} // ${version} ${'x'.repeat(paddingBytes)}`;
      for (const image of ['api', 'web']) write(`${image}/version`, text);
      const generator = `configMapGenerator: [{ name: settings, literals: [V=${version}] }]`;
      write('k8s/kustomization.yaml', `resources: [api.yaml]\n${generator}`);
      expect(await run()).toMatchObject({ type: hasMistake ? 'failed' : 'ready' });
    },
    /** What each save adds to, unless something removes it. */
    async counts() {
      const onNodes = await type('kubectl get nodes -o jsonpath={..images[*].names[*]}');
      return {
        builds: await count('docker images', /-drydock-/),
        steps: await count('docker images --all --quiet'),
        buildsOnNodes: new Set(onNodes.match(/\S+-drydock-\S+/g)).size,
        revisions: await count('kubectl get secrets -l owner=helm -o name'),
        objects: await count('kubectl get replicasets,controllerrevisions,configmaps,jobs -o name'),
      };
    },
  };
}

/** The size of all files below a folder. One that goes meanwhile does not count. */
export function bytesBelow(folder: string): number {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => statSync(path.join(folder, name), { throwIfNoEntry: false }))
    .reduce((sum, facts) => sum + (facts?.isFile() ? facts.size : 0), 0);
}
