import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { parseClusterHostMessage, stopRequest, trialLabVerb } from '../../../../formats/messages/index.ts';
import { startDeadline } from '../../../../platform/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import { processGroups, rm } from '../../../../platform/real/systems/index.ts';
import { type Machine, withProxyPassword } from '../../../../tools/shared/index.ts';

/** A trial's lab from its start to its end. */
export interface LabProcess {
  /** Resolves with the administrator's kubeconfig. Rejects if the lab ends before it is ready. */
  readonly ready: Promise<{ readonly file: string; readonly text: string }>;
  /** Resolves when nothing is left of it. Unless `stop` has ended it, tells how it has ended: `SIGKILL`, `code 1`. */
  readonly exited: Promise<string | undefined>;
  /** Resolves after `exited`. It may be called again. */
  stop(): Promise<void>;
}

/** The lab has nothing to save, so one that is stuck is killed soon. */
const stopMsMax = 3000;
/** What the lab takes from the machine, which may be a terminal or a thread with settings of its own. */
const networkVariable = /_proxy$|^DRYDOCK_(DOWNLOADS|PROXY_.*)$/i;

/**
 * Starts the lab as a child process. It ends by itself when its channel closes, however this process ends. The site has
 * editor/web/lab/trial-lab.ts in place of this file.
 */
export function startLabProcess(environment: Machine['environment'], bundles: string = __dirname): LabProcess {
  const inherited = Object.entries(process.env).filter(([name]) => !/_proxy$|^VSCODE_|^NODE_OPTIONS$/i.test(name));
  const network = withProxyPassword(Object.entries(environment).filter(([name]) => networkVariable.test(name)));
  // In a group of its own, it gets no Ctrl-C or hang-up of the terminal, which would look like a crash to the trial.
  const child = spawn(process.execPath, ['--', path.join(bundles, 'cli.js'), trialLabVerb], {
    ...processGroups.spawnOptions,
    env: { ...Object.fromEntries(inherited), ...network, ELECTRON_RUN_AS_NODE: '1' },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    windowsHide: true,
  });

  let folder: string | undefined;
  /** The ends that `stop` may have caused. A client can see the lab's death, and stop it, before this process does. */
  const expectedEnds = new Set<string>();
  const ended = new Promise<string>((resolve) => {
    child.once('error', ({ message }) => resolve(message));
    child.once('close', (code, signal) => {
      if (signal !== null) processGroups.signal(child, 'SIGKILL'); // it had no time to end its npm
      resolve(signal ?? `code ${code}`);
    });
  });
  // A killed lab has left its folder. If this fails too, the next start of any lab removes it.
  const exited = ended.then(async (how) => {
    if (folder !== undefined) await rm(folder, { recursive: true, force: true }).catch(() => undefined);
    return expectedEnds.has(how) ? undefined : how;
  });
  const kubeconfig = new Promise<string>((resolve, reject) => {
    child.on('message', (value) => {
      const message = parseClusterHostMessage(value);
      if (message.type === 'failed') reject(new Error(message.message));
      if (message.type === 'stopFailed') expectedEnds.add('code 1');
      if (message.type !== 'ready') return;
      folder = path.dirname(message.kubeconfig);
      resolve(message.kubeconfig);
    });
    void ended.then((how) => reject(new Error(how)));
  });
  return {
    ready: kubeconfig.then(async (file) => ({ file, text: await readFile(file, 'utf8') })),
    exited,
    async stop() {
      expectedEnds.add('code 0');
      if (child.connected) child.send(stopRequest, () => undefined); // an error means that it is ending
      const deadline = startDeadline(realClock, stopMsMax, () => {
        expectedEnds.add('SIGKILL').add('code 1'); // the second on Windows
        processGroups.signal(child, 'SIGKILL');
      });
      await ended;
      deadline.dispose();
      await exited;
    },
  };
}
