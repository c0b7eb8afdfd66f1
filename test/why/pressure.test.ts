import { afterEach, beforeEach, expect, it } from 'vitest';
import { faults } from '../../src/kubernetes/api/index.ts';
import { type Clinic, openClinic } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic();
});
afterEach(() => clinic.close());

const pod = (script: string, resources = '{}', more = '') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: hog}, spec: {${more} containers: [{name: main, image: polinux/stress, command: [sh, -c, "${script}"], resources: ${resources}}]}}`;
const addFault = (name: string, type: 'DiskPressure' | 'PIDPressure') =>
  clinic.client.resource(faults).create({ metadata: { name }, spec: { type, node: 'node-1' } });

it('a pod that fills its node is one problem, that of the node', async () => {
  await clinic.apply(pod('exec stress --vm 1 --vm-bytes 8G'));
  await awaitCause(clinic, { id: 'evicted', health: 'error', object: 'Pod hog', field: 'spec.containers.0.resources' });
  await awaitCause(clinic, { id: 'node-memory', health: 'warning', object: 'Node node-1' });
  expect(clinic.keeper.current.filter(({ cause }) => cause === undefined)).toHaveLength(1);
});

it('a node without disk space', async () => {
  await addFault('node-disk', 'DiskPressure');
  await awaitCause(clinic, {
    id: 'node-disk',
    health: 'warning',
    object: 'Node node-1',
    fixes: [{ kind: 'endFaults', names: ['node-disk'] }],
  });
});

it('a node without process numbers', async () => {
  await addFault('node-processes', 'PIDPressure');
  await awaitCause(clinic, {
    id: 'node-processes',
    health: 'warning',
    object: 'Node node-1',
    fixes: [{ kind: 'endFaults', names: ['node-processes'] }],
  });
});

it('a pod that writes too much', async () => {
  await clinic.apply(pod('truncate -s 2M /f; sleep 1d', '{limits: {ephemeral-storage: 1Mi}}'));
  await awaitCause(clinic, {
    id: 'evicted-storage',
    health: 'error',
    object: 'Pod hog',
    field: 'spec.containers.0.resources',
  });
});

it('a pod with an unsafe sysctl', async () => {
  const sysctls = 'securityContext: {sysctls: [{name: kernel.msgmax, value: "1"}]},';
  await clinic.apply(pod('sleep 1d', '{}', sysctls));
  await awaitCause(clinic, { id: 'sysctl', health: 'error', object: 'Pod hog', field: 'spec.securityContext.sysctls' });
});
