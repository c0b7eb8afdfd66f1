import { between, each, int32Max, needed, oneOf, present, validateFields } from '../../field-checks.ts';
import { duplicate, type FieldError, invalid, required } from '../../field-error.ts';
import type { PodSecurityContext, PodSpec, SeccompProfile, SecurityContext } from '../../types.ts';
import { validateDescendingPath } from './file-path-validation.ts';
import { validateWindowsOptions } from './windows-options-validation.ts';

const sysctlPattern = /^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$/;
const sysctlText =
  'must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$';
const seccompTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];

const validateId = between(0, int32Max);
const validateIds = each(validateId);
const validateProcMount = oneOf(['Default', 'Unmasked']);
const validateChangePolicy = oneOf(['Always', 'OnRootMismatch']);

/** Kubernetes: core validation, validatePodSpecSecurityContext. */
export function validatePodSecurity(
  context: PodSecurityContext,
  spec: PodSpec,
  path: string,
  errors: FieldError[],
): void {
  validateId(context.fsGroup, `${path}.fsGroup`, errors);
  validateId(context.runAsUser, `${path}.runAsUser`, errors);
  validateId(context.runAsGroup, `${path}.runAsGroup`, errors);
  if (context.supplementalGroups) validateIds(context.supplementalGroups, `${path}.supplementalGroups`, errors);
  if (spec.shareProcessNamespace === true && spec.hostPID === true) {
    errors.push(
      invalid(`${path}.shareProcessNamespace`, true, 'ShareProcessNamespace and HostPID cannot both be enabled'),
    );
  }
  const names = new Set<string>();
  context.sysctls?.forEach((sysctl, index) => {
    const at = `${path}.sysctls[${index}].name`;
    if (!sysctl.name) errors.push(required(at));
    else if (sysctl.name.length > 253 || !sysctlPattern.test(sysctl.name))
      errors.push(invalid(at, sysctl.name, sysctlText));
    else if (names.has(sysctl.name)) errors.push(duplicate(at, sysctl.name));
    names.add(sysctl.name);
  });
  if (context.fsGroupChangePolicy !== undefined)
    validateChangePolicy(context.fsGroupChangePolicy, `${path}.fsGroupChangePolicy`, errors);
  validateSeccomp(context.seccompProfile, `${path}.seccompProfile`, errors);
  if (context.windowsOptions) validateWindowsOptions(context.windowsOptions, `${path}.windowsOptions`, errors);
}

/** Kubernetes: core validation, ValidateSecurityContext. */
export function validateSecurityContext(context: SecurityContext, path: string, errors: FieldError[]): void {
  validateId(context.runAsUser, `${path}.runAsUser`, errors);
  validateId(context.runAsGroup, `${path}.runAsGroup`, errors);
  if (context.procMount !== undefined) validateProcMount(context.procMount, `${path}.procMount`, errors);
  validateSeccomp(context.seccompProfile, `${path}.seccompProfile`, errors);
  if (context.allowPrivilegeEscalation === false) validateEscalation(context, path, errors);
  if (context.windowsOptions) validateWindowsOptions(context.windowsOptions, `${path}.windowsOptions`, errors);
}

function validateEscalation(context: SecurityContext, path: string, errors: FieldError[]): void {
  if (context.privileged === true)
    errors.push(invalid(path, context, 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true'));
  if (context.capabilities?.add?.includes('CAP_SYS_ADMIN')) {
    errors.push(
      invalid(path, context, 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'),
    );
  }
}

/** Kubernetes: core validation, validateSeccompProfileField. */
function validateSeccomp(profile: SeccompProfile | undefined, path: string, errors: FieldError[]): void {
  if (!profile) return;
  validateFields(profile, path, errors, {
    type: needed(oneOf(seccompTypes), 'type is required when seccompProfile is set'),
  });
  if (profile.type === 'Localhost') {
    validateFields(profile, path, errors, {
      localhostProfile: present(validateDescendingPath, 'must be set when seccomp type is Localhost'),
    });
  } else if (profile.localhostProfile !== undefined) {
    errors.push(invalid(`${path}.localhostProfile`, profile, 'can only be set when seccomp type is Localhost'));
  }
}
