import {
  type KubernetesObject,
  newInvalidError,
  type Pod,
  type PodSpec,
  type ResourceDefinition,
} from '../../../../kubernetes/api/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { annotate, type AdmissionCall, warn } from '../../call.ts';
import { fieldErrorsText, newInternalError } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';
import { hasPodTemplate, podTemplateOf } from '../../../../kubernetes/api/index.ts';
import { evaluatePod, type Violations, violationDetails } from './evaluate.ts';
import { warningsAboutPods } from './existing-pods.ts';
import {
  compareLevels,
  isEquivalent,
  isFullyPrivileged,
  isSameLevelVersion,
  latest,
  type LevelVersion,
  levelVersionText,
  type ParsedPolicy,
  podSecurityPrefix,
  type Policy,
  policyOf,
  quotedLevel,
} from './namespace-policy.ts';

/** Kubernetes: PodSecurityConfiguration. */
export interface PodSecurityConfiguration {
  readonly defaults: Policy;
  readonly exemptions: {
    readonly usernames: readonly string[];
    readonly namespaces: readonly string[];
    readonly runtimeClasses: readonly string[];
  };
}

const privileged: LevelVersion = Object.freeze({ level: 'privileged', minor: latest });
const defaultConfiguration: PodSecurityConfiguration = {
  defaults: { enforce: privileged, audit: privileged, warn: privileged },
  exemptions: { usernames: [], namespaces: [], runtimeClasses: [] },
};

export interface PodSecuritySources {
  readonly namespaces: ResourceCache;
  readonly pods: ResourceCache;
  readonly clock: Clock;
}

/** Subresources that contain no pod, or that can't change a pod's spec. */
const ignoredSubresources: ReadonlySet<string> = new Set([
  'exec',
  'attach',
  'binding',
  'eviction',
  'log',
  'portforward',
  'proxy',
  'status',
]);

/** Checks pods against the level in the labels of their namespace. Kubernetes: pod-security-admission/admission. */
export function podSecurity(sources: PodSecuritySources, configuration = defaultConfiguration): AdmissionPlugin {
  const plugin = new PodSecurity(sources, configuration);
  return {
    name: 'PodSecurity',
    handles: (definition, operation, subresource) => {
      if (operation !== 'CREATE' && operation !== 'UPDATE') return false;
      if (isCore(definition, 'pods')) return subresource === undefined || !ignoredSubresources.has(subresource);
      return subresource === undefined && (isCore(definition, 'namespaces') || hasPodTemplate(definition));
    },
    validate(call, object, old) {
      if (object === undefined) return;
      if (isCore(call.definition, 'pods')) plugin.validatePod(call, object as Pod, old as Pod | undefined);
      else if (isCore(call.definition, 'namespaces')) plugin.validateNamespace(call, object, old);
      else plugin.validateController(call, object);
    },
  };
}

function isCore(definition: ResourceDefinition, resource: string): boolean {
  return definition.resource === resource && definition.group === '';
}

class PodSecurity {
  private readonly sources: PodSecuritySources;
  private readonly configuration: PodSecurityConfiguration;
  /** The keys are the labels, which are frozen. */
  private readonly policies = new WeakMap<object, ParsedPolicy>();
  private readonly withoutLabels: ParsedPolicy;

  constructor(sources: PodSecuritySources, configuration: PodSecurityConfiguration) {
    this.sources = sources;
    this.configuration = configuration;
    this.withoutLabels = { policy: configuration.defaults, errors: [] };
  }

  validateNamespace(call: AdmissionCall, namespace: KubernetesObject, old: KubernetesObject | undefined): void {
    const { definition, objectName: name } = call;
    const next = policyOf(namespace.metadata.labels, this.configuration.defaults);
    const refuse = () => newInvalidError(definition.group, definition.kind, name, next.errors);
    if (old === undefined) {
      if (next.errors.length > 0) throw refuse();
      this.warnOfExemption(call, namespace, next.policy);
      return;
    }
    if (namespace.metadata.labels === old.metadata.labels) return;
    const previous = policyOf(old.metadata.labels, this.configuration.defaults);
    if (next.errors.length > 0 && JSON.stringify(next.errors) !== JSON.stringify(previous.errors)) throw refuse();
    const { enforce } = next.policy;
    const before = previous.policy.enforce;
    if (isSameLevelVersion(enforce, before) || enforce.level === 'privileged') return;
    if (enforce.minor === before.minor && compareLevels(enforce.level, before.level) < 1) return;
    if (this.warnOfExemption(call, namespace, next.policy)) return;
    const { pods, clock } = this.sources;
    const existing = (pods.objects.list({ namespace: name }) as Pod[]).filter(
      ({ spec }) => !this.hasExemptRuntime(spec),
    );
    for (const text of warningsAboutPods(name, existing, enforce, clock)) warn(call, text);
  }

  validatePod(call: AdmissionCall, pod: Pod, old: Pod | undefined): void {
    if (this.isExempt(call)) return;
    const namespace = this.sources.namespaces.objects.get('', call.namespace)?.object;
    if (namespace === undefined) {
      const text = `failed to lookup namespace ${JSON.stringify(call.namespace)}`;
      note(call, 'error', `Internal error occurred: ${text}: namespaces ${JSON.stringify(call.namespace)} not found`);
      throw newInternalError(text);
    }
    const parsed = this.policyOfNamespace(namespace);
    if (parsed.errors.length === 0 && isFullyPrivileged(parsed.policy)) {
      note(call, 'enforce-policy', 'privileged:latest');
      return;
    }
    if (old !== undefined && !isSignificantUpdate(pod.spec, old.spec)) return;
    this.evaluate(call, parsed, pod.spec, pod.metadata.annotations, true);
  }

