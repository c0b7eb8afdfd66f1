import {
  createDeferred,
  type Deferred,
  DisposableStore,
  Emitter,
  encodeText,
  messageOf,
} from '../../../../base/index.ts';
import { clusterOf, hintOf } from '../../../../tools/helm/index.ts';
import { type ClientConfig, kubectlWith } from '../../../../tools/kubectl/index.ts';
import { releaseJobs } from '../../../../project/release/index.ts';
import { createNodeMachine, emptyKubeconfig, type HttpClient, type Machine } from '../../../../tools/shared/index.ts';
import type { FromThread, HostCalls, Job, Port, ToThread } from './messages.ts';

const requestsMax = 16;

/** Runs the jobs that arrive. The sender waits for the end of each before it sends the next. */
export function serveReleaseJobs(port: Port<FromThread, ToThread>): void {
  const pending = new Map<number, Deferred<unknown>>();
  let lastId = 0;
  const call =
    (name: keyof HostCalls) =>
    <T>(argument: unknown): Promise<T> => {
      const answer = createDeferred<unknown>();
      pending.set(++lastId, answer);
      port.postMessage({ type: 'call', id: lastId, name, argument });
      return answer.promise as Promise<T>;
    };
  const interrupts = new Emitter<void>();
  const own = createNodeMachine();
  const machine: Machine = {
    ...own,
    files: { ...own.files, read: call('read'), stat: call('stat'), list: call('list'), realPath: call('realPath') },
    errors: { ...own.errors, write: async (text) => port.postMessage({ type: 'warning', text: String(text) }) },
    onInterrupt: interrupts.event,
  };

  port.on('message', async (message) => {
    if (message.type === 'interrupt') return interrupts.fire();
    if (message.type === 'job') {
      const connect = (): HttpClient => relayingClient(call('relay'), message.command);
      return port.postMessage(await runJob({ ...machine, connect }, message));
    }
    const answer = pending.get(message.id);
    pending.delete(message.id);
    if (message.type === 'answer') answer?.resolve(message.value);
    else answer?.reject(new Error(message.message));
  });
}

async function runJob(machine: Machine, { name, args, namespace }: Job): Promise<FromThread> {
  const config: ClientConfig = {
    server: { url: 'https://kubernetes' }, // never dialled: the extension's session has the address
    namespace,
    isNamespaceGiven: true,
    headers: {},
    timeoutMs: 0,
    loaded: { files: [], isExplicit: false, merged: emptyKubeconfig },
  };
  const store = new DisposableStore();
  try {
    const cluster = clusterOf(kubectlWith(machine, config, ''), store, requestsMax);
    return { type: 'done', value: await Reflect.apply(releaseJobs[name], undefined, [cluster, ...args]) };
  } catch (error) {
    return { type: 'failed', message: messageOf(error), hint: hintOf(error) };
  } finally {
    store.dispose();
  }
}

function relayingClient(relay: HostCalls['relay'], command: string | undefined): HttpClient {
  return {
    async send({ method, path, headers: { 'kubectl-command': _, ...rest }, body }) {
      const headers = command === undefined ? rest : { ...rest, 'kubectl-command': command };
      const { text, ...head } = await relay({ method, path, headers, ...(body !== undefined && { body }) });
      async function* chunks(): AsyncIterable<Uint8Array> {
        yield encodeText(text);
      }
      return { ...head, body: chunks() };
    },
    openSocket: () => Promise.reject(new Error('Helm opens no sockets')),
    dispose: () => undefined,
  };
}
