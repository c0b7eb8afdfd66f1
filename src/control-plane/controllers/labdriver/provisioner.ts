import {
  claimReference,
  isLabProvisioner,
  labDriver,
  labelHostname,
  type NewObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
  persistentVolumeClaims,
  persistentVolumes,
  type StorageClass,
  storageClasses,
  storageClassOf,
  volumeAnnotations,
} from '../../../kubernetes/api/index.ts';
import { messageOf, serverText } from '../../../base/index.ts';
import { objectKey, objectReference } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { createUnlessThere } from '../shared/errors.ts';
import { deleterFinalizer } from './deleter.ts';
import { driverWorkers } from './disk-service.ts';

/** Makes a volume for each claim that the binder hands over. Kubernetes: kubernetes-csi/external-provisioner. */
export const startProvisioner: StartController = (context) => {
  const { client, informers, recorder } = context;
  const classes = informers.informer(storageClasses);
  const volumes = informers.informer(persistentVolumes).lister;
  const isHandedOver = (claim: PersistentVolumeClaim) =>
    !claim.spec.volumeName &&
    isLabProvisioner(claim.metadata.annotations?.[volumeAnnotations.provisioner]) &&
    volumes.getByKey(volumeNameFor(claim)) === undefined;
  return new ControlLoop(context).workOn(
    informers.informer(persistentVolumeClaims),
    isHandedOver,
    provision,
    driverWorkers,
  );

  async function provision(claim: PersistentVolumeClaim): Promise<void> {
    const tell = (type: 'Normal' | 'Warning', reason: string, message: string) =>
      recorder.event(objectReference(persistentVolumeClaims, claim), type, reason, message);
    const fail = (why: string) =>
      tell(
        'Warning',
        'ProvisioningFailed',
        `failed to provision volume with StorageClass "${storageClassOf(claim)}": ${why}`,
      );
    await classes.waitForSync();
    const kind = classes.lister.getByKey(storageClassOf(claim));
    if (kind === undefined) throw new Error(`storageclass.storage.k8s.io "${storageClassOf(claim)}" not found`);
    tell('Normal', 'Provisioning', `External provisioner is provisioning volume for claim "${objectKey(claim)}"`);
    const refusal = refusalOf(claim);
    if (refusal !== undefined) return fail(refusal);
    if (kind.provisioner !== labDriver)
      tell(
        'Normal',
        'StandIn',
        serverText('{0} is not part of this lab. The volume is made by {1} instead', kind.provisioner, labDriver),
      );
    await createUnlessThere(client.resource(persistentVolumes).create(volumeFor(claim, kind))).catch(
      (error: unknown) => {
        fail(messageOf(error));
        throw error;
      },
    );
    tell('Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${volumeNameFor(claim)}`);
  }
};

const volumeNameFor = ({ metadata }: PersistentVolumeClaim) => `pvc-${metadata.uid}`;

function refusalOf({ spec }: PersistentVolumeClaim): string | undefined {
  if (spec.selector !== undefined) return 'claim Selector is not supported';
  if (spec.volumeMode === 'Block') return serverText('the lab has no block devices: use volumeMode Filesystem');
  if (spec.dataSource ?? spec.dataSourceRef) return serverText('the lab makes only empty volumes: remove dataSource');
  return undefined;
}

function volumeFor(claim: PersistentVolumeClaim, kind: StorageClass): NewObject<PersistentVolume> {
  const name = volumeNameFor(claim);
  const { accessModes = [], resources, volumeAttributesClassName } = claim.spec;
  // The provisioners that the lab stands in for make a folder on one node, and keep its pods there.
  const node =
    kind.provisioner === labDriver ? undefined : claim.metadata.annotations?.[volumeAnnotations.selectedNode];
  const onNode = { matchExpressions: [{ key: labelHostname, operator: 'In', values: [node ?? ''] }] };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name,
      annotations: { [volumeAnnotations.provisionedBy]: kind.provisioner },
      finalizers: [deleterFinalizer],
    },
    spec: {
      accessModes,
      capacity: { storage: resources?.requests?.['storage'] ?? '0' },
      claimRef: claimReference(claim),
      csi: { driver: labDriver, volumeHandle: name },
      persistentVolumeReclaimPolicy: kind.reclaimPolicy ?? 'Delete',
      storageClassName: kind.metadata.name,
      ...(kind.mountOptions === undefined ? {} : { mountOptions: kind.mountOptions }),
      ...(volumeAttributesClassName ? { volumeAttributesClassName } : {}),
      ...(node === undefined ? {} : { nodeAffinity: { required: { nodeSelectorTerms: [onNode] } } }),
    },
  };
}
