export * from './access-report.ts';
export * from './access-explanation.ts';
export * from './call-parts.ts';
export * from './clock.ts';
export * from './cluster-autoscaler.ts';
export * from './control-plane.ts';
export * from './failed-call.ts';
export * from './fault.ts';
export * from './ingress-warning.ts';
export * from './machine.ts';
export * from './moment.ts';
export {
  clockName,
  controlPlaneCounts,
  raftMessagesSelector,
  controlPlaneName,
  nodeCountMax,
  nodeNumber,
  restoreBytesMax,
} from './names-and-limits.ts';
export * from './packet-parts.ts';
export * from './packet-trace.ts';
export * from './pod-change.ts';
export * from './raft-entry.ts';
export * from './raft-member.ts';
export * from './request-trace.ts';
export * from './restore.ts';
export * from './scheduling-decision.ts';
export * from './node-config.ts';
export * from './stale-input.ts';
export * from './traffic-flow.ts';
export * from './traffic-generator.ts';
export * from './used-secret.ts';
export * from './docker-objects.ts';
export * from './docker-overview.ts';
export * from './stop-wait.ts';
export * from './lesson-lease.ts';
