import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { beforeAll, expect, it } from 'vitest';
import { type LabProcess, spawnLab } from '../../support/spawned-lab.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ourKubectl } from './kubectl.ts';

const folder = temporaryFolder();
let program: Program;
let cluster: LabProcess;
async function kubectl(line: string): Promise<string> {
  const env = { HOME: folder, KUBECONFIG: cluster.kubeconfig };
  const { stdout } = await promisify(execFile)(process.execPath, [ourKubectl(program).path, ...line.split(' ')], {
    env,
  });
  return stdout.trim();
}

beforeAll(async () => {
  program = await buildProgram();
  cluster = await spawnLab(program, folder);
});

it('shows a deleted object as it was at a revision', async () => {
  const revision = await kubectl(
    'create configmap old --from-literal=colour=blue -o jsonpath={.metadata.resourceVersion}',
  );
  await kubectl('delete configmap old');
  expect(await kubectl(`get configmap old --at-revision=${revision} -o jsonpath={.data.colour}`)).toBe('blue');
  expect(await kubectl(`get configmaps --at-revision=${revision} -o jsonpath={..colour}`)).toBe('blue');
  expect(await kubectl(`describe configmap old --at-revision=${revision}`)).toMatch(/^colour:\n----\nblue$/m);
});

it('computes ages from the time of a cluster that is ahead', async () => {
  const speed = (times: number) => kubectl(`patch clock cluster --type merge -p {"spec":{"speed":${times}}}`);
  expect(await speed(20)).toBe('clock.lab.drydock.dev/cluster patched');
  const aheadMs = async () =>
    Date.parse(await kubectl('create configmap now --dry-run=server -o jsonpath={.metadata.creationTimestamp}')) -
    Date.now();
  await expect.poll(aheadMs).toBeGreaterThan(9000);
  await speed(1);
  await kubectl('create configmap new');
  expect(await kubectl('get configmap new --server-print=false --no-headers')).toMatch(/^new +\d+s$/);
});
