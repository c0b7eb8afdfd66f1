import { existsSync, mkdirSync, mkdtempSync, readdirSync, readlinkSync, readFileSync, statSync } from 'node:fs';
import { chmod, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { decodeTextFile, readYaml, refuseDamagedText } from '../../formats/index.ts';
import { openPortsRequest, releasePortsRequest, stopRequest } from '../../formats/messages/index.ts';
import {
  type AuditPolicy,
  parseAuditPolicy,
  parseTokenFile,
  readAuthenticationConfiguration,
} from '../../control-plane/apiserver/index.ts';
import { codeOf, labNameVariable, messageOf, variableLines } from '../../base/index.ts';
import { type ClusterHost, startFurtherApiServer, startHost } from '../cluster/index.ts';
import type { FileCache } from '../../platform/index.ts';
import {
  createFileCache,
  createPackages,
  createRealWorld,
  createRepoServer,
  isAlive,
  realClock,
  realNeighbours,
  registerRunningLab,
} from '../../platform/real/index.ts';
import {
  cacheFolder,
  platform,
  removeSync,
  retryWhileBusy,
  retryWhileBusySync,
} from '../../platform/real/systems/index.ts';
import { saveLabEntries } from '../../tools/shared/index.ts';
import { readStoreOptions } from './store-options.ts';
import type { UpOptions } from './options.ts';
import { tellWindow } from './tell-window.ts';
import { waitForStop } from './wait-for-stop.ts';
import { whenFree } from './when-free.ts';
import { createJq } from '../jq/index.ts';

const trialBuildsBytesMax = 1024 ** 3;

const log = (line: string): void => void process.stderr.write(`${line}\n`);

/** Runs a cluster until a signal ends it. Rejects with one line for the user if it fails. */
export async function runUp(options: UpOptions): Promise<void> {
  const scratchFolder = retryWhileBusySync(makeScratchFolder);
  process.once('exit', () => removeScratch(scratchFolder));
  const end = new AbortController();
  // A trial must not take the end of its lab for a failure of the app, so nothing stops one by one there.
  const onSignal = (): void => (options.isForTrial ? process.exit(1) : end.abort());
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, onSignal);
  // The extension starts this program with a message channel. When the channel closes, the window is closed, and the
  // cluster is no longer needed.
  process.once('disconnect', () => end.abort());
  process.on('message', (message) => message === stopRequest && end.abort());
  // By default Node.js opens its debugger on this signal. Any program could then do everything that this user can do.
  process.on('SIGUSR1', () => undefined);
  // The program that reads these streams may have ended too. The cluster must still stop normally.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => undefined);
  const folder = options.dataFolder ?? scratchFolder;
  makeFolder(folder);
  const authentication = await readAuthentication(options);
  const policy = options.auditPolicyFile === undefined ? undefined : readAuditPolicy(options.auditPolicyFile);
  const storeOptions = await readStoreOptions(options);
  const start = () =>
    (options.nodes === 0 ? startFurtherApiServer : startHost)({
      ...storeOptions,
      world: createRealWorld(folder),
      folder,
      persistent: options.dataFolder !== undefined,
      salvage: options.salvage,
      ...(options.restoreFrom === undefined ? {} : { snapshot: readSnapshot(options.restoreFrom) }),
      port: options.port,
      nodes: options.nodes,
      emptyMachines: options.emptyMachines,
      controlPlanes: options.controlPlanes,
      binPacking: options.binPacking,
      strictInit: options.strictInit,
      untrusted: options.untrusted,
      trust: options.trust,
      ...(options.isForTrial && { isForTrial: true, buildCache: openTrialBuilds(options) }),
      unknownImages: options.unknownImages,
      preloadPath: path.join(__dirname, 'pod-preload.js'),
      jq: createJq(),
      repoServer: createRepoServer(path.join(__dirname, 'repo-server.js'), {
        downloads: options.downloads && !options.untrusted,
      }),
      programsFolder: path.join(scratchFolder, 'programs'),
      packages: createPackages({
        cacheFolder: path.join(cacheFolder(), 'packages'),
        scratchFolder,
        downloads: options.downloads,
        environment: process.env,
      }),
      neighbours: realNeighbours,
      register: () => registerRunningLab(folder, process.env[labNameVariable] || `drydock up, PID ${process.pid}`),
      log,
      authentication,
      ...(policy === undefined
        ? {}
        : { audit: { policy, file: options.auditLogFile ?? path.join(folder, 'audit', 'audit.log') } }),
    });
  const starting = options.wait ? whenFree(folder, start, end.signal, sayWaiting) : start();
  const stop = async () => {
    const stopped = starting.catch(() => undefined).then((host) => host?.stop());
    const problem = await waitForStop(stopped, realClock, log);
    if (problem !== undefined) await tellWindow({ type: 'stopFailed', message: problem });
    process.exit(problem === undefined ? 0 : 1);
  };
  if (end.signal.aborted) return stop();
  end.signal.addEventListener('abort', () => void stop());
  const host = await starting;
  if (host === undefined) return;
  followPortRequests(host);
  const kubeconfig = options.kubeconfigFile ?? path.join(folder, 'kubeconfig');
  makeFolder(path.dirname(kubeconfig));
  await retryWhileBusy(async () => {
    await saveLabEntries(kubeconfig, host.kubeconfig, log);
    await chmod(kubeconfig, 0o600); // an existing file has kept its mode
  });
  if (options.emptyMachines && process.send === undefined) log(machinesAdvice(options.dataFolder));
  await Promise.all([sayReady(host, folder, kubeconfig), rejectIfFailed(host)]);
}

