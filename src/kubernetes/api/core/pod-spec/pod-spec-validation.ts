import {
  atMostCharacters,
  between,
  int32Max,
  needed,
  oneOf,
  validateDnsLabel,
  validateDnsSubdomain,
} from '../../field-checks.ts';
import { type FieldError, forbidden, invalid, notFound, required } from '../../field-error.ts';
import { validateLabels } from '../../object-meta-validation.ts';
import type { Container, PodSpec, Volume } from '../../types.ts';
import { validateAffinity } from './affinity-validation.ts';
import { validateContainers, validateEphemeralContainers, validateInitContainers } from './container-validation.ts';
import { validateDnsConfig, validateHostAliases } from './dns-validation.ts';
import { validateHostProcess, validateOperatingSystem } from './operating-system-validation.ts';
import { validatePodResources } from './pod-level-resources.ts';
import { validateHostNetworkPorts } from './ports.ts';
import { validateResources } from './resource-validation.ts';
import { validatePodClaims } from './resource-claim-validation.ts';
import {
  validatePreemptionPolicy,
  validateReadinessGates,
  validateSchedulingGates,
  validateTolerations,
  validateTopologySpread,
} from './scheduling-validation.ts';
import { validatePodSecurity } from './security-validation.ts';
import { validatePart } from './valid-parts.ts';
import { validateVolumes } from './volume-validation.ts';

const restartPolicies = ['Always', 'OnFailure', 'Never'];
const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];

/** Valid specs of templates and of pods. They are frozen, so they stay valid. */
const validTemplateSpecs = new WeakSet<PodSpec>();
const validPodSpecs = new WeakSet<PodSpec>();

/**
 * The other parts of a spec with which a list of containers was valid. When a pod is bound to a node, it gets a new
 * spec with the same containers, and these are not checked again.
 */
interface ContainerContext {
  readonly volumes: PodSpec['volumes'];
  readonly initContainers: PodSpec['initContainers'];
  readonly ephemeralContainers: PodSpec['ephemeralContainers'];
  readonly graceSeconds: number | undefined;
  readonly restartPolicy: string | undefined;
  readonly resourceClaims: PodSpec['resourceClaims'];
  readonly isPod: boolean;
}
const validContainers = new WeakMap<readonly Container[], ContainerContext>();
const noVolumes: readonly Volume[] = [];

/** Checks a pod's spec. isPod is false for templates, which have fewer rules. Kubernetes: ValidatePodSpec. */
export function validatePodSpec(spec: PodSpec, path: string, errors: FieldError[], isPod: boolean): void {
  const known = isPod ? validPodSpecs : validTemplateSpecs;
  if (known.has(spec)) return;
  const countBefore = errors.length;
  validateAll(spec, path, errors, isPod);
  if (errors.length === countBefore && Object.isFrozen(spec)) known.add(spec);
}

function validateAll(spec: PodSpec, path: string, errors: FieldError[], isPod: boolean): void {
  if (spec.terminationGracePeriodSeconds === undefined) errors.push(required(`${path}.terminationGracePeriodSeconds`));
  validateVolumesAndContainers(spec, path, errors, isPod);
  validatePodResources(spec, `${path}.resources`, errors);
  if (spec.hostNetwork === true) validateHostNetworkPorts(spec, path, errors, isPod);
  validateRestartPolicy(spec.restartPolicy, `${path}.restartPolicy`, errors);
  validateDnsPolicy(spec.dnsPolicy, `${path}.dnsPolicy`, errors);
  if (spec.nodeSelector) validateLabels(spec.nodeSelector, `${path}.nodeSelector`, errors);
  if (spec.securityContext) validatePodSecurity(spec.securityContext, spec, `${path}.securityContext`, errors);
  spec.imagePullSecrets?.forEach((secret, index) => {
    if (Object.keys(secret).some((key) => key !== 'name'))
      errors.push(invalid(`${path}.imagePullSecrets[${index}]`, secret, 'only name may be set'));
  });
  validatePart(spec.affinity, path, 'affinity', errors, validateAffinity);
  if (spec.dnsConfig || spec.dnsPolicy === 'None')
    validateDnsConfig(spec.dnsConfig, spec.dnsPolicy, `${path}.dnsConfig`, errors);
  validatePart(spec.readinessGates, path, 'readinessGates', errors, validateReadinessGates);
  validatePart(spec.schedulingGates, path, 'schedulingGates', errors, validateSchedulingGates);
  validatePart(spec.topologySpreadConstraints, path, 'topologySpreadConstraints', errors, validateTopologySpread);
  validateHostProcess(spec, path, errors);
  validateHostUsers(spec, path, errors);
  validateHostnameOverride(spec, `${path}.hostnameOverride`, errors);
  if (spec.serviceAccountName) validateDnsSubdomain(spec.serviceAccountName, `${path}.serviceAccountName`, errors);
  if (spec.nodeName) validateDnsSubdomain(spec.nodeName, `${path}.nodeName`, errors);
  if (spec.activeDeadlineSeconds !== undefined)
    validateDeadline(spec.activeDeadlineSeconds, `${path}.activeDeadlineSeconds`, errors);
  if (spec.hostname) validateDnsLabel(spec.hostname, `${path}.hostname`, errors);
  if (spec.subdomain) validateDnsLabel(spec.subdomain, `${path}.subdomain`, errors);
  validatePart(spec.tolerations, path, 'tolerations', errors, validateTolerations);
  validatePart(spec.hostAliases, path, 'hostAliases', errors, validateHostAliases);
  if (spec.priorityClassName) validateDnsSubdomain(spec.priorityClassName, `${path}.priorityClassName`, errors);
  if (spec.runtimeClassName !== undefined)
    validateDnsSubdomain(spec.runtimeClassName, `${path}.runtimeClassName`, errors);
  if (spec.preemptionPolicy !== undefined)
    validatePreemptionPolicy(spec.preemptionPolicy, `${path}.preemptionPolicy`, errors);
  if (spec.overhead) validateResources({ limits: spec.overhead }, `${path}.overhead`, errors);
  if (spec.os) validateOperatingSystem(spec, path, errors);
  validateFileVolumes(spec, path, errors);
}

