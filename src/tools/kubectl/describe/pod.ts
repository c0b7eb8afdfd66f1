import { isPodTerminal, type Pod, qosClass } from '../../../kubernetes/api/index.ts';
import { writeContainers, writeResources } from './containers.ts';
import type { DescribeContext } from './context.ts';
import type { Description } from './description-writer.ts';
import { type EventSubject, namesOf } from './events.ts';
import { labelLines, terminationText, writeController, writeLabelsAndAnnotations, writeNames } from './metadata.ts';
import { spreadLines, tolerationLines } from './taints-and-spread.ts';
import { writeVolumes } from './volumes.ts';

const annotationMirror = 'kubernetes.io/config.mirror';

/** For events of a static pod, the kubelet uses its own uid for the pod, which is in an annotation. */
export function podSubjects({ metadata }: Pod): readonly EventSubject[] {
  const mirrored = metadata.annotations?.[annotationMirror];
  return [namesOf(mirrored === undefined ? metadata : { ...metadata, uid: mirrored })];
}

/** Kubernetes: describePod. */
export function describePod(out: Description, pod: Pod, context: DescribeContext): void {
  const { metadata, spec, status } = pod;
  writeNames(out, metadata);
  if (spec.priority !== undefined) out.field(0, 'Priority', spec.priority);
  if (spec.priorityClassName) out.field(0, 'Priority Class Name', spec.priorityClassName);
  if (spec.runtimeClassName) out.field(0, 'Runtime Class Name', spec.runtimeClassName);
  if (spec.serviceAccountName) out.field(0, 'Service Account', spec.serviceAccountName);
  out.field(0, 'Node', spec.nodeName ? `${spec.nodeName}/${status?.hostIP ?? ''}` : '<none>');
  if (status?.startTime) out.field(0, 'Start Time', out.times.long(status.startTime));
  writeLabelsAndAnnotations(out, metadata);
  writeStatus(out, pod, context.nowMs());
  writeAddresses(out, pod);
  writeController(out, pod);
  if (status?.nominatedNodeName) out.field(0, 'NominatedNodeName', status.nominatedNodeName);
  if (spec.resources) {
    out.line(0, 'Resources:');
    writeResources(out, 1, spec.resources);
  }
  const { initContainerStatuses, containerStatuses, ephemeralContainerStatuses } = status ?? {};
  if (spec.initContainers?.length)
    writeContainers(out, 'Init Containers', spec.initContainers, { statuses: initContainerStatuses, pod });
  writeContainers(out, 'Containers', spec.containers, { statuses: containerStatuses, pod });
  if (spec.ephemeralContainers?.length)
    writeContainers(out, 'Ephemeral Containers', spec.ephemeralContainers, {
      statuses: ephemeralContainerStatuses,
      pod,
    });
  writeConditions(out, pod);
  writeVolumes(out, spec.volumes, '');
  out.field(0, 'QoS Class', status?.qosClass || qosClass(pod));
  out.list(0, 'Node-Selectors', labelLines(spec.nodeSelector));
  out.list(0, 'Tolerations', tolerationLines(spec.tolerations));
  const spread = spreadLines(spec.topologySpreadConstraints);
  if (spread.length > 0) out.list(0, 'Topology Spread Constraints', spread);
}

function writeStatus(out: Description, pod: Pod, nowMs: number): void {
  const { metadata, spec, status } = pod;
  const termination = isPodTerminal(pod) ? undefined : terminationText(metadata, nowMs);
  out.field(0, 'Status', termination ?? status?.phase);
  if (termination !== undefined)
    out.field(0, 'Termination Grace Period', `${metadata.deletionGracePeriodSeconds ?? 0}s`);
  if (status?.reason) out.field(0, 'Reason', status.reason);
  if (status?.message) out.field(0, 'Message', status.message);
  const profile = spec.securityContext?.seccompProfile;
  if (!profile) return;
  out.field(0, 'SeccompProfile', profile.type);
  if (profile.type === 'Localhost') out.field(0, 'LocalhostProfile', profile.localhostProfile);
}

function writeAddresses(out: Description, { status }: Pod): void {
  out.field(0, 'IP', status?.podIP);
  if (!status?.podIPs?.length) return out.field(0, 'IPs', '<none>');
  out.line(0, 'IPs:');
  for (const { ip } of status.podIPs) out.field(1, 'IP', ip);
}

function writeConditions(out: Description, { spec, status }: Pod): void {
  const conditions = status?.conditions ?? [];
  if (spec.readinessGates?.length) {
    out.line(0, 'Readiness Gates:');
    out.line(1, 'Type', 'Status');
    for (const { conditionType } of spec.readinessGates) {
      const condition = conditions.find(({ type }) => type === conditionType);
      out.line(1, `${conditionType} `, `${condition?.status ?? '<none>'} `);
    }
  }
  if (conditions.length === 0) return;
  out.line(0, 'Conditions:');
  out.line(1, 'Type', 'Status');
  for (const condition of conditions) out.line(1, `${condition.type} `, `${condition.status} `);
}
