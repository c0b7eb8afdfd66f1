import type {
  Container,
  EnvVar,
  HTTPGetAction,
  Lifecycle,
  LifecycleHandler,
  ObjectFieldSelector,
  Probe,
} from '../../types.ts';
import { mapShared, withFields } from '../../with-fields.ts';
import { withProtocol } from './ports.ts';
import { defaultPullPolicy } from './pull-policy.ts';
import { defaultResources } from './resource-defaults.ts';

/**
 * Kubernetes: SetDefaults_Container and what SetObjectDefaults_Pod does below it; ephemeral containers get the same.
 */
export function defaultContainer<C extends Container>(container: C): C {
  const { ports, env, lifecycle } = container;
  const changes: { -readonly [K in keyof Container]?: Container[K] } = {};
  let changed = false;
  const set = <K extends keyof Container>(key: K, value: Container[K] | undefined) => {
    if (value === undefined || value === container[key]) return;
    changes[key] = value;
    changed = true;
  };
  if (!container.imagePullPolicy) set('imagePullPolicy', defaultPullPolicy(container.image ?? ''));
  if (!container.terminationMessagePath) set('terminationMessagePath', '/dev/termination-log');
  if (!container.terminationMessagePolicy) set('terminationMessagePolicy', 'File');
  if (ports) set('ports', mapShared(ports, withProtocol));
  if (env) set('env', mapShared(env, defaultEnvVar));
  set('resources', defaultResources(container.resources));
  set('livenessProbe', defaultProbe(container.livenessProbe));
  set('readinessProbe', defaultProbe(container.readinessProbe));
  set('startupProbe', defaultProbe(container.startupProbe));
  if (lifecycle) set('lifecycle', defaultLifecycle(lifecycle));
  return changed ? { ...container, ...changes } : container;
}

function defaultEnvVar(variable: EnvVar): EnvVar {
  const fieldRef = variable.valueFrom?.fieldRef;
  if (!fieldRef || fieldRef.apiVersion) return variable;
  return { ...variable, valueFrom: { ...variable.valueFrom, fieldRef: defaultFieldRef(fieldRef) } };
}

/** Kubernetes: SetDefaults_ObjectFieldSelector. */
export function defaultFieldRef(fieldRef: ObjectFieldSelector): ObjectFieldSelector {
  return fieldRef.apiVersion ? fieldRef : { apiVersion: 'v1', ...fieldRef };
}

/** Kubernetes: SetDefaults_Probe and SetDefaults_HTTPGetAction. A count of 0 means that it is not set. */
function defaultProbe(probe: Probe | undefined): Probe | undefined {
  if (!probe) return undefined;
  const httpGet = probe.httpGet ? defaultHttpGet(probe.httpGet) : undefined;
  const grpc = probe.grpc && withFields(probe.grpc, { service: probe.grpc.service ?? '' });
  if (
    probe.timeoutSeconds &&
    probe.periodSeconds &&
    probe.successThreshold &&
    probe.failureThreshold &&
    httpGet === (probe.httpGet ?? undefined) &&
    grpc === probe.grpc
  )
    return probe;
  return {
    ...probe,
    ...(httpGet === undefined ? {} : { httpGet }),
    ...(grpc === undefined ? {} : { grpc }),
    timeoutSeconds: probe.timeoutSeconds || 1,
    periodSeconds: probe.periodSeconds || 10,
    successThreshold: probe.successThreshold || 1,
    failureThreshold: probe.failureThreshold || 3,
  };
}

function defaultHttpGet(action: HTTPGetAction): HTTPGetAction {
  if (action.path && action.scheme) return action;
  return { ...action, path: action.path || '/', scheme: action.scheme || 'HTTP' };
}

function defaultLifecycle(lifecycle: Lifecycle): Lifecycle {
  return withFields(lifecycle, {
    postStart: defaultHandler(lifecycle.postStart),
    preStop: defaultHandler(lifecycle.preStop),
  });
}

function defaultHandler(handler: LifecycleHandler | undefined): LifecycleHandler | undefined {
  return handler?.httpGet && withFields(handler, { httpGet: defaultHttpGet(handler.httpGet) });
}