const validateRestartPolicy = needed(oneOf(restartPolicies));
const validateDnsPolicy = needed(oneOf(dnsPolicies));
const validateDeadline = between(1, int32Max);

function validateVolumesAndContainers(spec: PodSpec, path: string, errors: FieldError[], isPod: boolean): void {
  const {
    containers,
    volumes,
    initContainers,
    ephemeralContainers,
    terminationGracePeriodSeconds: graceSeconds,
    restartPolicy,
    resourceClaims,
  } = spec;
  const before = containers === undefined ? undefined : validContainers.get(containers);
  const isKnown =
    before !== undefined &&
    before.volumes === volumes &&
    before.initContainers === initContainers &&
    before.ephemeralContainers === ephemeralContainers &&
    before.graceSeconds === graceSeconds &&
    before.restartPolicy === restartPolicy &&
    before.resourceClaims === resourceClaims &&
    before.isPod === isPod;
  if (isKnown) return;
  const countBefore = errors.length;
  const named = validateVolumes(volumes ?? noVolumes, `${path}.volumes`, errors, isPod);
  if (resourceClaims) validatePodClaims(resourceClaims, `${path}.resourceClaims`, errors);
  validateContainers(spec, named, `${path}.containers`, errors);
  if (initContainers) validateInitContainers(spec, named, `${path}.initContainers`, errors);
  if (ephemeralContainers) validateEphemeralContainers(spec, named, `${path}.ephemeralContainers`, errors);
  if (errors.length > countBefore || containers === undefined) return;
  // Remember the lists only if all of them are frozen.
  const areFrozen = [containers, volumes, initContainers, ephemeralContainers, resourceClaims].every(
    (list) => list === undefined || Object.isFrozen(list),
  );
  if (areFrozen)
    validContainers.set(containers, {
      volumes,
      initContainers,
      ephemeralContainers,
      graceSeconds,
      restartPolicy,
      resourceClaims,
      isPod,
    });
}

/** Kubernetes: core validation, validatePodHostName. */
function validateHostnameOverride(spec: PodSpec, path: string, errors: FieldError[]): void {
  const { hostnameOverride } = spec;
  if (hostnameOverride === undefined) return;
  if (spec.setHostnameAsFQDN === true)
    errors.push(forbidden(path, 'may not be specified when setHostnameAsFQDN is true'));
  if (spec.hostNetwork === true) errors.push(forbidden(path, 'may not be specified when hostNetwork is true'));
  atMostCharacters(64)(hostnameOverride, path, errors);
  validateDnsSubdomain(hostnameOverride, path, errors);
}

/** Variables from files need a volume of type emptyDir. Kubernetes: core validation, validateFileKeyRefVolumes. */
function validateFileVolumes(spec: PodSpec, path: string, errors: FieldError[]): void {
  for (const list of ['initContainers', 'containers', 'ephemeralContainers'] as const) {
    spec[list]?.forEach((container, index) =>
      container.env?.forEach((variable, envIndex) => {
        const name = variable.valueFrom?.fileKeyRef?.volumeName;
        if (name === undefined) return;
        const at = `${path}.${list}[${index}].env[${envIndex}].valueFrom.fileKeyRef.volumeName`;
        const volume = spec.volumes?.find((each) => each.name === name);
        if (volume === undefined) errors.push(notFound(at, name));
        else if (!volume.emptyDir) errors.push(invalid(at, name, 'referenced volume must be of type emptyDir'));
      }),
    );
  }
}

function validateHostUsers(spec: PodSpec, path: string, errors: FieldError[]): void {
  if (spec.hostUsers !== false) return;
  if (spec.hostNetwork === true) errors.push(forbidden(`${path}.hostNetwork`, 'when `hostUsers` is false'));
  if (spec.hostPID === true) errors.push(forbidden(`${path}.HostPID`, 'when `hostUsers` is false'));
  if (spec.hostIPC === true) errors.push(forbidden(`${path}.HostIPC`, 'when `hostUsers` is false'));
}
