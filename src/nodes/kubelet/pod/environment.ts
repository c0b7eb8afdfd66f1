import type { Container, EnvVarSource, Pod } from '../../../kubernetes/api/index.ts';
import { ContainerConfigError } from './config-error.ts';
import { podField, resourceField } from './downward-api.ts';

/** Returns the contents of a ConfigMap or Secret by key, as text. Undefined: the object does not exist. */
export type DataLookup = (kind: 'ConfigMap' | 'Secret', name: string) => ReadonlyMap<string, string> | undefined;

/** What a container's environment is made from. */
export interface EnvironmentSources {
  readonly pod: Pod;
  readonly container: Container;
  readonly podIp: string;
  readonly hostIp: string;
  readonly nodeName: string;
  readonly data: DataLookup;
  /** Variables for the Services that the pod may use. */
  readonly serviceVariables: ReadonlyMap<string, string>;
  /** The node's resources. They are the default for resource limits. */
  readonly allocatable: Readonly<Record<string, string>>;
}

/**
 * Builds a container's environment. Throws ContainerConfigError. Kubernetes: kubelet_pods.go, makeEnvironmentVariables.
 */
export function buildEnvironment(sources: EnvironmentSources): ReadonlyMap<string, string> {
  const { container, data, serviceVariables } = sources;
  if (container.env === undefined && container.envFrom === undefined) return serviceVariables;
  const result = new Map<string, string>();
  for (const from of container.envFrom ?? []) {
    const kind = from.configMapRef === undefined ? 'Secret' : 'ConfigMap';
    const reference = from.configMapRef ?? from.secretRef;
    if (reference?.name === undefined) continue;
    const values = data(kind, reference.name);
    if (values === undefined && reference.optional !== true)
      throw new ContainerConfigError(`${kind.toLowerCase()} "${reference.name}" not found`);
    for (const [key, value] of values ?? []) result.set(`${from.prefix ?? ''}${key}`, value);
  }
  // $(NAME) may refer to Services, to envFrom and to earlier entries of env.
  for (const variable of container.env ?? []) {
    let value: string | undefined;
    if (variable.valueFrom === undefined)
      value = expand(variable.value ?? '', (name) => result.get(name) ?? serviceVariables.get(name));
    else value = valueFrom(variable.valueFrom, sources);
    if (value === undefined) continue; // optional, and it does not exist
    result.set(variable.name, value);
  }
  for (const [name, value] of serviceVariables) if (!result.has(name)) result.set(name, value);
  return result;
}

const records = new WeakMap<object, Readonly<Record<string, string>>>();

/** An environment as the runtime takes it. Containers without variables of their own share one. */
export function environmentRecord(environment: ReadonlyMap<string, string>): Readonly<Record<string, string>> {
  const record = records.get(environment) ?? Object.assign(Object.create(null), Object.fromEntries(environment));
  records.set(environment, record);
  return record;
}

function valueFrom(from: EnvVarSource, sources: EnvironmentSources): string | undefined {
  if (from.fieldRef !== undefined) {
    const { fieldPath } = from.fieldRef;
    if (fieldPath === 'status.podIP' || fieldPath === 'status.podIPs') return sources.podIp;
    if (fieldPath === 'status.hostIP' || fieldPath === 'status.hostIPs') return sources.hostIp;
    if (fieldPath === 'spec.nodeName') return sources.nodeName;
    return podField(sources.pod, fieldPath);
  }
  if (from.resourceFieldRef !== undefined)
    return resourceField(from.resourceFieldRef, sources.pod, sources.container, sources.allocatable);
  const kind = from.configMapKeyRef === undefined ? 'Secret' : 'ConfigMap';
  const reference = from.configMapKeyRef ?? from.secretKeyRef;
  if (reference?.name === undefined) return undefined;
  const values = sources.data(kind, reference.name);
  const value = values?.get(reference.key);
  if (value !== undefined || reference.optional === true) return value;
  throw new ContainerConfigError(
    values === undefined
      ? `${kind.toLowerCase()} "${reference.name}" not found`
      : `couldn't find key ${reference.key} in ${kind} ${sources.pod.metadata.namespace}/${reference.name}`,
  );
}

/**
 * Replaces $(NAME) if the name is known. $$(NAME) is an escape for the text $(NAME).
 * Kubernetes: third_party/forked/golang/expansion.
 */
export function expand(text: string, lookup: (name: string) => string | undefined): string {
  let expanded = '';
  let from = 0;
  const lastEnd = text.lastIndexOf(')');
  for (let at = text.indexOf('$'); at >= 0; at = text.indexOf('$', from)) {
    let end = text[at + 1] === '$' ? at + 2 : at + 1;
    let value = '$';
    if (text[at + 1] === '(' && at < lastEnd) {
      end = text.indexOf(')', at) + 1;
      value = lookup(text.slice(at + 2, end - 1)) ?? text.slice(at, end);
    }
    expanded += text.slice(from, at) + value;
    from = end;
  }
  return expanded + text.slice(from);
}
