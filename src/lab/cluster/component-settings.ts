import { applicationController, applicationInstaller } from '../../add-ons/index.ts';
import type { ApiServerOptions } from '../../control-plane/apiserver/index.ts';
import { Disks } from '../../nodes/containers/index.ts';
import type { LoadBalancers } from '../../nodes/network/index.ts';
import type { Decisions } from '../../control-plane/scheduler/index.ts';
import type { World } from '../../platform/index.ts';
import type { ClusterSpec } from './cluster-spec.ts';
import { type Holds, leadingComponents } from './control-planes/index.ts';
import { createDockerLists } from '../controllers/index.ts';
import type { NodeAuthority } from './node-authority.ts';
import { apiAddress, serviceCidr } from './node-settings.ts';
import { portabilityRules } from './portability-rules.ts';

/** What a spec means for every API server. */
export function serverSettingsOf(spec: ClusterSpec): Omit<ApiServerOptions, 'world' | 'store'> {
  return {
    components: () => spec.etcdHealth?.() ?? new Map(),
    momentsDisk: spec.momentsDisk,
    frontProxyCa: spec.frontProxyCa,
    address: apiAddress,
    serviceRange: serviceCidr,
    // Courses are written for kind and minikube, where pods get no zone label. `kubectl expose pod` would select by it.
    admission: { podTopologyLabels: false, portability: portabilityRules },
    ...spec.authentication,
    tokenSigner: spec.tokenSigner,
    verifySignature: spec.verifySignature,
    clientCa: spec.authorityPem,
  };
}

/** The lists of Docker's images and containers, by the names of their resources. */
export function dockerResourcesOf({ docker = createDockerLists() }: ClusterSpec) {
  return Object.entries(docker).map(([name, list]) => [`${name}.lab.drydock.dev`, list] as const);
}

interface Surroundings {
  readonly world: World;
  readonly loadBalancers: LoadBalancers;
  readonly clusterCidr: string;
  readonly disks: Disks;
  readonly decisions: Decisions;
  readonly holds: Holds;
  readonly nodeAuthority: NodeAuthority;
}

/** The controller manager and the scheduler, as a spec wants them. */
export function leadingComponentsOf(spec: ClusterSpec, surroundings: Surroundings) {
  const { world, loadBalancers, clusterCidr, disks, decisions, holds } = surroundings;
  const { repoServer } = spec;
  return leadingComponents({
    world,
    controllers: {
      rootCertificatePem: spec.authorityPem ?? '',
      loadBalancers,
      scheduleEndpointRemoval: spec.scheduleEndpointRemoval,
      ...(!spec.emptyMachines && { clusterCidr }),
      isEnabled: (name) => holds.settingsOf('kube-controller-manager')?.isEnabled?.(name) ?? true,
      applications: repoServer && {
        controller: (resources) => applicationController(resources, repoServer),
        installer: applicationInstaller,
      },
      disks: { remove: (handle) => disks.remove('claim', handle), grow: (handle) => disks.grown.fire(handle) },
      certificateSigner: surroundings.nodeAuthority.signer,
      signToken: spec.tokenSigner?.sign,
    },
    scheduler: { strategy: spec.binPacking === true ? 'MostAllocated' : 'LeastAllocated', decisions },
  });
}

/** The folders whose disks are full. */
export function fullFoldersOf({ folder = '.' }: ClusterSpec, { disk: { reserve } }: World): readonly string[] {
  return [...new Set([...(reserve.isFull() ? [folder] : []), ...reserve.listFullFolders()])];
}

/** The disks behind volumes. They are in memory, unless the spec has a folder for them. */
export function openDisks(spec: ClusterSpec, { clock, disk: { reserve } }: World): Disks {
  const onError = (error: unknown) => spec.log?.(`the files of a volume can't be saved: ${String(error)}`);
  const onDamage = (text: string) => spec.log?.(`in the folder volumes, ${text}`);
  const { volumesDisk: disk, inventoryDisk: inventory } = spec;
  return new Disks(disk && { disk, inventory, reserve, clock, onError, onDamage });
}
