import { absent, distinct, needed, oneOf, validateDnsLabel } from '../../field-checks.ts';
import { duplicate, type FieldError, forbidden, invalid, notFound, required } from '../../field-error.ts';
import type { Container, ContainerResizePolicy, EphemeralContainer, PodSpec, Volume } from '../../types.ts';
import { validateEnv, validateEnvFrom } from './env-validation.ts';
import { validateDevices, validateMounts } from './mount-validation.ts';
import { validateContainerPorts, validateHostPorts } from './ports.ts';
import { validateLifecycle, validateLivenessProbe, validateReadinessProbe } from './probe-validation.ts';
import { validatePullPolicy } from './pull-policy.ts';
import { validateResources } from './resource-validation.ts';
import { validateContainerClaims } from './resource-claim-validation.ts';
import { validateInitRestartRules, validateRestartRules } from './restart-rule-validation.ts';
import { validateSecurityContext } from './security-validation.ts';
import { validatePart } from './valid-parts.ts';

type Volumes = ReadonlyMap<string, Volume>;

/** Kubernetes: core validation, validateContainers. */
export function validateContainers(spec: PodSpec, volumes: Volumes, path: string, errors: FieldError[]): void {
  const containers = spec.containers ?? [];
  if (containers.length === 0) {
    errors.push(required(path));
    return;
  }
  const names = new Set<string>();
  for (let index = 0; index < containers.length; index += 1) {
    const container = containers[index] as Container;
    const at = `${path}[${index}]`;
    validateContainer(container, spec, volumes, at, errors);
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    names.add(container.name);
    validateRunning(container, spec, at, errors);
    validateRestartRules(container, at, errors);
  }
  validateHostPorts(containers, path, errors);
}

/** Kubernetes: core validation, validateInitContainers. */
export function validateInitContainers(spec: PodSpec, volumes: Volumes, path: string, errors: FieldError[]): void {
  const names = new Set((spec.containers ?? []).map((container) => container.name));
  spec.initContainers?.forEach((container, index) => {
    const at = `${path}[${index}]`;
    validateContainer(container, spec, volumes, at, errors);
    const { restartPolicy } = container;
    validateInitRestartRules(container, at, errors);
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    else if (container.name) names.add(container.name);
    validateHostPorts([container], path, errors);
    if (restartPolicy === 'Always') {
      validateRunning(container, spec, at, errors);
      return;
    }
    for (const field of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
      if (container[field])
        errors.push(forbidden(`${at}.${field}`, 'may not be set for init containers without restartPolicy=Always'));
    }
  });
}

const validateNotEphemeral = absent('cannot be set for an Ephemeral Container');
const ephemeralForbidden = [
  'ports',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
] as const;

/** Kubernetes: core validation, validateEphemeralContainers. */
export function validateEphemeralContainers(spec: PodSpec, volumes: Volumes, path: string, errors: FieldError[]): void {
  if (!spec.ephemeralContainers?.length) return;
  const others = new Set(
    [...(spec.containers ?? []), ...(spec.initContainers ?? [])].map((container) => container.name),
  );
  const names = new Set(others);
  spec.ephemeralContainers.forEach((container: EphemeralContainer, index) => {
    const at = `${path}[${index}]`;
    validateContainer(container, spec, volumes, at, errors);
    validateImageSpace(container, at, errors);
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    names.add(container.name);
    if (container.targetContainerName && !others.has(container.targetContainerName)) {
      errors.push(notFound(`${at}.targetContainerName`, container.targetContainerName));
    }
    for (const field of ephemeralForbidden) validateNotEphemeral(container[field], `${at}.${field}`, errors);
    validateNotEphemeral(container.resources?.limits ?? container.resources?.requests, `${at}.resources`, errors);
    container.volumeMounts?.forEach((mount, mountIndex) => {
      for (const field of ['subPath', 'subPathExpr'] as const)
        validateNotEphemeral(mount[field] || undefined, `${at}.volumeMounts[${mountIndex}].${field}`, errors);
    });
  });
}

/** Checks the rules for all kinds of containers. Kubernetes: core validation, validateContainerCommon. */
function validateContainer(
  container: Container,
  spec: PodSpec,
  volumes: Volumes,
  path: string,
  errors: FieldError[],
): void {
  if (!container.name) errors.push(required(`${path}.name`));
  else validateDnsLabel(container.name, `${path}.name`, errors);
  if (!container.image) errors.push(required(`${path}.image`));
  validateMessagePolicy(container.terminationMessagePolicy, `${path}.terminationMessagePolicy`, errors);
  validatePart(container.ports, path, 'ports', errors, validateContainerPorts);
  validatePart(container.env, path, 'env', errors, validateEnv);
  validatePart(container.envFrom, path, 'envFrom', errors, validateEnvFrom);
  if (container.volumeMounts) validateMounts(container, volumes, `${path}.volumeMounts`, errors);
  if (container.volumeDevices) validateDevices(container, volumes, `${path}.volumeDevices`, errors);
  validatePullPolicy(container.imagePullPolicy, `${path}.imagePullPolicy`, errors);
  validatePart(container.resources, path, 'resources', errors, validateResources);
  if (container.resources?.claims)
    validateContainerClaims(container.resources.claims, spec.resourceClaims, `${path}.resources.claims`, errors);
  if (container.resizePolicy)
    validateResizePolicy(container.resizePolicy, spec.restartPolicy, `${path}.resizePolicy`, errors);
  validatePart(container.securityContext, path, 'securityContext', errors, validateSecurityContext);
}

const validateMessagePolicy = needed(oneOf(['File', 'FallbackToLogsOnError']));
const validateResizedResource = needed(oneOf(['cpu', 'memory']));
const validateResizeRestart = needed(oneOf(['NotRequired', 'RestartContainer']));

/** Checks probes and hooks, which only containers that keep running can have. */
function validateRunning(container: Container, spec: PodSpec, path: string, errors: FieldError[]): void {
  if (container.lifecycle)
    validateLifecycle(container.lifecycle, spec.terminationGracePeriodSeconds, `${path}.lifecycle`, errors);
  validatePart(container.livenessProbe, path, 'livenessProbe', errors, validateLivenessProbe);
  validatePart(container.readinessProbe, path, 'readinessProbe', errors, validateReadinessProbe);
  validatePart(container.startupProbe, path, 'startupProbe', errors, validateLivenessProbe);
}

/** Kubernetes: core validation, validateResizePolicy. */
function validateResizePolicy(
  policies: readonly ContainerResizePolicy[],
  restartPolicy: string | undefined,
  path: string,
  errors: FieldError[],
): void {
  const validateDistinct = distinct();
  policies.forEach((policy, index) => {
    validateDistinct(policy.resourceName, `${path}[${index}]`, errors);
    validateResizedResource(policy.resourceName, path, errors);
    validateResizeRestart(policy.restartPolicy, path, errors);
    if (restartPolicy === 'Never' && policy.restartPolicy !== 'NotRequired') {
      errors.push(invalid(path, policy.restartPolicy, "must be 'NotRequired' when `restartPolicy` is 'Never'"));
    }
  });
}

/** Reports spaces around an image name. Only for pods, not for templates. Kubernetes: validateContainerOnlyForPod. */
export function validateImageSpace(container: Container, path: string, errors: FieldError[]): void {
  const image = container.image ?? '';
  if (image.trim() !== image)
    errors.push(invalid(`${path}.image`, image, 'must not have leading or trailing whitespace'));
}