/** A command may give other files without downloads, so those builds are apart. */
function openTrialBuilds({ downloads }: UpOptions): FileCache {
  const cache = createFileCache(path.join(cacheFolder(), 'trial-builds'), trialBuildsBytesMax);
  const prefix = downloads ? '' : 'offline ';
  return { read: (key) => cache.read(prefix + key), write: (key, bytes) => cache.write(prefix + key, bytes) };
}

function followPortRequests(host: Pick<ClusterHost, 'setPortsReleased'>): void {
  process.on('message', (message) => {
    if (message === releasePortsRequest || message === openPortsRequest)
      void host.setPortsReleased?.(message === releasePortsRequest);
  });
}

async function sayReady(
  host: Pick<ClusterHost, 'ready' | 'server' | 'failed'>,
  folder: string,
  kubeconfig: string,
): Promise<void> {
  // Nodes can get ready while a host that has failed stops.
  if ((await Promise.race([host.failed ?? host.ready, host.ready])) instanceof Error) return;
  // A window sets the variables in its terminals itself.
  if (process.send === undefined) process.stderr.write(toolsAdvice(folder, kubeconfig));
  process.stdout.write(`${JSON.stringify({ ready: true, server: host.server, kubeconfig, pid: process.pid })}\n`);
  await tellWindow({ type: 'ready', kubeconfig });
}

/** The command that points the built-in tools of another terminal at this lab, below a line that explains it. */
function toolsAdvice(folder: string, kubeconfig: string): string {
  const variables = { DRYDOCK_LAB: folder, DRYDOCK_KUBECONFIG: kubeconfig };
  const command = variableLines(variables, platform === 'win32' ? 'powershell' : 'sh').join('; ');
  return `To use this lab with drydock kubectl, helm, docker and etcdctl, run:\n  ${command}\n`;
}

function machinesAdvice(dataFolder: string | undefined): string {
  return `These machines are a lab of their own. Set the variables below, and log in with: drydock ssh node-1
To start over, stop this program${dataFolder === undefined ? '' : ` and delete ${dataFolder}`}. A terminal without the variables uses your usual lab.`;
}

