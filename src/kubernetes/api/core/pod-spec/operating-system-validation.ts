import { absent, fields } from '../../field-checks.ts';
import { type FieldError, invalid, notSupported, required } from '../../field-error.ts';
import type { Container, PodSpec } from '../../types.ts';

const ofLinuxPod = [
  'appArmorProfile',
  'seLinuxOptions',
  'hostUsers',
  'hostPID',
  'hostIPC',
  'seccompProfile',
  'fsGroup',
  'fsGroupChangePolicy',
  'sysctls',
  'shareProcessNamespace',
  'runAsUser',
  'runAsGroup',
  'supplementalGroups',
  'supplementalGroupsPolicy',
  'seLinuxChangePolicy',
] as const;
const ofLinuxContainer = [
  'appArmorProfile',
  'seLinuxOptions',
  'seccompProfile',
  'capabilities',
  'readOnlyRootFilesystem',
  'privileged',
  'allowPrivilegeEscalation',
  'procMount',
  'runAsUser',
  'runAsGroup',
] as const;

/**
 * Reports fields that the pod's operating system does not support.
 * Kubernetes: validateOS, validateLinux, validateWindows.
 */
export function validateOperatingSystem(spec: PodSpec, path: string, errors: FieldError[]): void {
  const name = spec.os?.name ?? '';
  if (name === '') errors.push(required(`${path}.os.name`));
  else if (name === 'linux') validateLinux(spec, path, errors);
  else if (name === 'windows') validateWindows(spec, path, errors);
  else errors.push(notSupported(`${path}.os`, name, ['linux', 'windows']));
}

function validateLinux(spec: PodSpec, path: string, errors: FieldError[]): void {
  const validateHolder = fields<Pick<Container | PodSpec, 'securityContext'>>({
    securityContext: fields({ windowsOptions: absent('windows options cannot be set for a linux pod') }),
  });
  validateHolder(spec, path, errors);
  visitContainers(spec, path, (container, at) => validateHolder(container, at, errors));
}

function validateWindows(spec: PodSpec, path: string, errors: FieldError[]): void {
  const validateAbsent = absent('cannot be set for a windows pod');
  const context: Readonly<Record<string, unknown>> = {
    ...spec.securityContext,
    hostUsers: spec.hostUsers,
    hostPID: spec.hostPID || undefined,
    hostIPC: spec.hostIPC || undefined,
    shareProcessNamespace: spec.shareProcessNamespace,
    sysctls: spec.securityContext?.sysctls?.length ? true : undefined,
  };
  for (const field of ofLinuxPod) {
    const isOfSpec =
      field === 'hostUsers' || field === 'hostPID' || field === 'hostIPC' || field === 'shareProcessNamespace';
    validateAbsent(context[field], `${path}.${isOfSpec ? '' : 'securityContext.'}${field}`, errors);
  }
  visitContainers(spec, path, (container, at) => {
    for (const field of ofLinuxContainer)
      validateAbsent(container.securityContext?.[field], `${at}.securityContext.${field}`, errors);
  });
}

/** Either all containers of a pod run as host processes, or none. Kubernetes: validateWindowsHostProcessPod. */
export function validateHostProcess(spec: PodSpec, path: string, errors: FieldError[]): void {
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess;
  let containerCount = 0;
  let hostProcessCount = 0;
  visitContainers(spec, path, (container, at) => {
    containerCount += 1;
    const own = container.securityContext?.windowsOptions?.hostProcess;
    if (ofPod !== undefined && own !== undefined && ofPod !== own) {
      const text = `pod hostProcess value must be identical if both are specified, was ${ofPod}`;
      errors.push(invalid(`${at}.securityContext.windowsOptions.hostProcess`, own, text));
    }
    if (own ?? ofPod === true) hostProcessCount += 1;
  });
  if (hostProcessCount === 0) return;
  const mixedText = 'If pod contains any hostProcess containers then all containers must be HostProcess containers';
  if (hostProcessCount !== containerCount) errors.push(invalid(path, '', mixedText));
  const networkText = 'hostNetwork must be true if pod contains any hostProcess containers';
  if (spec.hostNetwork !== true) errors.push(invalid(`${path}.hostNetwork`, false, networkText));
}

/** Kubernetes: pkg/api/pod, VisitContainersWithPath. */
function visitContainers(
  spec: PodSpec,
  path: string,
  visit: (container: Pick<Container, 'securityContext'>, path: string) => void,
): void {
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const) {
    spec[list]?.forEach((container, index) => visit(container, `${path}.${list}[${index}]`));
  }
}
