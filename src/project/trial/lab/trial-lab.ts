import { decodeBase64, decodeText, type Message, message, MessageError, messageOf } from '../../../base/index.ts';
import type { LabAccess } from '../../../tools/docker/index.ts';
import { clusterServer, type Machine, parseKubeconfig, type ServerAddress } from '../../../tools/shared/index.ts';
import { startLabProcess } from './node/lab-process.ts';

/** A temporary lab that serves one trial. */
export interface TrialLab {
  /** For `createRunHost`. It leads to this lab alone. */
  readonly machine: Machine & { readonly labAccess?: LabAccess };
  /** Resolves with the reason if the lab ends otherwise than by `stop`, as after kill -9, and then before `stop` does. */
  readonly lost?: Promise<Message>;
  /** Resolves when its processes and files are gone. Never rejects. */
  stop(): Promise<void>;
}

/**
 * Resolves when the lab's nodes are ready. The signal cancels only the start, so the caller owes `stop`. If it rejects,
 * nothing is left.
 */
export type StartTrialLab = (signal: AbortSignal) => Promise<TrialLab>;

/**
 * Starts labs as processes, or on the site in the tab. They get the machine's variables for downloads and proxies. A lab
 * runs the project's programs, so the caller must trust the folder. `bundles` has cli.js, by default beside this code.
 */
export function createTrialLabStarter(machine: Machine, bundles?: string): StartTrialLab {
  return async (signal) => {
    signal.throwIfAborted();
    const lab = startLabProcess(machine.environment, bundles);
    const { stop } = lab;
    const lost = new Promise<Message>((resolve) => {
      void lab.exited.then((how) => how && resolve(message("The trial's lab has ended with {0}.", how)));
    });

    signal.addEventListener('abort', stop);
    try {
      const { file, text } = await lab.ready;
      signal.throwIfAborted();
      const { guard: _, ...unguarded } = machine; // it takes each lab but the user's for a foreign cluster
      const environment = { ...machine.environment, KUBECONFIG: file, DRYDOCK_KUBECONFIG: file };
      const labAccess = { apiServer: administratorOf(text), configFolder: `${file}.docker` };
      return { machine: { ...unguarded, environment, labAccess }, lost, stop };
    } catch (error) {
      await stop();
      signal.throwIfAborted();
      throw new MessageError(message("The trial's lab did not start: {0}", messageOf(error)));
    } finally {
      signal.removeEventListener('abort', stop);
    }
  };
}

/** The lab's terminal can't see the kubeconfig's file, so the machine gets its content. */
function administratorOf(kubeconfig: string): ServerAddress {
  const { clusters, users } = parseKubeconfig(kubeconfig);
  const pem = (base64 = ''): string => decodeText(decodeBase64(base64) ?? new Uint8Array());
  return {
    ...clusterServer(clusters[0]?.cluster),
    clientCertificate: pem(users[0]?.user['client-certificate-data']),
    clientKey: pem(users[0]?.user['client-key-data']),
  };
}
