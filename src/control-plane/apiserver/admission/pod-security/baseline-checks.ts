import { ownValue } from '../../../../base/index.ts';
import type { PodSpec, SELinuxOptions } from '../../../../kubernetes/api/index.ts';
import {
  type CheckPod,
  type Checks,
  containersOf,
  containersWhere,
  forbiddenIn,
  joinQuoted,
  namedContainers,
  plural,
  setters,
  sorted,
  unlessUserNamespace,
  uses,
  type Violation,
} from './pod-check.ts';

// Kubernetes: pod-security-admission/policy. Each check has its own file check_<id>.go there.

const appArmorPrefix = 'container.apparmor.security.beta.kubernetes.io/';
const seccompPod = 'seccomp.security.alpha.kubernetes.io/pod';
const seccompContainerPrefix = 'container.seccomp.security.alpha.kubernetes.io/';

const allowedCapabilities = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
];
const seLinuxTypes = ['', 'container_t', 'container_init_t', 'container_kvm_t'] as const;
const allowedSysctls = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.ping_group_range',
  'net.ipv4.ip_unprivileged_port_start',
] as const;
const sysctls27 = [...allowedSysctls, 'net.ipv4.ip_local_reserved_ports'] as const;
const sysctls29 = [
  ...sysctls27,
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
] as const;
const sysctls32 = [...sysctls29, 'net.ipv4.tcp_rmem', 'net.ipv4.tcp_wmem'] as const;

/** The types of profiles that don't confine a program, and who sets them. `who` is '' if nobody does. */
function unconfinedProfiles(spec: PodSpec, field: 'appArmorProfile' | 'seccompProfile') {
  const forbidden = (type: string | undefined) =>
    type === undefined || type === 'RuntimeDefault' || type === 'Localhost' ? [] : [type];
  const ofPod = forbidden(spec.securityContext?.[field]?.type);
  const { names, values } = forbiddenIn(spec, ({ securityContext }) => forbidden(securityContext?.[field]?.type));
  return { who: setters(ofPod.length > 0, names), types: sorted([...ofPod, ...values]) };
}

const isConfining = (profile: string) => profile === 'runtime/default' || profile.startsWith('localhost/');

const appArmorProfile: CheckPod = (spec, annotations = {}) => {
  const { who, types } = unconfinedProfiles(spec, 'appArmorProfile');
  const annotated = Object.entries(annotations)
    .filter(([key, value]) => key.startsWith(appArmorPrefix) && value !== '' && !isConfining(value))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .sort();
  const values = [...types, ...annotated];
  if (values.length === 0) return undefined;
  const all = [who, annotated.length === 0 ? '' : plural('annotation', annotated)].filter((text) => text !== '');
  return {
    reason: plural('forbidden AppArmor profile', values),
    detail: `${all.join(' and ')} must not set AppArmor profile type to ${joinQuoted(values)}`,
  };
};

/** Says which containers add other capabilities than the allowed ones, if any does. */
export function addedCapabilities(spec: PodSpec, allowed: readonly string[]): string | undefined {
  const { names, values } = forbiddenIn(spec, ({ securityContext }) =>
    (securityContext?.capabilities?.add ?? []).filter((capability) => !allowed.includes(capability)),
  );
  if (names.length === 0) return undefined;
  return `${namedContainers(names)} must not include ${joinQuoted(values)} in securityContext.capabilities.add`;
}

const capabilities: CheckPod = (spec) => {
  const detail = addedCapabilities(spec, allowedCapabilities);
  return detail === undefined ? undefined : { reason: 'non-default capabilities', detail };
};

const hostNamespaces: CheckPod = (spec) => {
  const used = [
    ...(spec.hostNetwork ? ['hostNetwork=true'] : []),
    ...(spec.hostPID ? ['hostPID=true'] : []),
    ...(spec.hostIPC ? ['hostIPC=true'] : []),
  ];
  return used.length === 0 ? undefined : { reason: 'host namespaces', detail: used.join(', ') };
};

const hostPathVolumes: CheckPod = (spec) => {
  const bad = (spec.volumes ?? []).filter(({ hostPath }) => hostPath !== undefined).map(({ name }) => name);
  return bad.length === 0
    ? undefined
    : { reason: 'hostPath volumes', detail: `${plural('volume', bad)} ${joinQuoted(bad)}` };
};

const hostPorts: CheckPod = (spec) => {
  const { names, values } = forbiddenIn(spec, ({ ports = [] }) =>
    ports.flatMap(({ hostPort }) => (hostPort ? String(hostPort) : [])),
  );
  if (names.length === 0) return undefined;
  const reason = 'hostPort';
  return { reason, detail: `${namedContainers(names)} ${uses(names)} ${plural(reason, values)} ${values.join(', ')}` };
};

const hostProbesAndHostLifecycle: CheckPod = (spec) => {
  const { names, values } = forbiddenIn(spec, ({ livenessProbe, readinessProbe, startupProbe, lifecycle }) =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
      .flatMap((handler) => [handler?.httpGet?.host ?? '', handler?.tcpSocket?.host ?? ''])
      .filter((host) => host !== ''),
  );
  if (names.length === 0) return undefined;
  const bad = sorted(names);
  const reason = 'probe or lifecycle host';
  return { reason, detail: `${namedContainers(bad)} ${uses(bad)} ${plural(reason, values)} ${joinQuoted(values)}` };
};

