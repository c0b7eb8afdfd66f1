import type { Container, Pod } from '../../../../kubernetes/api/index.ts';
import { fail } from '../../errors.ts';

/** What is debugged, and how: in the pod itself, in a copy of it, or on a node. */
export type DebugStyle = 'ephemeral' | 'copy' | 'node';

/** What a copy keeps of its pod. */
export interface Keep {
  readonly labels: boolean;
  readonly annotations: boolean;
  readonly liveness: boolean;
  readonly readiness: boolean;
  readonly startup: boolean;
  readonly initContainers: boolean;
}

type SecurityContext = NonNullable<Container['securityContext']>;

interface Profile {
  /** Drops the container's own security context: always (true) or only when debugging a node. */
  readonly clears?: true | 'node';
  readonly security?: SecurityContext;
  readonly capabilities?: readonly string[];
  /** When debugging a node: which parts of the node the pod can see. */
  readonly onNode?: readonly ('files' | 'namespaces')[];
}

/** Kubernetes: kubectl/pkg/cmd/debug, profiles.go. */
const profiles: Readonly<Record<string, Profile>> = {
  legacy: { onNode: ['files', 'namespaces'] },
  general: { clears: 'node', capabilities: ['SYS_PTRACE'], onNode: ['files', 'namespaces'] },
  baseline: { clears: true },
  restricted: {
    clears: true,
    security: {
      runAsNonRoot: true,
      capabilities: { drop: ['ALL'] },
      allowPrivilegeEscalation: false,
      seccompProfile: { type: 'RuntimeDefault' },
    },
  },
  netadmin: { capabilities: ['NET_ADMIN', 'NET_RAW'], onNode: ['namespaces'] },
  sysadmin: { security: { privileged: true }, onNode: ['files', 'namespaces'] },
};

/** Throws if no profile has this name. */
export function checkProfile(name: string): void {
  if (!Object.hasOwn(profiles, name)) fail(`unknown profile: ${name}`);
}

/** The container with the rights that a profile gives it. */
export function withRights(container: Container, name: string, style: DebugStyle): Container {
  const { clears, security, capabilities = [] } = profiles[name] as Profile;
  const { securityContext, ...rest } = container;
  const clean = clears === true || (clears === 'node' && style === 'node');
  const before: SecurityContext = clean ? {} : (securityContext ?? {});
  const added = clears === 'node' && style === 'node' ? [] : capabilities;
  const context: SecurityContext = {
    ...before,
    ...security,
    ...(added.length === 0
      ? {}
      : { capabilities: { ...before.capabilities, add: [...(before.capabilities?.add ?? []), ...added] } }),
  };
  const mounts = style === 'node' && profiles[name]?.onNode?.includes('files');
  return {
    ...rest,
    ...(Object.keys(context).length === 0 ? {} : { securityContext: context }),
    ...(mounts ? { volumeMounts: [...(rest.volumeMounts ?? []), { mountPath: '/host', name: 'host-root' }] } : {}),
  };
}

/** The fields that let a debugging pod see files or namespaces of its node. */
export function nodeFields(name: string): Partial<Pod['spec']> {
  const { onNode = [] } = profiles[name] as Profile;
  return {
    ...(onNode.includes('files') ? { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] } : {}),
    ...(onNode.includes('namespaces') ? { hostNetwork: true, hostPID: true, hostIPC: true } : {}),
  };
}

/**
 * A copy of the pod with the parts that keep names; with the profile legacy, all parts but the labels. Services don't
 * find a copy without labels.
 */
export function strip({ metadata, spec, ...pod }: Pod, name: string, keep: Keep): Pod {
  const isLegacy = name === 'legacy';
  const { labels, annotations, ...others } = metadata;
  const { initContainers, ...rest } = spec;
  const containers = spec.containers.map(({ livenessProbe, readinessProbe, startupProbe, ...container }) => ({
    ...container,
    ...((isLegacy || keep.liveness) && livenessProbe ? { livenessProbe } : {}),
    ...((isLegacy || keep.readiness) && readinessProbe ? { readinessProbe } : {}),
    ...((isLegacy || keep.startup) && startupProbe ? { startupProbe } : {}),
  }));
  return {
    ...pod,
    metadata: {
      ...others,
      ...(!isLegacy && keep.labels && labels ? { labels } : {}),
      ...((isLegacy || keep.annotations) && annotations ? { annotations } : {}),
    },
    spec: {
      ...rest,
      containers,
      ...((isLegacy || keep.initContainers) && initContainers ? { initContainers } : {}),
      ...(isLegacy || spec.shareProcessNamespace !== undefined ? {} : { shareProcessNamespace: true }),
    },
  };
}
