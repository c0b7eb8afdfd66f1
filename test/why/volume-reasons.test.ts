// @module-tag cpu-bound
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Clinic, openClinic, tell } from './clinic.ts';
import { awaitCause, expectCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic(2);
});
afterEach(() => clinic.close());

const object = (kind: string, name: string, spec: string) =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: {${spec}}`;
const claim = (more = '', mode = 'ReadWriteOnce') =>
  object('PersistentVolumeClaim', 'data', `accessModes: [${mode}], resources: {requests: {storage: 2Gi}}, ${more}`);
const volume = (more: string, size = '2Gi') =>
  object(
    'PersistentVolume',
    'disk',
    `accessModes: [ReadWriteOnce], capacity: {storage: ${size}}, hostPath: {path: /mnt/a}, ${more}`,
  );
const pod = (name: string, source = 'persistentVolumeClaim: {claimName: data}', more = '') =>
  object(
    'Pod',
    name,
    `containers: [{name: main, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, ${source}}], ${more}`,
  );
const storageClass = (name: string, provisioner: string, mode = 'Immediate') =>
  `apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: ${name}}\nprovisioner: ${provisioner}\nvolumeBindingMode: ${mode}`;
const onNode = (name: string) => `nodeSelector: {kubernetes.io/hostname: ${name}}`;

const apply = (...manifests: readonly string[]) => clinic.apply(manifests.join('\n---\n'));

describe('a claim', () => {
  it('has no problem while it waits for its first pod, and neither has that pod', async () => {
    const seen: string[] = [];
    clinic.keeper.onDidChange(() => seen.push(...clinic.keeper.current.map(({ id }) => id)));
    await apply(claim());
    await awaitCause(clinic, {
      id: 'claim-waits',
      health: 'none',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
    await clinic.lab.advance(30_000);
    await clinic.apply(pod('web'));
    await clinic.lab.advance(30_000);
    expect([seen, clinic.keeper.current]).toEqual([['claim-waits'], []]);
  });
  it('is not called normal beside running pods, until a workload names it', async () => {
    await clinic.apply(pod('web', 'emptyDir: {}'));
    await clinic.lab.advance(10_000);
    await apply(claim());
    await awaitCause(clinic, {
      id: 'claim-waits',
      health: 'none',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
    await clinic.apply(`{apiVersion: batch/v1, kind: CronJob, metadata: {name: backup}, spec: {schedule: '0 3 * * *',
      jobTemplate: {spec: {template: {spec: {restartPolicy: Never, volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],
      containers: [{name: main, image: busybox, volumeMounts: [{name: v, mountPath: /v}]}]}}}}}}`);
    await clinic.lab.advance(3_000);
    expect(tell(await clinic.reason('claim-waits'))).toMatch(/That is normal/);
  });
  it('is told of its missing class, also beside a free volume', async () => {
    await apply(volume('storageClassName: manual'), claim('storageClassName: gp2'));
    await awaitCause(clinic, {
      id: 'claim-mismatch',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
  });
  it('that no pod uses is told of before it counts as a problem', async () => {
    await apply(claim('storageClassName: fast'));
    await awaitCause(clinic, {
      id: 'claim-new',
      health: 'none',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
    expect((await clinic.reason('claim-class')).health).toBe('warning');
  });
  it('that has its volume is told of while no pod uses it', async () => {
    await clinic.apply(`${claim()}\n---\n${pod('web')}`);
    await clinic.lab.advance(10_000);
    expect(clinic.keeper.current).toEqual([]);
    await clinic.remove('Pod', 'default', 'web');
    await awaitCause(clinic, {
      id: 'claim-unused',
      health: 'none',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
    await clinic.apply(pod('next'));
    await clinic.lab.advance(10_000);
    expect(clinic.keeper.current).toEqual([]);
  });
  it('of a StatefulSet is told of only after the set is gone, because its row lists it', async () => {
    const set = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: nginx}]}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
    const unused = () => clinic.keeper.current.flatMap(({ id, object }) => (id === 'claim-unused' ? object.name : []));
    await clinic.apply(set);
    for (const replicas of [2, 1]) {
      await clinic.patch('StatefulSet', 'db', { spec: { replicas } });
      await clinic.lab.advance(15_000);
      expect(unused()).toEqual([]);
    }
    await clinic.remove('StatefulSet', 'default', 'db');
    await clinic.lab.advance(10_000);
    expect(unused()).toEqual(['data-db-0', 'data-db-1']);
  });
  it('whose volume was deleted', async () => {
    await clinic.apply(`${volume('')}\n---\n${claim('storageClassName: ""')}`);
    await clinic.lab.advance(2_000);
    await clinic.remove('PersistentVolume', undefined, 'disk');
    await clinic.patch('PersistentVolume', 'disk', { metadata: { finalizers: null } });
    await awaitCause(clinic, {
      id: 'claim-lost',
      health: 'error',
      object: 'PersistentVolumeClaim data',
      field: 'spec.volumeName',
    });
  });
  it('leaves a volume behind that nobody can delete', async () => {
    await clinic.apply(`${volume('persistentVolumeReclaimPolicy: Delete')}\n---\n${claim('storageClassName: ""')}`);
    await clinic.lab.advance(2_000);
    await clinic.remove('PersistentVolumeClaim', 'default', 'data');
    await awaitCause(clinic, {
      id: 'volume-failed',
      health: 'warning',
      object: 'PersistentVolume disk',
      field: 'spec.claimRef',
    });
  });
  it('of a class that does not exist, and its pod', async () => {
    await apply(claim('storageClassName: gp2'), pod('web'));
    await awaitCause(clinic, {
      id: 'claim-class',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
      fixes: [
        {
          create: {
            apiVersion: 'storage.k8s.io/v1',
            kind: 'StorageClass',
            metadata: { name: 'gp2' },
            provisioner: 'disk.lab.drydock.dev',
            allowVolumeExpansion: true,
          },
        },
      ],
    });
    await awaitCause(clinic, {
      id: 'pending-claim',
      health: 'warning',
      object: 'Pod web',
      field: 'PersistentVolumeClaim data: spec',
      fixes: [
        {
          create: {
            apiVersion: 'storage.k8s.io/v1',
            kind: 'StorageClass',
            metadata: { name: 'gp2' },
            provisioner: 'disk.lab.drydock.dev',
            allowVolumeExpansion: true,
          },
        },
      ],
    });
  });
  it("of a cloud's class", async () => {
    await apply(storageClass('fast', 'kubernetes.io/gce-pd'), claim('storageClassName: fast'));
    await awaitCause(clinic, {
      id: 'claim-provisioner',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
  });
  it('that is larger than its volume', async () => {
    await apply(volume('storageClassName: manual', '1Gi'), claim('storageClassName: manual'));
    await awaitCause(clinic, {
      id: 'claim-mismatch',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.resources.requests.storage',
    });
  });
  it('with an access mode that its volume lacks', async () => {
    await apply(volume(''), claim('storageClassName: ""', 'ReadWriteMany'));
    await awaitCause(clinic, {
      id: 'claim-mismatch',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.accessModes',
    });
  });
  it('without any volume', async () => {
    await apply(claim('storageClassName: ""'));
    await awaitCause(clinic, {
      id: 'claim-no-volume',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
  });
  it('that the provisioner refuses', async () => {
    await apply(claim('volumeMode: Block'), pod('web'));
    await awaitCause(clinic, {
      id: 'claim-unbound',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
  });
  it('that is deleted while a pod uses it', async () => {
    await clinic.apply(`${claim()}\n---\n${pod('web')}`);
    await clinic.lab.advance(2_000);
    await clinic.remove('PersistentVolumeClaim', 'default', 'data');
    await awaitCause(clinic, { id: 'deletion-in-use', health: 'warning', object: 'PersistentVolumeClaim data' });
  });
  it('that leaves its volume behind', async () => {
    await clinic.apply(`${volume('')}\n---\n${claim('storageClassName: ""')}`);
    await clinic.lab.advance(2_000);
    await clinic.remove('PersistentVolumeClaim', 'default', 'data');
    await awaitCause(clinic, {
      id: 'volume-released',
      health: 'warning',
      object: 'PersistentVolume disk',
      field: 'spec.claimRef',
    });
    await apply(claim('storageClassName: ""'));
    await awaitCause(clinic, {
      id: 'claim-no-volume',
      health: 'warning',
      object: 'PersistentVolumeClaim data',
      field: 'spec.storageClassName',
    });
  });
});

describe('a pod', () => {
  it('whose claim is missing', async () => {
    await apply(pod('web'));
    await awaitCause(clinic, {
      id: 'claim-missing',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.volumes.0.persistentVolumeClaim.claimName',
      fixes: [
        {
          create: {
            apiVersion: 'v1',
            kind: 'PersistentVolumeClaim',
            metadata: { name: 'data', namespace: 'default' },
            spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
          },
        },
      ],
    });
  });
  it('whose claim is misspelt', async () => {
    await apply(claim(), pod('web', 'persistentVolumeClaim: {claimName: dtaa}'));
    await awaitCause(clinic, {
      id: 'claim-missing',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.volumes.0.persistentVolumeClaim.claimName',
      fixes: [{ change: 'Pod web', set: { 'spec.volumes.0.persistentVolumeClaim.claimName': 'data' } }],
    });
  });
  it('whose volume is on another node', async () => {
    const there =
      'nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}]}}';
    await apply(
      volume(there),
      claim('volumeName: disk, storageClassName: ""'),
      pod('web', undefined, onNode('node-2')),
    );
    await awaitCause(clinic, {
      id: 'volume-elsewhere',
      health: 'warning',
      object: 'Pod web',
      field: 'spec.volumes.0.persistentVolumeClaim.claimName',
    });
  });
  it('whose volume another node has attached', async () => {
    await clinic.apply(`${claim()}\n---\n${pod('first', undefined, onNode('node-1'))}`);
    await clinic.lab.advance(2_000);
    await apply(pod('second', undefined, onNode('node-2')));
    const reason = await clinic.reason('volume-taken');
    expectCause(
      reason,
      {
        id: 'volume-taken',
        health: 'warning',
        object: 'Pod second',
        field: 'spec.volumes.0.persistentVolumeClaim.claimName',
      },
      tell(reason).replace(/pvc-[\w-]+/, 'pvc-…'),
    );
  });
  it('with a folder of the computer as its hostPath', async () => {
    await apply(pod('web', 'hostPath: {path: /Users/ann/site, type: Directory}'));
    await awaitCause(clinic, {
      id: 'volume-path',
      health: 'error',
      object: 'Pod web',
      field: 'spec.volumes.0.hostPath.path',
    });
  });
  it("with a cloud's disk", async () => {
    await apply(pod('web', 'gcePersistentDisk: {pdName: mongodb}'));
    await awaitCause(clinic, { id: 'volume-unavailable', health: 'error', object: 'Pod web', field: 'spec.volumes' });
  });
});