const privileged: CheckPod = (spec) => {
  const bad = containersWhere(spec, ({ securityContext }) => securityContext?.privileged === true);
  return bad.length === 0
    ? undefined
    : { reason: 'privileged', detail: `${namedContainers(bad)} must not set securityContext.privileged=true` };
};

/** Kubernetes: procMount_1_0. The restricted level uses it, too. */
export const procMount: CheckPod = (spec) => {
  const { names, values } = forbiddenIn(spec, ({ securityContext }) => {
    const type = securityContext?.procMount ?? 'Default';
    return type === 'Default' ? [] : [type];
  });
  if (names.length === 0) return undefined;
  return {
    reason: 'procMount',
    detail: `${namedContainers(names)} must not set securityContext.procMount to ${joinQuoted(values)}`,
  };
};

function seLinuxOptions(spec: PodSpec, allowedTypes: readonly string[]): Violation {
  const types: string[] = [];
  let hasUser = false;
  let hasRole = false;
  const isBad = (options: SELinuxOptions | undefined): boolean => {
    if (options === undefined) return false;
    const { type = '', user = '', role = '' } = options;
    const badType = !allowedTypes.includes(type);
    if (badType) types.push(type);
    if (user !== '') hasUser = true;
    if (role !== '') hasRole = true;
    return badType || user !== '' || role !== '';
  };
  const podIsBad = isBad(spec.securityContext?.seLinuxOptions);
  const bad = containersWhere(spec, ({ securityContext }) => isBad(securityContext?.seLinuxOptions));
  if (!podIsBad && bad.length === 0) return undefined;
  const distinct = sorted(types);
  const what = [
    ...(distinct.length === 0 ? [] : [`${plural('type', distinct)} ${joinQuoted(distinct)}`]),
    ...(hasUser ? ['user may not be set'] : []),
    ...(hasRole ? ['role may not be set'] : []),
  ];
  return {
    reason: 'seLinuxOptions',
    detail: `${setters(podIsBad, bad)} set forbidden securityContext.seLinuxOptions: ${what.join('; ')}`,
  };
}

/** Older versions of Kubernetes had annotations instead of the field. */
const seccompAnnotations: CheckPod = (spec, annotations = {}) => {
  const keys = [seccompPod, ...containersOf(spec).map(({ name }) => seccompContainerPrefix + name)];
  const bad = sorted(
    keys.flatMap((key) => {
      const value = ownValue(annotations, key);
      if (value === undefined || value === 'docker/default' || isConfining(value)) return [];
      return [`${key}=${JSON.stringify(value)}`];
    }),
  );
  if (bad.length === 0) return undefined;
  return { reason: 'seccompProfile', detail: `forbidden ${plural('annotation', bad)} ${bad.join(', ')}` };
};

/** Kubernetes: seccompProfileBaseline_1_19. The restricted level runs this check first. */
export const seccompProfile: CheckPod = (spec) => {
  const { who, types } = unconfinedProfiles(spec, 'seccompProfile');
  if (who === '') return undefined;
  return {
    reason: 'seccompProfile',
    detail: `${who} must not set securityContext.seccompProfile.type to ${joinQuoted(types)}`,
  };
};

const sysctls =
  (allowed: readonly string[]): CheckPod =>
  (spec) => {
    const bad = (spec.securityContext?.sysctls ?? []).map(({ name }) => name).filter((name) => !allowed.includes(name));
    return bad.length === 0 ? undefined : { reason: 'forbidden sysctls', detail: bad.join(', ') };
  };

const windowsHostProcess: CheckPod = (spec) => {
  const podIsBad = spec.securityContext?.windowsOptions?.hostProcess === true;
  const bad = containersWhere(spec, ({ securityContext }) => securityContext?.windowsOptions?.hostProcess === true);
  if (!podIsBad && bad.length === 0) return undefined;
  return {
    reason: 'hostProcess',
    detail: `${setters(podIsBad, bad)} must not set securityContext.windowsOptions.hostProcess=true`,
  };
};

/** Checks that block known ways for a program to leave its container. Kubernetes: the checks of LevelBaseline. */
export const baselineChecks: Checks = {
  appArmorProfile: { 0: appArmorProfile },
  capabilities: { 0: capabilities },
  hostNamespaces: { 0: hostNamespaces },
  volumes: { 0: hostPathVolumes },
  hostPorts: { 0: hostPorts },
  hostProbesAndHostLifecycle: { 34: hostProbesAndHostLifecycle },
  privileged: { 0: privileged },
  procMount: { 0: procMount, 35: unlessUserNamespace(procMount) },
  seLinuxOptions: {
    0: (spec) => seLinuxOptions(spec, seLinuxTypes),
    31: (spec) => seLinuxOptions(spec, [...seLinuxTypes, 'container_engine_t']),
  },
  seccompProfile: { 0: seccompAnnotations, 19: seccompProfile },
  sysctls: { 0: sysctls(allowedSysctls), 27: sysctls(sysctls27), 29: sysctls(sysctls29), 32: sysctls(sysctls32) },
  windowsHostProcess: { 0: windowsHostProcess },
};
