/**
 * Opens labs that a release has migrated from an earlier format. They have that release's format, so what the
 * migrations have stored must work without them. test/long/released-data.test.ts records the labs.
 */
import { expect, it } from 'vitest';
import { buildProgram } from '../support/program.ts';
import { checkObjects, checkPastAndBackup, checkTools } from './check-lab.ts';
import { releasesSince } from './releases.ts';
import { StoredLab } from './stored-lab.ts';

const today = await buildProgram();

it.each(releasesSince('64255d3e'))('a lab that %s has migrated opens whole', { timeout: 120_000 }, async (release) => {
  const lab = new StoredLab(today).unpack(release, 'migrated-lab.tar.gz');
  await lab.start(today);
  await checkObjects(lab);
  await checkTools(lab);

  await lab.run('kubectl scale deployment metallb pinned --replicas=2');
  await lab.run('kubectl rollout status deployment/pinned');
  expect(await lab.run('kubectl exec deploy/pinned -- cat /etc/alpine-release')).toMatch(/^3\.20\./);
  const addOn = () => lab.run('kubectl get pods -l app=metallb -o jsonpath={..conditions[*].reason}');
  await expect.poll(addOn).toBe('SchedulingGated SchedulingGated');
  expect(await lab.run('helm uninstall failed')).toBe('release "failed" uninstalled\n');
  await checkPastAndBackup(lab);
});
