import { type Message, message, MessageError, messageOf } from '../../../base/index.ts';
import { commandText } from '../../../formats/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { type ClientConfig, readContextConfig } from '../../../tools/kubectl/index.ts';
import { labKubeconfig, type Machine } from '../../../tools/shared/index.ts';
import { isOfLabKind, toPortable } from '../../apply/send/index.ts';
import type { ClusterAdapter, Consent } from '../cluster.ts';
import type { UserPlaces } from '../computer/contexts.ts';
import {
  type ClusterSearch,
  findLocalClusters,
  type LocalCluster,
  localTools,
  nameInTool,
} from '../computer/local-clusters.ts';
import { dockerEndpointOf } from '../computer/real-docker.ts';
import { realEnvironment } from '../computer/real-programs.ts';
import { keepConnection } from '../connection.ts';
import { openSession, type Session } from '../session.ts';
import { openClusterStore } from './cluster-store.ts';
import { loadCommand } from './load-images.ts';
import { probePorts } from './probe-ports.ts';
import { RealBuilder } from './real-builder.ts';

/** A cluster that is starting may accept a connection, and stay silent. */
const connectMsMax = 15_000;

/** A cluster on the user's computer, with the user's own Docker. Connecting rejects for any other context. */
export function createLocalCluster(machine: Machine, context: string): ClusterAdapter {
  const { KUBECONFIG } = userPlacesOf(machine).environment;
  const environment = {
    ...realEnvironment(machine.environment, machine.platform),
    KUBECONFIG: KUBECONFIG || undefined,
  };
  let found: LocalCluster | undefined;
  const { connect, dispose } = keepConnection(machine, async () => {
    const search = await searchLocalClusters(machine);
    found = search.clusters.find(({ name }) => name === context);
    if (found === undefined) throw new MessageError(describeNotLocal(context, search));
    return readConfig(machine, search, found);
  });
  return {
    connect,
    dispose,
    async open(write, signal) {
      const session = openSession(await connect(), write);
      const cluster = found as LocalCluster;
      const { memory, records } = openClusterStore(machine, await readClusterUid(session, cluster, signal));
      return {
        ...session,
        memory,
        records,
        builder: new RealBuilder({ machine, environment, cluster, session, memory, signal }),
        consent: consentTo(machine, cluster, dockerEndpointOf(environment, machine.homeFolder)),
        isShared: true,
        publishesPorts: false,
        isSimulated: false,
        addOnOf: () => undefined,
        adapt: (object) => (isOfLabKind(object) ? undefined : toPortable(object)),
        scope: (command) => inContext(command, context, session.credentials.namespace),
        findImageLimits: async () => new Map(),
        mayProvision: () => true,
        readOpenPorts: (pod, wanted) => probePorts(session, pod, wanted),
      };
    },
  };
}

/** The local clusters of the user's own kubeconfig. It reads only files. */
export const searchLocalClusters = (machine: Machine): Promise<ClusterSearch> =>
  findLocalClusters(userPlacesOf(machine));

/** Says that there is no local cluster, and how to get one. */
export const describeNoCluster = ({ files }: ClusterSearch): Message =>
  message(
    'No cluster of this computer is in {0}. Start one with one of these: {1}. “Drydock: Run on a Real Cluster” in VS Code shows the steps.',
    files.join(', '),
    localTools.join(', '),
  );

/** Drydock's own KUBECONFIG names the lab, so its launcher keeps the user's in another variable. */
function userPlacesOf(machine: Machine): UserPlaces {
  const { environment, files, platform, homeFolder } = machine;
  const delimiter = platform === 'win32' ? ';' : ':';
  const listed = (environment['DRYDOCK_USER_KUBECONFIG'] ?? '').split(delimiter).filter((file) => file !== '');
  const own = listed.map((file) => files.resolve(file)).filter((file) => file !== labKubeconfig(machine));
  return {
    environment: { ...environment, KUBECONFIG: own.join(delimiter) },
    homeFolder,
    platform,
    workspaceFolders: [],
  };
}

function describeNotLocal(context: string, search: ClusterSearch): Message {
  const names = search.clusters.map(({ name }) => name).join(', ');
  return message(
    '{0}\n{1}',
    search.otherContexts.includes(context)
      ? message('{0} is not recognized as a cluster of this computer, so Run does not use it.', context)
      : message('There is no context {0} of a real cluster.', context),
    names === '' ? describeNoCluster(search) : message('The clusters of this computer are: {0}', names),
  );
}

async function readConfig(machine: Machine, { files }: ClusterSearch, cluster: LocalCluster): Promise<ClientConfig> {
  const listed = files.join(machine.platform === 'win32' ? ';' : ':');
  const config = await readContextConfig({ ...machine, environment: { KUBECONFIG: listed } }, cluster.name);
  // The file was read twice.
  if (config.server.url !== cluster.server.replace(/\/+$/, ''))
    throw new Error(`the context ${cluster.name} has changed`);
  return config;
}

/** A cluster that was deleted and created again has the same name, and another uid. */
async function readClusterUid(
  { kubectl, clock }: Session,
  cluster: LocalCluster,
  signal: AbortSignal,
): Promise<string> {
  const silence = new AbortController();
  const timer = clock.schedule(connectMsMax, () => silence.abort());
  try {
    const options = { signal: AbortSignal.any([signal, silence.signal]) };
    return (await kubectl.api.get<KubernetesObject>('/api/v1/namespaces/kube-system', options)).metadata.uid;
  } catch (error) {
    const headline = message('Cannot connect to {0}. Nothing was changed.', cluster.name);
    throw new MessageError(message('{0}\n{1}', headline, message('{0}\n{1}', startAdvice(cluster), messageOf(error))));
  } finally {
    timer.dispose();
  }
}

function startAdvice(cluster: LocalCluster): Message {
  const name = nameInTool(cluster);
  const commands: Partial<Record<LocalCluster['tool'], string>> = {
    minikube: `minikube start -p ${name}`,
    k3d: `k3d cluster start ${name}`,
    kind: `docker start ${name}-control-plane`,
    Colima: `colima start --profile ${name}`,
  };
  const command = commands[cluster.tool];
  return command === undefined
    ? message('If it is stopped, open {0} and turn on Kubernetes.', cluster.tool)
    : message('If it is stopped, run this in an ordinary terminal: {0}', command);
}

function consentTo({ platform }: Machine, cluster: LocalCluster, endpoint: string): Consent {
  const load = loadCommand(cluster, 'IMAGE');
  return {
    key: endpoint,
    context: cluster.name,
    details: [
      message('This is not the lab. It changes the cluster {0} at {1}.', cluster.name, cluster.server),
      message('Your real Docker at {0} builds the images.', endpoint),
      load === undefined
        ? message('{0} uses the images of its own Docker, so nothing is loaded.', cluster.tool)
        : message('They reach the cluster with: {0}', commandText(load, platform)),
      message('Run asks again if the cluster or the Docker changes.'),
    ],
  };
}

function inContext(command: readonly string[], context: string, usualNamespace: string): readonly string[] {
  const flag = { kubectl: '--context', helm: '--kube-context' }[command[0] ?? ''];
  if (flag === undefined) return command;
  const namespace = usualNamespace === 'default' || command.includes('-n') ? [] : ['-n', 'default'];
  return [...command, ...namespace, flag, context];
}