  validateController(call: AdmissionCall, object: KubernetesObject): void {
    if (this.isExempt(call)) return;
    const namespace = this.sources.namespaces.objects.get('', call.namespace)?.object;
    if (namespace === undefined) {
      const name = JSON.stringify(call.namespace);
      note(call, 'error', `failed to lookup namespace ${name}: namespaces ${name} not found`);
      return;
    }
    const parsed = this.policyOfNamespace(namespace);
    const { warn, audit } = parsed.policy;
    if (parsed.errors.length === 0 && warn.level === 'privileged' && audit.level === 'privileged') return;
    const template = podTemplateOf(call.definition, object);
    if (template?.spec === undefined) return;
    this.evaluate(call, parsed, template.spec, template.metadata?.annotations, false);
  }

  private evaluate(
    call: AdmissionCall,
    { policy, errors }: ParsedPolicy,
    spec: PodSpec,
    annotations: Readonly<Record<string, string>> | undefined,
    enforces: boolean,
  ): void {
    if (this.hasExemptRuntime(spec)) {
      note(call, 'exempt', 'runtimeClass');
      return;
    }
    if (errors.length > 0) note(call, 'error', `Failed to parse policy: ${fieldErrorsText(errors)}`);
    const results = new Map<string, Violations>();
    const violationsOf = (wanted: LevelVersion): Violations => {
      const key = levelVersionText(wanted);
      let violations = results.get(key);
      if (violations === undefined) {
        violations = evaluatePod(wanted, spec, annotations);
        results.set(key, violations);
      }
      return violations;
    };
    if (enforces) note(call, 'enforce-policy', levelVersionText(policy.enforce));
    const recorded = violationsOf(policy.audit);
    if (recorded.length > 0)
      note(
        call,
        'audit-violations',
        `would violate PodSecurity ${quotedLevel(policy.audit)}: ${violationDetails(recorded)}`,
      );
    const enforced = enforces ? violationsOf(policy.enforce) : [];
    if (enforced.length > 0)
      throw forbid(call, `violates PodSecurity ${quotedLevel(policy.enforce)}: ${violationDetails(enforced)}`);
    const warned = violationsOf(policy.warn);
    if (warned.length > 0)
      warn(call, `would violate PodSecurity ${quotedLevel(policy.warn)}: ${violationDetails(warned)}`);
  }

  private policyOfNamespace({ metadata: { labels } }: KubernetesObject): ParsedPolicy {
    if (labels === undefined) return this.withoutLabels;
    let parsed = this.policies.get(labels);
    if (parsed === undefined) {
      parsed = policyOf(labels, this.configuration.defaults);
      this.policies.set(labels, parsed);
    }
    return parsed;
  }

  private hasExemptRuntime({ runtimeClassName = '' }: PodSpec): boolean {
    return runtimeClassName !== '' && this.configuration.exemptions.runtimeClasses.includes(runtimeClassName);
  }

  private isExempt(call: AdmissionCall): boolean {
    const { namespaces, usernames } = this.configuration.exemptions;
    const why = namespaces.includes(call.namespace)
      ? 'namespace'
      : usernames.includes(call.user.name)
        ? 'user'
        : undefined;
    if (why !== undefined) note(call, 'exempt', why);
    return why !== undefined;
  }

  /** Returns true if the namespace is exempt, and adds a warning if necessary. Kubernetes: exemptNamespaceWarning. */
  private warnOfExemption(call: AdmissionCall, { metadata }: KubernetesObject, policy: Policy): boolean {
    if (!this.configuration.exemptions.namespaces.includes(metadata.name)) return false;
    if (isFullyPrivileged(policy) || isEquivalent(policy, this.configuration.defaults)) return true;
    const { labels = {} } = metadata;
    const modes = (['enforce', 'audit', 'warn'] as const)
      .filter((mode) => policy[mode].level !== 'privileged')
      .filter(
        (mode) =>
          Object.hasOwn(labels, podSecurityPrefix + mode) ||
          Object.hasOwn(labels, `${podSecurityPrefix}${mode}-version`),
      )
      .map((mode) => `${mode}=${levelVersionText(policy[mode])}`);
    warn(
      call,
      `namespace ${JSON.stringify(metadata.name)} is exempt from Pod Security, and the policy (${modes.join(', ')}) will be ignored`,
    );
    return true;
  }
}

function note(call: AdmissionCall, key: string, value: string): void {
  annotate(call, podSecurityPrefix + key, value);
}

/** True if images change or debug containers are added. Kubernetes: isSignificantPodUpdate. */
function isSignificantUpdate(spec: PodSpec, old: PodSpec): boolean {
  if (spec === old) return false;
  const { initContainers = [], containers, ephemeralContainers = [] } = spec;
  const oldInit = old.initContainers ?? [];
  if (containers.length !== old.containers.length || initContainers.length !== oldInit.length) return true;
  return (
    containers.some(({ image }, index) => image !== old.containers[index]?.image) ||
    initContainers.some(({ image }, index) => image !== oldInit[index]?.image) ||
    ephemeralContainers.some(({ name, image }) => {
      const before = old.ephemeralContainers?.find((each) => each.name === name);
      return before === undefined || before.image !== image;
    })
  );
}
