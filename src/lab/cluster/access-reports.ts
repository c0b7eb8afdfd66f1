import { type AccessReport, controllerOf, type StrandedFile } from '../../kubernetes/api/index.ts';
import type { PodInputs } from '../../nodes/kubelet/index.ts';
import type { Network } from '../../nodes/network/index.ts';
import type { Clock } from '../../platform/index.ts';
import { PolledObjects } from './polled-objects.ts';
import type { Machines } from './machines.ts';

type OpenPorts = Pick<Network, 'openPortsOf'>;

const objectsMax = 200;
/** A stranded file tells more than any number of other entries. */
const strandedWeight = 10_000;

/**
 * Serves one AccessReport for each controller: that of the pod which has the most to tell. A controller that the list lacks
 * has one with only its open ports, which a client can get by name.
 */
export function accessReportsOf(machineClock: Clock, machines: () => Machines, network: OpenPorts): PolledObjects {
  const reports = listedReportsOf(machineClock, machines);
  const getListed = reports.get.bind(reports);
  return Object.assign(reports, { get: (name: string) => getListed(name) ?? portsReportOf(name, machines(), network) });
}

function portsReportOf(owner: string, machines: Machines, network: OpenPorts): AccessReport | undefined {
  const running = [...machines.podInputs()].filter(
    ({ pod }) =>
      (controllerOf(pod) ?? pod.metadata).uid === owner &&
      pod.status?.phase !== 'Failed' &&
      pod.status?.phase !== 'Succeeded' &&
      pod.metadata.deletionTimestamp === undefined,
  );
  const [own = [], ...others] = running.map(({ pod }) => network.openPortsOf(pod.status?.podIP ?? ''));
  const shared = own.filter((port) => others.every((ports) => ports.includes(port)));
  return running[0] && toReport(owner, running[0], [], shared);
}

function listedReportsOf(machineClock: Clock, machines: () => Machines): PolledObjects {
  return new PolledObjects(machineClock, () => {
    const { podInputs: pods, privateFiles } = machines();
    const strandedOf = privateFiles.searchAmong(pods());
    const chosen = new Map<string, { readonly inputs: PodInputs; readonly size: number }>();
    const openPorts = new Map<string, readonly number[]>();
    for (const inputs of pods()) {
      const { pod, volumes } = inputs;
      if (volumes.accessLogs === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
      const { uid } = controllerOf(pod) ?? pod.metadata;
      if (chosen.size === objectsMax && !chosen.has(uid)) continue;
      if (pod.status?.phase !== 'Failed' && pod.status?.phase !== 'Succeeded') {
        const own = [...volumes.accessLogs.values()].flatMap((log) => log.openPorts);
        openPorts.set(uid, openPorts.get(uid)?.filter((port) => own.includes(port)) ?? own);
      }
      let size = strandedOf(inputs).length * strandedWeight;
      for (const log of volumes.accessLogs.values()) size += log.size;
      if (size > (chosen.get(uid)?.size ?? 0)) chosen.set(uid, { inputs, size });
    }
    return Array.from(chosen, ([owner, { inputs }]) =>
      toReport(owner, inputs, strandedOf(inputs), openPorts.get(owner) ?? []),
    );
  });
}

function toReport(
  owner: string,
  { pod, volumes }: PodInputs,
  stranded: readonly StrandedFile[],
  openPorts: readonly number[],
): AccessReport {
  const { namespace = '', name, uid, creationTimestamp } = pod.metadata;
  const containers = Array.from(volumes.accessLogs?.values() ?? [], (log) => log.report());
  return {
    apiVersion: 'lab.drydock.dev/v1alpha1',
    kind: 'AccessReport',
    metadata: { name: owner, uid: `access-${owner}`, resourceVersion: '', creationTimestamp },
    spec: { pod: { namespace, name, uid }, containers, openPorts, ...(stranded.length > 0 && { stranded }) },
  };
}
