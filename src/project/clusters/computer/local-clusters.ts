import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { isLabCluster } from '../../../tools/shared/index.ts';
import { readUserKubeconfig, type UserContext, type UserPlaces } from './contexts.ts';

/** The names that each tool gives to its contexts and clusters. */
const toolNames = [
  ['Docker Desktop', /^docker-(for-)?desktop$/],
  ['kind', /^kind-./],
  ['minikube', /^minikube$/],
  ['k3d', /^k3d-./],
  ['Rancher Desktop', /^rancher-desktop$/],
  ['OrbStack', /^orbstack$/],
  ['Colima', /^colima(-.+)?$/],
] as const;

/** The tools whose clusters are found. */
export const localTools: readonly string[] = toolNames.map(([tool]) => tool);

/** A context whose cluster runs on this computer. */
export interface LocalCluster extends Pick<UserContext, 'name' | 'cluster' | 'server'> {
  readonly tool: (typeof toolNames)[number][0];
}

/** The result of a search in the user's kubeconfig. */
export interface ClusterSearch {
  readonly clusters: readonly LocalCluster[];
  /** The kubeconfig files that were looked for. */
  readonly files: readonly string[];
  /** The names of the contexts that are neither local nor the lab. */
  readonly otherContexts: readonly string[];
}

/** k3d writes 0.0.0.0, and Docker Desktop puts its names into the hosts file. */
const thisComputer = /^(localhost|127(\.\d+){3}|0\.0\.0\.0|\[::1?\]|(kubernetes|host)\.docker\.internal)$/;
/** The default host-only networks of minikube's drivers for KVM, Docker and VirtualBox. */
const minikubeNetworks = /^192\.168\.(39|49|59)\.\d+$/;
/** Where `colima start --network-address` puts its virtual machine. */
const colimaNetworks = /^192\.168\.(64|106)\.\d+$/;

/** Reads only files: it resolves no name and contacts no server. Rejects if the kubeconfig is broken. */
export async function findLocalClusters(places: UserPlaces, labServer?: string): Promise<ClusterSearch> {
  const { contexts, files } = await readUserKubeconfig(places);
  const clusters: LocalCluster[] = [];
  const otherContexts: string[] = [];
  for (const context of contexts.filter((each) => !isLab(each, labServer))) {
    const { name, cluster, server } = context;
    const tool = await localToolOf(context, places);
    if (tool === undefined) otherContexts.push(name);
    else clusters.push({ name, cluster, server, tool });
  }
  return { clusters, files, otherContexts };
}

/** What a cluster's own tool calls it, such as study for the context kind-study. */
export function nameInTool({ tool, name, cluster }: LocalCluster): string {
  const after = (prefix: string): string => (cluster.startsWith(prefix) ? cluster : name).slice(prefix.length);
  if (tool === 'kind' || tool === 'k3d') return after(`${tool}-`);
  if (tool === 'Colima') return cluster === 'colima' ? 'default' : after('colima-') || 'default';
  return cluster;
}

const parseServer = (server = ''): URL | undefined => (URL.canParse(server) ? new URL(server) : undefined);

function isLab({ cluster, server }: UserContext, labServer: string | undefined): boolean {
  const url = parseServer(server);
  const hasLabAddress =
    url !== undefined && thisComputer.test(url.hostname) && url.port === parseServer(labServer)?.port;
  return hasLabAddress || isLabCluster(cluster, server);
}

/** Both the name and the address must fit: a loopback address alone may be a tunnel to production. */
async function localToolOf(context: UserContext, places: UserPlaces): Promise<LocalCluster['tool'] | undefined> {
  const host = parseServer(context.server)?.hostname;
  if (host === undefined || context.hasProxy) return undefined;
  const named = toolNames.find(([, pattern]) => pattern.test(context.cluster) || pattern.test(context.name))?.[0];
  const profile = await readMinikubeProfile(context.cluster, places);
  if (profile?.isRemote) return undefined;
  const tool = profile === undefined ? named : 'minikube';
  const isMinikubeNode = profile?.addresses.includes(host) || (tool === 'minikube' && minikubeNetworks.test(host));
  const isColimaNode = tool === 'Colima' && colimaNetworks.test(host);
  return thisComputer.test(host) || isMinikubeNode || isColimaNode ? tool : undefined;
}

interface MinikubeProfile {
  readonly isRemote: boolean;
  readonly addresses: readonly string[];
}

/** A minikube profile can have any name, and its virtual machine any address. Its config file records both. */
async function readMinikubeProfile(name: string, places: UserPlaces): Promise<MinikubeProfile | undefined> {
  if (!/^\w[\w.-]*$/.test(name)) return undefined;
  const home = places.environment['MINIKUBE_HOME'] || places.homeFolder;
  const folder = path.basename(home) === '.minikube' ? home : path.join(home, '.minikube');
  try {
    const text = await readFile(path.join(folder, 'profiles', name, 'config.json'), 'utf8');
    const { Driver, Nodes } = JSON.parse(text) as { Driver: string; Nodes: { IP: string }[] };
    return { isRemote: Driver === 'ssh', addresses: Nodes.map(({ IP }) => IP) };
  } catch {
    return undefined; // no profile, or one that minikube could not read either
  }
}
