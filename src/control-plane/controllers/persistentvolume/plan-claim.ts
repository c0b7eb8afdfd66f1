import {
  isVolumeFor,
  matchingVolumes,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
  storageClassOf,
  volumeAnnotations,
  type VolumeMismatch,
  volumeMismatches,
  waitsForConsumer,
} from '../../../kubernetes/api/index.ts';

/** What the binder knows about one claim. */
export interface ClaimFacts {
  readonly claim: PersistentVolumeClaim;
  /** The volume that the claim names. */
  readonly named: PersistentVolume | undefined;
  /** The volumes that name the claim, and the free ones of its class. */
  readonly offers: readonly PersistentVolume[];
  readonly storageClass: StorageClass | undefined;
  readonly defaultClass: string | undefined;
  /** The pods that use the claim and have no node, by name. */
  readonly waitingPods: readonly string[];
}

/** Something that a user should know. */
export type Notice = readonly [type: 'Normal' | 'Warning', reason: string, message: string];

/** The next step for a claim. */
export type ClaimPlan =
  | { readonly bind: PersistentVolume }
  | { readonly setClass: string }
  | { readonly askProvisioner: string; readonly notice: Notice }
  | { readonly phase: 'Pending' | 'Lost'; readonly notice?: Notice };

/** Kubernetes: pkg/controller/volume/persistentvolume, syncClaim. */
export function planClaim(facts: ClaimFacts): ClaimPlan {
  const { claim, named } = facts;
  if (claim.metadata.annotations?.[volumeAnnotations.bindCompleted] !== undefined) return planBound(claim, named);
  return claim.spec.volumeName ? planNamed(claim, named) : planAny(facts);
}

function planBound(claim: PersistentVolumeClaim, volume: PersistentVolume | undefined): ClaimPlan {
  const lost = (reason: string, message: string): ClaimPlan => ({
    phase: 'Lost',
    notice: ['Warning', reason, message],
  });
  if (!claim.spec.volumeName)
    return lost('ClaimLost', 'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!');
  if (volume === undefined)
    return lost('ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!');
  const { claimRef } = volume.spec;
  if (claimRef === undefined || claimRef.uid === claim.metadata.uid) return { bind: volume };
  return lost('ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly');
}

/** Kubernetes: checkVolumeSatisfyClaim. It does not look at the selector. */
const mismatchTexts: Readonly<Partial<Record<VolumeMismatch, string>>> = {
  size: 'requested PV is too small',
  class: 'storageClassName does not match',
  attributesClass: 'volumeAttributesClassName does not match',
  volumeMode: 'incompatible volumeMode',
  accessModes: 'incompatible accessMode',
};

/** The claim asks for one volume, by name. */
function planNamed(claim: PersistentVolumeClaim, volume: PersistentVolume | undefined): ClaimPlan {
  if (volume === undefined) return { phase: 'Pending' };
  const { name, deletionTimestamp } = volume.metadata;
  if (isVolumeFor(volume, claim)) return { bind: volume };
  if (volume.spec.claimRef !== undefined)
    return pending('Warning', 'FailedBinding', `volume "${name}" already bound to a different claim.`);
  const problem =
    deletionTimestamp === undefined
      ? mismatchTexts[volumeMismatches(volume, claim)[0] ?? 'selector']
      : `the volume is marked for deletion "${name}"`;
  if (problem === undefined) return { bind: volume };
  return pending('Warning', 'VolumeMismatch', `Cannot bind to requested volume "${name}": ${problem}`);
}

function planAny({ claim, offers, storageClass, defaultClass, waitingPods }: ClaimFacts): ClaimPlan {
  const isDelayed = waitsForConsumer(storageClass);
  const matching = matchingVolumes(claim, isDelayed ? offers.filter((one) => isVolumeFor(one, claim)) : offers);
  // A volume that can do more than the claim needs is kept for others, even if it is smaller.
  const [best] = matching.toSorted((a, b) => (a.spec.accessModes?.length ?? 0) - (b.spec.accessModes?.length ?? 0));
  if (best !== undefined) return { bind: best };
  const className = storageClassOf(claim);
  if (className === '' && claim.spec.storageClassName === undefined && defaultClass !== undefined)
    return { setClass: defaultClass };
  if (className === '')
    return pending(
      'Normal',
      'FailedBinding',
      'no persistent volumes available for this claim and no storage class is set',
    );
  if (storageClass === undefined)
    return pending('Warning', 'ProvisioningFailed', `storageclass.storage.k8s.io "${className}" not found`);
  if (!isDelayed || claim.metadata.annotations?.[volumeAnnotations.selectedNode] !== undefined)
    return planProvisioning(storageClass.provisioner);
  if (waitingPods.length === 0)
    return pending('Normal', 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding');
  const who = `${waitingPods.length > 1 ? 'pods' : 'pod'} ${waitingPods.join(',')}`;
  return pending('Normal', 'WaitForPodScheduled', `waiting for ${who} to be scheduled`);
}

/** Provisioners that were part of Kubernetes, and the CSI drivers that do their work now. */
const migrated = new Map([
  ['kubernetes.io/aws-ebs', 'ebs.csi.aws.com'],
  ['kubernetes.io/azure-disk', 'disk.csi.azure.com'],
  ['kubernetes.io/azure-file', 'file.csi.azure.com'],
  ['kubernetes.io/cinder', 'cinder.csi.openstack.org'],
  ['kubernetes.io/gce-pd', 'pd.csi.storage.gke.io'],
  ['kubernetes.io/portworx-volume', 'pxd.portworx.com'],
  ['kubernetes.io/vsphere-volume', 'csi.vsphere.vmware.com'],
]);

function planProvisioning(given: string): ClaimPlan {
  const name = migrated.get(given) ?? given;
  if (name.startsWith('kubernetes.io/'))
    return pending('Warning', 'ProvisioningFailed', `no volume plugin matched name: ${name}`);
  const message = `Waiting for a volume to be created either by the external provisioner '${name}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`;
  return { askProvisioner: name, notice: ['Normal', 'ExternalProvisioning', message] };
}

const pending = (...notice: Notice): ClaimPlan => ({ phase: 'Pending', notice });
