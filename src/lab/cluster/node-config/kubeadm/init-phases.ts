// Kubernetes: cmd/kubeadm/app/cmd/phases/init.
import { serverText } from '../../../../base/index.ts';
import { configMaps, type NewObject, nodes, type Secret, secrets } from '../../../../kubernetes/api/index.ts';
import { type Client, ignoring } from '../../../../kubernetes/client/index.ts';
import type { Process } from '../../../../linux/kernel/index.ts';
import { loaded } from '../../../../linux/lib/index.ts';
import { builtInObject } from '../../built-in-object.ts';
import { componentNames } from '../../control-planes/index.ts';
import { controlPlaneLabel } from '../../mark-control-plane.ts';
import { manifestFile } from '../components/index.ts';
import { credentialFiles } from '../credentials/credential-files.ts';
import { caPath, kubernetesFolder, pkiFolder } from '../credentials/layout.ts';
import { dataFolderFile, defaultDataFolder, stateOfDataFolder } from '../etcd/data-folder.ts';
import { defaultConfig, manifestsFolder } from '../kubelet/default-files.ts';
import { exists } from '../os/config-lines.ts';
import type { EmptyMachines } from '../types.ts';
import { installBootstrapObjects } from './bootstrap-objects.ts';
import { KubeadmError, type KubeadmHost, poll, writeFiles } from './host.ts';
import { clusterImages, pullImage } from './images.ts';
import { clusterConfiguration } from './init-settings.ts';
import { startKubelet, waitForNode } from './kubelet-start.ts';

/** One run of `kubeadm init` whose checks have passed. */
interface InitRun extends KubeadmHost {
  readonly machines: EmptyMachines;
  readonly process: Process;
  readonly client: Client;
  readonly podSubnet: string;
  readonly tokenSecret: NewObject<Secret>;
  readonly shownToken: string;
}

const waitMs = 60_000;

/** The phases in their order, with the names that kubeadm's errors have. */
export const initPhases: readonly (readonly [name: string, phase: (run: InitRun) => Promise<void>])[] = [
  ['preflight', pullImages],
  ['certs', beginCluster],
  ['certs', writeCredentials],
  ['control-plane', writeManifests],
  ['wait-control-plane', startControlPlane],
  ['upload-config', uploadConfig],
  ['mark-control-plane', markNode],
  ['bootstrap-token', createToken],
  ['addon', installAddOns],
];

async function pullImages(run: InitRun): Promise<void> {
  await run.process.print('[preflight] Pulling images required for setting up a Kubernetes cluster\n');
  for (const image of clusterImages()) await pullImage(run, run.process, image);
}

/** A user who has ignored the check of etcd's folder keeps the cluster in it. */
async function beginCluster({ machines, node, process, podSubnet }: InitRun): Promise<void> {
  if (machines.isMember(node.name) && stateOfDataFolder(node.files, defaultDataFolder) !== undefined) {
    if (podSubnet === machines.podSubnet) return;
    throw new KubeadmError(
      serverText("the cluster in {0} has another pod network. Run 'kubeadm reset' first", defaultDataFolder),
    );
  }
  if (exists(node.files, caPath))
    await process.write(2, serverText("[certs] WARNING: the lab can't use an existing CA, and replaces {0}\n", caPath));
  await machines.beginCluster(podSubnet);
}

async function writeCredentials(run: InitRun): Promise<void> {
  const { cluster, machines, node, process } = run;
  const files = await loaded(process, credentialFiles(cluster, node));
  writeFiles(run, process, files);
  const namesIn = (folder: string, ending: string) =>
    files.flatMap(({ path }) =>
      path.startsWith(folder) && path.endsWith(ending) ? path.slice(folder.length + 1, -ending.length) : [],
    );
  const verb = machines.isMember(node.name) ? 'Using existing' : 'Generating';
  await process.print(`[certs] Using certificateDir folder "${pkiFolder}"\n`);
  for (const name of namesIn(pkiFolder, '.key'))
    await process.print(`[certs] ${verb} "${name}" ${name === 'sa' ? 'key and public key' : 'certificate and key'}\n`);
  await process.print(`[kubeconfig] Using kubeconfig folder "${kubernetesFolder}"\n`);
  for (const name of namesIn(kubernetesFolder, '.conf'))
    await process.print(`[kubeconfig] Writing "${name}.conf" kubeconfig file\n`);
}

async function writeManifests(run: InitRun): Promise<void> {
  const { cluster, process } = run;
  writeFiles(run, process, [dataFolderFile]);
  for (const name of componentNames) {
    await process.print(
      name === 'etcd'
        ? `[etcd] Creating static Pod manifest for local etcd in "${manifestsFolder}"\n`
        : `[control-plane] Creating static Pod manifest for "${name}"\n`,
    );
    writeFiles(run, process, [manifestFile(cluster, name)]);
  }
}

async function startControlPlane(run: InitRun): Promise<void> {
  const { cluster, process } = run;
  await startKubelet(run, process);
  await process.print(
    `[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "${manifestsFolder}"\n`,
  );
  for (const name of componentNames) {
    if (!(await poll(run, process, waitMs, async () => cluster.planes.holds.isOn(name) || undefined)))
      throw new KubeadmError(
        serverText(
          "{0} is not healthy after {1}s\nhint: list this node's containers with: crictl ps -a",
          name,
          waitMs / 1000,
        ),
      );
    await process.print(`[control-plane-check] ${name} is healthy\n`);
  }
}

async function uploadConfig({ process, client, podSubnet }: InitRun): Promise<void> {
  const store = (name: string, data: Record<string, string>) =>
    builtInObject(configMaps, { metadata: { name, namespace: 'kube-system' }, data }).createIfMissing(client);
  await process.print(
    '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace\n',
  );
  await store('kubeadm-config', { ClusterConfiguration: clusterConfiguration(podSubnet) });
  await store('kubelet-config', { kubelet: defaultConfig });
}

async function markNode(run: InitRun): Promise<void> {
  const { process, client } = run;
  const { name } = run.node;
  await waitForNode(run, process, client);
  const marking = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`;
  await process.print(
    `${marking} labels: [${controlPlaneLabel}]\n${marking} taints [${controlPlaneLabel}:NoSchedule]\n`,
  );
  // The node controller writes taints too.
  const marked = await poll(run, process, waitMs, async () => {
    const {
      metadata: { resourceVersion },
      spec,
    } = await client.resource(nodes).get({ name });
    const others = (spec.taints ?? []).filter(({ key }) => key !== controlPlaneLabel);
    const patch = {
      metadata: { resourceVersion, labels: { [controlPlaneLabel]: '' } },
      spec: { taints: [{ key: controlPlaneLabel, effect: 'NoSchedule' }, ...others] },
    };
    return ignoring(['Conflict'], client.resource(nodes).patch({ name }, patch));
  });
  if (marked === undefined) throw new KubeadmError('timed out waiting for the condition');
}

async function createToken({ cluster, process, client, tokenSecret, shownToken }: InitRun): Promise<void> {
  await process.print(`[bootstrap-token] Using token: ${shownToken}\n`);
  await process.print('[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles\n');
  const tokens = client.resource(secrets);
  if ((await ignoring(['AlreadyExists'], tokens.create(tokenSecret))) === undefined)
    await tokens.patch({ namespace: 'kube-system', name: tokenSecret.metadata.name ?? '' }, tokenSecret);
  await installBootstrapObjects(cluster);
}

async function installAddOns({ machines, process }: InitRun): Promise<void> {
  await machines.installAddOns();
  await process.print('[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy\n');
}
