import type { Container, PodSpec, PodTemplateSpec } from '../../types.ts';
import { mapShared, withFields } from '../../with-fields.ts';
import { defaultContainer } from './container-defaults.ts';
import { defaultPodResources } from './pod-level-resources.ts';
import { defaultResourceList, defaultResources, requestsFromLimits } from './resource-defaults.ts';
import { defaultVolume } from './volume-defaults.ts';

/** How long a pod may take to stop. Kubernetes: corev1.DefaultTerminationGracePeriodSeconds. */
export const defaultGraceSeconds = 30;

const noSecurityContext = Object.freeze({});

/** The pods of a template share its frozen spec. So the spec is completed only once, even for a thousand pods. */
const podSpecs = new WeakMap<PodSpec, PodSpec>();

/**
 * Fills in the defaults that templates and pods share.
 * Kubernetes: SetDefaults_PodSpec, and SetObjectDefaults_Pod for containers and volumes.
 */
function defaultPodSpec(spec: PodSpec): PodSpec {
  const changes: { -readonly [K in keyof PodSpec]?: PodSpec[K] } = {};
  let changed = false;
  const set = <K extends keyof PodSpec>(key: K, value: PodSpec[K] | undefined) => {
    if (value === undefined || value === spec[key]) return;
    changes[key] = value;
    changed = true;
  };
  if (spec.volumes) set('volumes', mapShared(spec.volumes, defaultVolume));
  if (spec.initContainers) set('initContainers', mapShared(spec.initContainers, defaultContainer));
  if (spec.containers) set('containers', mapShared(spec.containers, defaultContainer));
  if (spec.ephemeralContainers) set('ephemeralContainers', mapShared(spec.ephemeralContainers, defaultContainer));
  if (!spec.restartPolicy) set('restartPolicy', 'Always');
  if (spec.terminationGracePeriodSeconds === undefined || spec.terminationGracePeriodSeconds === null)
    set('terminationGracePeriodSeconds', defaultGraceSeconds);
  if (!spec.dnsPolicy) set('dnsPolicy', 'ClusterFirst');
  if (spec.serviceAccountName !== spec.serviceAccount) {
    // serviceAccount is the old name of serviceAccountName. Kubernetes: Convert_v1_PodSpec_To_core_PodSpec
    const account = spec.serviceAccountName || spec.serviceAccount;
    set('serviceAccountName', account);
    set('serviceAccount', account);
  }
  if (!spec.securityContext) set('securityContext', noSecurityContext);
  if (!spec.schedulerName) set('schedulerName', 'default-scheduler');
  if (spec.overhead) set('overhead', defaultResourceList(spec.overhead));
  if (spec.resources) set('resources', defaultResources(spec.resources));
  return changed ? { ...spec, ...changes } : spec;
}

const noSpec = Object.freeze({}) as PodSpec;

/** Fills in a template's defaults. Creates a missing template, so that validation can report its missing fields. */
export function defaultPodTemplate(template: PodTemplateSpec | undefined): PodTemplateSpec {
  const spec = defaultPodSpec(template?.spec ?? noSpec);
  return template !== undefined && spec === template.spec ? template : { ...template, spec };
}

/**
 * Fills in the defaults of a pod's spec: those of a template, requests from limits, service links, host ports.
 * Kubernetes: SetObjectDefaults_Pod.
 */
export function defaultSpecOfPod(spec: PodSpec): PodSpec {
  const known = podSpecs.get(spec);
  if (known !== undefined) return known;
  const base = defaultPodSpec(spec);
  const hostNetwork = spec.hostNetwork === true;
  const podOnly = (container: Container): Container => {
    const withRequests = withRequestsFromLimits(container);
    return hostNetwork ? withHostPorts(withRequests) : withRequests;
  };
  const containers = base.containers ? mapShared(base.containers, podOnly) : base.containers;
  const initContainers = base.initContainers ? mapShared(base.initContainers, podOnly) : base.initContainers;
  const sameContainers = containers === base.containers && initContainers === base.initContainers;
  const resources = base.resources
    ? defaultPodResources({ ...base, containers, ...(initContainers ? { initContainers } : {}) })
    : base.resources;
  const hasLinks = base.enableServiceLinks !== undefined && base.enableServiceLinks !== null;
  const result: PodSpec =
    sameContainers && hasLinks && resources === base.resources
      ? base
      : {
          ...base,
          ...(initContainers ? { initContainers } : {}),
          containers,
          enableServiceLinks: base.enableServiceLinks ?? true,
          ...(resources ? { resources } : {}),
        };
  if (Object.isFrozen(spec)) podSpecs.set(spec, result);
  return result;
}

function withRequestsFromLimits(container: Container): Container {
  const resources = requestsFromLimits(container.resources);
  return resources === undefined || resources === container.resources ? container : { ...container, resources };
}

/** With host networking, hostPort equals containerPort. Kubernetes: defaultHostNetworkPorts. */
function withHostPorts(container: Container): Container {
  if (!container.ports) return container;
  const ports = mapShared(container.ports, (port) =>
    withFields(port, { hostPort: port.hostPort || port.containerPort }),
  );
  return withFields(container, { ports });
}
