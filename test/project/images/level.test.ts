import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { bytesBelow, createSavedProject } from './many-saves.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const home = temporaryFolder();
const lab = await startLabInProcess(path.join(home, 'lab'), { persistent: true });
afterAll(() => lab.stop());
await lab.ready;
const kubeconfig = path.join(home, 'kubeconfig');
writeFileSync(kubeconfig, lab.kubeconfig);

it('keeps builds and blobs level over several saves, and can still roll back on a new node', async () => {
  const app = 'FROM nginx\nCOPY --from=check /version /';
  const { save, counts, type } = createSavedProject(kubeconfig, app, { historyMax: 1, hasChart: false });
  const blobBytes = () => bytesBelow(path.join(home, 'lab', 'docker', 'blobs'));
  const paddingBytes = 100_000;
  for (const version of [1, 2, 3]) await save(version, { paddingBytes });
  const { builds, steps } = await counts();
  const bytes = blobBytes();
  expect(builds).toBeLessThanOrEqual(3);

  await save(4, { paddingBytes, hasMistake: true });
  for (const version of [5, 6]) await save(version, { paddingBytes });
  await expect.poll(counts).toMatchObject({ builds, steps, buildsOnNodes: builds });
  expect(blobBytes() - bytes).toBeLessThan(paddingBytes);

  const machine = path.join(home, 'machine.yaml');
  writeFileSync(machine, 'apiVersion: lab.drydock.dev/v1alpha1\nkind: Machine\nmetadata: { name: node-2 }');
  await type(`kubectl apply -f ${machine}`);
  await type('kubectl cordon node-1');
  await type('kubectl rollout undo deployment/api');
  await type('kubectl rollout status deployment/api');
  await expect.poll(() => type('kubectl get pods -l app=api -o jsonpath={..nodeName}')).toBe('node-2');
  expect(await type('kubectl exec deployment/api -- head -c 60 /version')).toContain('// 5 ');
});
