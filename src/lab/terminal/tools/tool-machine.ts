import { readFile } from 'node:fs/promises';
import path from 'node:path';
import {
  type Disposable,
  type DisposableStore,
  etcdVariables,
  toDisposable,
  type Translate,
} from '../../../base/index.ts';
import { isNodeHost } from '../../../formats/index.ts';
import type { TreeListener } from '../../../platform/index.ts';
import { watchTree } from '../../../platform/real/index.ts';
import { lookupWith, resolveHost } from '../../../platform/real/outbound/index.ts';
import { createDockerMachine, type DockerMachine } from '../../../tools/docker/index.ts';
import {
  ConnectionError,
  createHttpClient,
  createRejectingClient,
  type Files,
  hasOtherAuthority,
  type HttpClient,
  isNodeServer,
  type RemoteParts,
  type ServerAddress,
  unmaskProxyPassword,
} from '../../../tools/shared/index.ts';
import { isLabAddress } from '../address-pools.ts';
import { createNodeClient } from './node-client.ts';

const computer = createDockerMachine();

/** How many servers on this computer keep their connections between commands. A handshake costs more than a request. */
const keptClientsMax = 4;
const keptClients = new Map<string, HttpClient>();

/**
 * The machine of one command: the terminal's files and streams, and the computer's network. No process ends with the
 * command, so all that it leaves open goes to `disposables`.
 */
export function toolMachine(parts: RemoteParts, disposables: DisposableStore): DockerMachine {
  const labFolder = parts.environment['DRYDOCK_LAB'] ?? '';
  const { t } = parts.errors;
  const ended = new AbortController();
  disposables.add(toDisposable(() => ended.abort()));
  const untilEnd = (signal: AbortSignal | undefined) => AbortSignal.any([ended.signal, ...(signal ? [signal] : [])]);
  // The HTTP client reads its proxy from these. Each thread has variables of its own.
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) delete process.env[name];
  for (const [name, value = ''] of Object.entries(parts.environment))
    if (/_proxy$/i.test(name)) process.env[name] = unmaskProxyPassword(value);
  return {
    ...computer,
    ...parts,
    files: withEtcdCertificates(parts),
    watchTree: async (folder, listener) => disposables.add(await watchMounted(parts, folder, listener)),
    refusalOf: async (url) => refusalOf(labFolder, url, t) ?? refusalAfterResolving(labFolder, url, t),
    isTunnelled,
    connect(server) {
      const client = keptClient(server) ?? disposables.add(createClient(server, parts));
      const closed = new AbortController();
      return {
        send: (request) =>
          client.send({ ...request, signal: AbortSignal.any([closed.signal, untilEnd(request.signal)]) }),
        async openSocket(...args) {
          const socket = await client.openSocket(...args);
          disposables.add(toDisposable(() => socket.close()));
          return socket;
        },
        dispose: () => closed.abort(),
      };
    },
    async upgrade(...args) {
      const stream = await computer.upgrade(...args);
      disposables.add(toDisposable(() => stream.destroy()));
      return stream;
    },
    listen: async (...args) => disposables.add(await computer.listen(...args)),
    serve: async (...args) => disposables.add(await computer.serve(...args)),
  };
}

/** Watches a folder of the terminal at its place on the computer. */
async function watchMounted(
  { files, errors }: RemoteParts,
  folder: string,
  listener: TreeListener,
): Promise<Disposable> {
  const root = await files.computerPath?.(folder);
  if (root === undefined) {
    listener.onError(
      new Error(errors.t('{0} exists only in this terminal. Move the project into your folder.', folder)),
    );
    return toDisposable(() => undefined);
  }
  const inTerminal = (place: string) => files.join(folder, ...path.relative(root, place).split(path.sep));
  return watchTree(root, {
    matters: (place) => listener.matters(inTerminal(place)),
    onChange: (place) => listener.onChange(inTerminal(place)),
    onError: listener.onError,
  });
}

const isTunnelled = (server: ServerAddress): boolean =>
  !server.proxyUrl && isNodeServer(server.isRepository ? { url: server.url } : server);

function createClient(server: ServerAddress, { environment, errors: { t } }: RemoteParts): HttpClient {
  const { DRYDOCK_LAB: labFolder = '', DRYDOCK_TUNNEL_KUBECONFIG: kubeconfig = '' } = environment;
  if (isTunnelled(server)) return createNodeClient(kubeconfig, server, t);
  if (hasOtherAuthority(server)) return createHttpClient(server);
  const refusal = refusalOf(labFolder, server.url, t);
  if (refusal !== undefined) return createRejectingClient(new ConnectionError(refusal));
  const lookup = lookupWith((host) => resolveOutsideLab(labFolder, host, t));
  return createHttpClient(server, undefined, { environment: process.env, lookup });
}

function refusalOf(labFolder: string, url: string, t: Translate): string | undefined {
  const host = URL.canParse(url) ? new URL(url).hostname : '';
  if (isLabAddress(labFolder, host)) return insideLab(host, t);
  return isNodeHost(host)
    ? t("{0} is a name inside the lab. Use the node's address: kubectl get nodes -o wide", host)
    : undefined;
}

async function refusalAfterResolving(labFolder: string, url: string, t: Translate): Promise<string | undefined> {
  try {
    await resolveOutsideLab(labFolder, new URL(url).hostname, t);
    return undefined;
  } catch (error) {
    return error instanceof ConnectionError ? error.message : undefined; // the tool reports other errors when it connects
  }
}

/** Rejects with ConnectionError if one of the host's addresses is in the lab's ranges. */
const resolveOutsideLab = async (labFolder: string, host: string, t: Translate): ReturnType<typeof resolveHost> => {
  const found = await resolveHost(host);
  const inside = found.find(({ address }) => isLabAddress(labFolder, address));
  if (inside !== undefined) throw new ConnectionError(insideLab(`${host} (${inside.address})`, t));
  return found;
};

function insideLab(host: string, t: Translate): string {
  return t(
    "{0} is an address inside the lab, which this tool can't reach. The lab's ports are on 127.0.0.1. For a real server at this address, use your system's terminal",
    host,
  );
}

function keptClient(server: ServerAddress): HttpClient | undefined {
  if (!server.url.startsWith('https://127.0.0.1:')) return undefined;
  const key = JSON.stringify(server);
  const client = keptClients.get(key) ?? computer.connect(server);
  keptClients.delete(key);
  keptClients.set(key, client);
  // A client that is dropped may be in use. Its connections close when they are idle.
  for (const old of [...keptClients.keys()].slice(0, -keptClientsMax)) keptClients.delete(old);
  return client;
}

/** The lab's folder is not mounted. Of it, etcdctl gets only the three files with which this window reaches etcd. */
function withEtcdCertificates({ files, environment }: RemoteParts): Files {
  const { ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY } = etcdVariables(environment['DRYDOCK_LAB'] ?? '', '');
  const certificates: readonly string[] = [ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY];
  return { ...files, read: (file) => (certificates.includes(file) ? readFile(file) : files.read(file)) };
}