/** Gives a host that has failed the time to save its state. */
async function rejectIfFailed(host: Pick<ClusterHost, 'failed' | 'stop'>): Promise<void> {
  const failure = await host.failed;
  if (failure === undefined) return;
  await waitForStop(host.stop(), realClock, log);
  throw failure;
}

function sayWaiting(holderPid: number, reason: string): Promise<void> {
  log(`${reason}; waiting for it`);
  return tellWindow({ type: 'waiting', holderPid });
}

/** Reads a snapshot, or the database in a folder of `etcdctl snapshot restore`. Throws with one line for the user. */
function readSnapshot(place: string): Uint8Array {
  const isFolder = statSync(place, { throwIfNoEntry: false })?.isDirectory() === true;
  const file = isFolder ? path.join(place, 'member', 'snap', 'db') : place;
  if (!existsSync(file)) throw new Error(`--restore: there is no file ${file}`);
  return readFileSync(file);
}

const readText = async (file: string): Promise<string> => decodeTextFile(await readFile(file));
const readTokens = async (file: string) => parseTokenFile(refuseDamagedText(await readText(file), { file }), file);

/** Reads who may log in besides the administrator. Rejects with one line for the user. */
async function readAuthentication({ tokenFile, authenticationFile }: UpOptions) {
  return {
    ...(tokenFile === undefined ? {} : { tokens: await readTokens(tokenFile) }),
    ...(authenticationFile === undefined
      ? {}
      : {
          authenticationConfiguration: readAuthenticationConfiguration(readYaml(await readText(authenticationFile))),
        }),
  };
}

/**
 * Reads an audit policy. Throws an Error in kube-apiserver's words. Kubernetes: audit/policy/reader.go,
 * LoadPolicyFromFile.
 */
function readAuditPolicy(file: string): AuditPolicy {
  let text: string;
  try {
    text = decodeTextFile(readFileSync(file));
  } catch (error) {
    const missing = codeOf(error) === 'ENOENT';
    throw new Error(
      `loading audit policy file: failed to read file path ${JSON.stringify(file)}: ${missing ? `open ${file}: no such file or directory` : messageOf(error)}`,
    );
  }
  try {
    return parseAuditPolicy(text, log);
  } catch (error) {
    throw new Error(`loading audit policy file: ${messageOf(error)}: from file ${file}`);
  }
}

/** Makes a folder for temporary files. Deletes the folders of hosts that were killed. */
function makeScratchFolder(): string {
  // Containers may share this folder, and a process in another PID namespace looks dead from here.
  const link = '/proc/self/ns/pid';
  const pidNamespace = existsSync(link) ? `ns${readlinkSync(link).replace(/\D/g, '')}-` : '';
  for (const name of readdirSync(tmpdir())) {
    if ((/-(ns\d+-)/.exec(name)?.[1] ?? pidNamespace) !== pidNamespace) continue;
    const processId = Number(/^drydock-run-(\d+)-/.exec(name)?.[1]);
    if (processId === process.pid || (Number.isInteger(processId) && !isAlive(processId)))
      removeScratch(path.join(tmpdir(), name));
  }
  return mkdtempSync(path.join(tmpdir(), `drydock-run-${process.pid}-${pidNamespace}`));
}

/** Deletes a folder. If a program still uses it, or it belongs to another user, the next start tries again. */
function removeScratch(folder: string): void {
  try {
    removeSync(folder);
  } catch {
    // the next start tries again
  }
}

/**
 * Makes a folder and its parents. Node.js's own recursive mkdir never returns if the system refuses without a reason,
 * as in /proc.
 */
function makeFolder(folder: string): void {
  if (existsSync(folder)) return;
  makeFolder(path.dirname(folder));
  try {
    retryWhileBusySync(() => mkdirSync(folder, { mode: 0o700 }));
  } catch (error) {
    if (!existsSync(folder)) throw error; // else the cluster of another window has just made it
  }
}
