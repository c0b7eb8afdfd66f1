/** Takes the place of project/trial/lab/node/lab-process.ts. */
import { mkdtemp, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { rm } from '../../../platform/real/systems/index.ts';
import type { LabProcess } from '../../../project/trial/lab/node/lab-process.ts';
import { startTabLab } from './tab-labs.ts';

/** Starts a trial's lab beside the user's, in this thread. Its folder is temporary, so the browser stores none of it. */
export function startLabProcess(): LabProcess {
  const starting = mkdtemp(path.join(tmpdir(), 'drydock-trial-')).then((dataDir) => {
    const kubeconfigPath = path.join(dataDir, 'kubeconfig');
    const places = { cliPath: '', dataDir, kubeconfigPath };
    const lab = startTabLab({ ...places, nodes: 3, unknownImages: 'error', isForTrial: true, onLog: () => undefined });
    return { lab, dataDir };
  });
  let isStopping = false;
  const exited = starting.then(async ({ lab, dataDir }) => {
    const how = await lab.exited;
    await rm(dataDir, { recursive: true, force: true });
    return isStopping ? undefined : how;
  });
  return {
    ready: starting.then(async ({ lab }) => {
      const file = await lab.ready;
      return { file, text: await readFile(file, 'utf8') };
    }),
    exited,
    async stop() {
      isStopping = true;
      await (await starting).lab.stop();
      await exited;
    },
  };
}
