import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import { copyPythonFiles } from '../../../scripts/python/python-files.ts';
import { createPackages } from '../../../src/platform/real/index.ts';
import { createLab } from '../../nodes/containers/lab.ts';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A lab that runs Python, for the tests of one file. With an environment, its pip downloads as that says. */
export function usePython(environment?: NodeJS.ProcessEnv) {
  const folder = temporaryFolder();
  const built = process.env['DRYDOCK_TEST_DIST'];
  const dist = built ?? folder;
  const packages = createPackages({
    cacheFolder: folder,
    scratchFolder: folder,
    downloads: environment !== undefined,
    environment: environment ?? {},
  });
  const lab = createLab({
    processFiles: { preloadPath: join(dist, 'pod-preload.js'), rootFolder: join(folder, 'pods'), packages },
  });
  const pods: string[] = [];
  beforeAll(async () => {
    if (built !== undefined) return;
    await buildParts(['python/python'], join(dist, 'python'));
    await copyPythonFiles(join(dist, 'python'));
  }, 300_000);
  afterAll(async () => {
    for (const pod of pods) await lab.runtime.removePodSandbox(pod);
  });

  const run: typeof lab.run = async (...args) => {
    const started = await lab.run(...args);
    pods.push(started.sandbox.id);
    return started;
  };
  /** Starts a container that waits. Returns a function that runs a script in it, and resolves with all it prints. */
  const shell = async (config: Partial<Parameters<typeof run>[0]> = {}) => {
    const environment = { PIP_ROOT_USER_ACTION: 'ignore', ...config.environment };
    const { id } = await run({ image: 'python:3.14-slim', command: ['sleep', 'infinity'], ...config, environment });
    return async (script: string) => (await lab.exec(id, ['sh', '-c', `exec 2>&1\n${script}`])).stdout;
  };
  return { lab, run, shell, dist };
}
