import { DisposableStore, serverText } from '../../../../base/index.ts';
import { FlagError } from '../../../../formats/index.ts';
import { programs } from '../../../../images/index.ts';
import { type Process, type Program, unlessFileError } from '../../../../linux/kernel/index.ts';
import { changedFlags, relayLog } from '../components/index.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';
import { addressInUse, openClientPort } from './client-port.ts';
import { type ClientSettings, readClientSettings } from './client-settings.ts';
import { dataFolderCheckMs, defaultDataFolder, loadDataFolder, stateOfDataFolder } from './data-folder.ts';
import { type EtcdUrl, effectiveFlags, parseEtcdFlags } from './etcd-flags.ts';
import { StartError } from './start-error.ts';

/**
 * Makes the program `etcd` for each node of a cluster. In a static pod of the control-plane node, it holds the lab's etcd
 * on while it runs. In any other pod it is the stand-in that answers gRPC probes.
 */
export function etcdPrograms(cluster: ClusterAccess): (node: ConfiguredNode) => Program {
  const standIn = programs.get('etcd') as Program;
  /** A restore ends the process that has begun it. The next process waits for it, and reports it. */
  let loading: Promise<string | undefined> | undefined;
  const finishLoading = async (process: Process) => {
    try {
      return await process.block(Promise.resolve(loading));
    } finally {
      if (process.exitCode === undefined) loading = undefined;
    }
  };
  const run = async (node: ConfiguredNode, process: Process): Promise<void> => {
    const flags = parseEtcdFlags(process.args.slice(1));
    if (flags.has('version')) return void (await standIn(process));
    if (flags.has('help'))
      return process.print(serverText("The lab's etcd acts on: --{0}\n", effectiveFlags.join(', --')));
    const { files, network } = process.system;
    const settings = readClientSettings(flags, { files, ip: network.ip, tls: cluster.world.tls });
    for (const name of changedFlags(cluster, 'etcd', flags))
      if (!effectiveFlags.includes(name))
        await log(process, 'warn', serverText('--{0} has no effect in the lab', name));
    const folder = process.path(flags.get('data-dir') || `${flags.get('name') ?? 'default'}.etcd`);
    const earlier = await finishLoading(process);
    if (cluster.planes.holds.isOn('etcd')) throw addressInUse(settings.urls[0] as EtcdUrl);
    loading = loadDataFolder(cluster, node, files, folder);
    const outcome = (await finishLoading(process)) ?? earlier ?? usedBefore;
    await log(process, 'info', outcome, { 'data-dir': folder });
    serve(cluster, process, settings);
    await log(process, 'info', 'ready to serve client requests');
    await untilReplaced(node, process, folder);
    await log(process, 'warn', 'stopping, because the data directory was replaced', { 'data-dir': folder });
  };
  const runAndReport = async (node: ConfiguredNode, process: Process): Promise<number> => {
    process.handle('TERM', () => process.finish(0));
    try {
      await run(node, process);
      return 0;
    } catch (error) {
      if (error instanceof FlagError) return process.complain(error.message, 2);
      if (!(error instanceof StartError)) throw error;
      await log(process, 'fatal', error.step, { error: error.message });
      return 1;
    }
  };
  return (node) => (process) =>
    node.isControlPlane && node.isStaticPod(process) ? runAndReport(node, process) : standIn(process);
}

const usedBefore = serverText(
  "etcd has used this directory before, so the lab goes on with the cluster's current keys",
);

function serve(cluster: ClusterAccess, process: Process, settings: ClientSettings): void {
  const parts = new DisposableStore();
  process.onExit(() => parts.dispose());
  parts.add(openClientPort(cluster, process.system.network, settings));
  const hold = cluster.planes.holds.hold('etcd', {
    clientUrls: settings.urls.map(({ text }) => text),
    certificatePem: settings.tls.cert,
    authoritiesPem: settings.tls.ca,
  });
  if (hold === undefined) throw addressInUse(settings.urls[0] as EtcdUrl);
  parts.add(hold);
  relayLog(cluster, 'etcd', process);
}

/** A mount follows a folder that is moved away. So the default folder is watched on the node, as for the built-in etcd. */
async function untilReplaced(node: ConfiguredNode, process: Process, folder: string): Promise<void> {
  const { files } = process.system;
  const isDefault = unlessFileError(() => files.get(folder).node === node.files.get(defaultDataFolder).node);
  const isReplaced = () =>
    isDefault
      ? stateOfDataFolder(node.files, defaultDataFolder) === 'restored'
      : stateOfDataFolder(files, folder) !== 'inUse';
  while (!isReplaced()) await process.sleep(dataFolderCheckMs);
}

function log(process: Process, level: string, msg: string, fields: object = {}): Promise<void> {
  const ts = new Date(process.system.nowMs()).toISOString();
  return process.write(2, `${JSON.stringify({ level, ts, msg, ...fields })}\n`);
}
