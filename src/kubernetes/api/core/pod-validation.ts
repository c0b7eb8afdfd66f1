import { int32Max } from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { sameValue } from '../same-value.ts';
import type { Container, NodeSelectorTerm, Pod, PodSpec, Toleration } from '../types.ts';
import { mapShared, withField, withFields, withFieldsOf } from '../with-fields.ts';
import { podSpecDiff } from './pod-diff.ts';
import { validateImageSpace } from './pod-spec/container-validation.ts';
import { validateTolerations } from './pod-spec/scheduling-validation.ts';
import { mirrorAnnotation, validatePodAnnotations } from './pod-spec/template-validation.ts';
import { validatePodSpec } from './pod-spec/pod-spec-validation.ts';

const noSpec = {} as PodSpec;

const updatableFields = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

/** Kubernetes: core validation, ValidatePodCreate. */
export function validatePodCreate(pod: Pod): readonly FieldError[] {
  const errors: FieldError[] = [];
  validatePodMetadataAndSpec(pod, errors);
  const spec = pod.spec ?? noSpec;
  if (spec.ephemeralContainers?.length) errors.push(forbidden('spec.ephemeralContainers', 'cannot be set on create'));
  if (spec.nodeName && spec.schedulingGates?.length) {
    errors.push(forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
  }
  return errors;
}

/** Kubernetes: core validation, validatePodMetadataAndSpec. */
export function validatePodMetadataAndSpec(pod: Pod, errors: FieldError[]): void {
  for (const error of validateObjectMeta(pod.metadata, true, nameIsDnsSubdomain)) errors.push(error);
  const spec = pod.spec ?? noSpec;
  if (pod.metadata.annotations) validatePodAnnotations(pod.metadata.annotations, spec, 'metadata.annotations', errors);
  validatePodSpec(spec, 'spec', errors, true);
  if (!spec.serviceAccountName) validateNoTokens(spec, errors);
  for (const list of ['containers', 'initContainers'] as const) {
    spec[list]?.forEach((container, index) => validateImageSpace(container, `spec.${list}[${index}]`, errors));
  }
}

function validateNoTokens(spec: PodSpec, errors: FieldError[]): void {
  spec.volumes?.forEach((volume, index) => {
    volume.projected?.sources?.forEach((source, sourceIndex) => {
      if (!source.serviceAccountToken) return;
      const path = `spec.volumes[${index}].projected.sources[${sourceIndex}].serviceAccountToken`;
      errors.push(forbidden(path, 'must not be specified when serviceAccountName is not set'));
    });
  });
}

/** Checks an update of a pod. Only a few fields may change. Kubernetes: core validation, ValidatePodUpdate. */
export function validatePodUpdate(next: Pod, old: Pod): readonly FieldError[] {
  const errors: FieldError[] = validateObjectMetaUpdate(next.metadata, old.metadata);
  if (next.spec === old.spec && next.metadata.annotations === old.metadata.annotations) return errors;
  validatePodMetadataAndSpec(next, errors);
  validateMirrorAnnotation(next, old, errors);
  for (const list of ['containers', 'initContainers'] as const) {
    if (!validateContainerUpdates(next.spec[list] ?? [], old.spec[list] ?? [], `spec.${list}`, errors)) return errors;
  }
  if (!validateDeadlineUpdate(next.spec.activeDeadlineSeconds, old.spec.activeDeadlineSeconds, errors)) return errors;
  validateTolerationUpdate(next.spec.tolerations ?? [], old.spec.tolerations ?? [], errors);
  validateGateUpdate(next.spec, old.spec, errors);
  if (next.spec === old.spec || sameValue(next.spec, old.spec)) return errors;
  const munged = withUpdatableOf(next.spec, old.spec, errors);
  if (sameValue(munged, old.spec)) return errors;
  const text = `pod updates may not change fields other than ${updatableFields}\n${podSpecDiff(old.spec, munged)}`;
  errors.push(forbidden('spec', text));
  return errors;
}

/** Ephemeral containers may only be added. Kubernetes: core validation, ValidatePodEphemeralContainersUpdate. */
export function validatePodEphemeralContainersUpdate(next: Pod, old: Pod): readonly FieldError[] {
  if (old.metadata.annotations?.[mirrorAnnotation] !== undefined)
    return [forbidden('[]', 'static pods do not support ephemeral containers')];
  const path = 'spec.ephemeralContainers';
  const errors: FieldError[] = validateObjectMetaUpdate(next.metadata, old.metadata);
  validatePodMetadataAndSpec(next, errors);
  const byName = new Map(next.spec.ephemeralContainers?.map((container) => [container.name, container]));
  for (const container of old.spec.ephemeralContainers ?? []) {
    const kept = byName.get(container.name);
    if (sameValue(kept, container)) continue;
    const what = kept === undefined ? 'removed' : 'changed';
    errors.push(
      forbidden(path, `existing ephemeral containers ${JSON.stringify(container.name)} may not be ${what}\n`),
    );
  }
  return errors;
}

/** No update can add, change or remove the mark of a mirror pod. */
export function validateMirrorAnnotation(next: Pod, old: Pod, errors: FieldError[]): void {
  const before = old.metadata.annotations?.[mirrorAnnotation];
  const after = next.metadata.annotations?.[mirrorAnnotation];
  if (before === after) return;
  const what = before === undefined ? 'add' : 'remove or update';
  errors.push(forbidden(`metadata.annotations[${mirrorAnnotation}]`, `may not ${what} mirror pod annotation`));
}

/** Returns false if containers were added or removed. Then further checks make no sense. */
function validateContainerUpdates(
  next: readonly Container[],
  old: readonly Container[],
  path: string,
  errors: FieldError[],
): boolean {
  if (next.length !== old.length) {
    errors.push(forbidden(path, 'pod updates may not add or remove containers'));
    return false;
  }
  next.forEach((container, index) => {
    if (!container.image) errors.push(required(`${path}[${index}].image`));
    validateImageSpace(container, `${path}[${index}]`, errors);
  });
  return true;
}

function validateDeadlineUpdate(next: number | undefined, old: number | undefined, errors: FieldError[]): boolean {
  const path = 'spec.activeDeadlineSeconds';
  if (next === undefined) {
    if (old !== undefined) errors.push(invalid(path, null, 'must not update from a positive integer to nil value'));
    return true;
  }
  if (next < 0 || next > int32Max) {
    errors.push(invalid(path, next, `must be between 0 and ${int32Max}, inclusive`));
    return false;
  }
  if (old !== undefined && old < next) {
    errors.push(invalid(path, next, 'must be less than or equal to previous value'));
    return false;
  }
  return true;
}

/** Tolerations may be added. In existing ones, only tolerationSeconds may change. */
function validateTolerationUpdate(next: readonly Toleration[], old: readonly Toleration[], errors: FieldError[]): void {
  if (next === old) return;
  const isKept = (toleration: Toleration) =>
    next.some(
      (other) =>
        toleration.key === other.key &&
        toleration.operator === other.operator &&
        toleration.value === other.value &&
        toleration.effect === other.effect,
    );
  if (!old.every(isKept)) {
    errors.push(forbidden('spec.tolerations', 'existing toleration can not be modified except its tolerationSeconds'));
    return;
  }
  validateTolerations(next, 'spec.tolerations', errors);
}

function validateGateUpdate(next: PodSpec, old: PodSpec, errors: FieldError[]): void {
  const before = new Set(old.schedulingGates?.map((gate) => gate.name));
  next.schedulingGates?.forEach((gate, index) => {
    const text = `only deletion is allowed, but found new scheduling gate '${gate.name}'`;
    if (!before.has(gate.name)) errors.push(forbidden(`spec.schedulingGates[${index}].name`, text));
  });
}

/** Returns `next` with the old values of all fields that may change. */
function withUpdatableOf(next: PodSpec, old: PodSpec, errors: FieldError[]): PodSpec {
  const withImages = (list: 'containers' | 'initContainers') =>
    next[list] && mapShared(next[list], (container, index) => withFieldsOf(container, old[list]?.[index], ['image']));
  let munged = withFields(next, { containers: withImages('containers'), initContainers: withImages('initContainers') });
  munged = withFieldsOf(munged, old, ['activeDeadlineSeconds', 'schedulingGates', 'tolerations']);
  if ((old.terminationGracePeriodSeconds ?? 0) < 0 && munged.terminationGracePeriodSeconds === 1)
    munged = withFieldsOf(munged, old, ['terminationGracePeriodSeconds']);
  return old.schedulingGates?.length ? withGatedOf(munged, old, errors) : munged;
}

/** While a pod has scheduling gates, more node selectors and stricter node affinity may be added. */
function withGatedOf(munged: PodSpec, old: PodSpec, errors: FieldError[]): PodSpec {
  let result = munged;
  if (!sameValue(result.nodeSelector, old.nodeSelector)) {
    const isKept = Object.entries(old.nodeSelector ?? {}).every(([key, value]) => result.nodeSelector?.[key] === value);
    const text = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
    if (!isKept) errors.push(invalid('spec.nodeSelector', result.nodeSelector ?? null, text));
    result = withFieldsOf(result, old, ['nodeSelector']);
  }
  const before = old.affinity?.nodeAffinity;
  const after = result.affinity?.nodeAffinity;
  if (sameValue(before, after)) return result;
  validateTermsGrow(
    after?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms,
    before?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms,
    errors,
  );
  return { ...result, affinity: withField(result.affinity ?? {}, 'nodeAffinity', before) };
}

/** Kubernetes: core validation, validateNodeAffinityMutation. */
function validateTermsGrow(
  next: readonly NodeSelectorTerm[] | undefined,
  old: readonly NodeSelectorTerm[] | undefined,
  errors: FieldError[],
): void {
  if (old === undefined) return;
  const path = 'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms';
  if (next === undefined || next.length !== old.length) {
    errors.push(invalid(path, next ?? null, 'no additions/deletions to non-empty NodeSelectorTerms list are allowed'));
    return;
  }
  old.forEach((term, index) => {
    const grown = (['matchExpressions', 'matchFields'] as const).every((list) =>
      (term[list] ?? []).every((requirement, at) => sameValue(requirement, next[index]?.[list]?.[at])),
    );
    if (!grown)
      errors.push(invalid(`${path}[${index}]`, next[index], 'only additions are allowed (no mutations or deletions)'));
  });
}
