// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { openMemoryStore } from '../../src/control-plane/etcd/index.ts';
import { computerDiskReason, type HealthView } from '../../src/why/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { tell } from './clinic.ts';
import { awaitCause, expectCause } from './expect-cause.ts';
import { apply, openTerminal } from './terminal.ts';

const claimAndPod = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], containers: [{name: c, image: busybox, command: [sh, -c, "while echo line >>/data/note; do sleep 1; done; exit 1"], volumeMounts: [{name: d, mountPath: /data}]}]}}`;

async function runWriter() {
  const state = { world: createSimulatedWorld(1), store: openMemoryStore() };
  const terminal = await openTerminal(state);
  await terminal.type(`${apply(claimAndPod)}\nsleep 10s`);
  return { terminal, state, disk: state.world.disk };
}

it("names the computer's disk while it is full, as the cause of a pod's crash", async () => {
  const { terminal, disk } = await runWriter();
  disk.fill();
  await awaitCause(terminal, { id: 'computer-disk-full', health: 'error', object: 'ControlPlane lab' });
  await terminal.type('sleep 40s');
  const ofPod = (await terminal.why()).filter(({ object }) => object.kind === 'Pod');
  expect(ofPod.map(({ cause }) => cause?.kind)).toEqual(['ControlPlane']);

  disk.capacityBytes = Number.POSITIVE_INFINITY;
  await terminal.type('sleep 60s');
  expect(terminal.shown().filter(({ object }) => object.kind === 'ControlPlane')).toEqual([]);
  await terminal.close();
});

it('asks for a restart after the disk has refused a write of etcd', () => {
  const reasonFor = (fullFolders: readonly string[]) => {
    const plane = { metadata: { name: 'lab' }, status: { disk: { fullFolders, storeFailure: 'ENOSPC' } } };
    return computerDiskReason({ get: () => plane } as unknown as HealthView);
  };
  expectCause(reasonFor(['/lab']), { id: 'computer-disk-full', health: 'error', object: 'ControlPlane lab' });
  expectCause(reasonFor([]), { id: 'computer-disk-failed', health: 'error', object: 'ControlPlane lab' });
});

it('reports a claim whose file is missing', async () => {
  const { terminal, state, disk } = await runWriter();
  await terminal.close();
  await disk.remove('volumes');
  const again = await openTerminal(state);
  const reason = await again.reason('claim-damaged');
  expectCause(
    reason,
    { id: 'claim-damaged', health: 'warning', object: 'PersistentVolumeClaim data', field: 'spec.storageClassName' },
    tell(reason).replace(/claim-\w{32}/, 'claim-HASH'),
  );
  await again.close();
});
