import type { KubernetesObject, ResourceDefinition } from '../../../kubernetes/api/index.ts';
import type { AdmissionCall, AdmissionOperation } from '../call.ts';
import { qualifiedResource } from '../errors.ts';
import { ByOperation, type RequestKind } from './by-operation.ts';

/**
 * An admission plugin. Both functions return a promise only if they must wait for something (a webhook, the store). To
 * refuse a request, they throw or reject with a StatusError.
 * Kubernetes: apiserver/pkg/admission, MutationInterface and ValidationInterface.
 */
export interface AdmissionPlugin {
  readonly name: string;
  readonly isOffByDefault?: boolean;
  /** Requests such as 'CREATE ingresses.networking.k8s.io' and 'UPDATE pods/resize', or a test. */
  readonly handles:
    | readonly `${AdmissionOperation} ${string}`[]
    | ((definition: ResourceDefinition, operation: AdmissionOperation, subresource: string | undefined) => boolean);
  /** Returns the object, or a new one that shares all unchanged parts. For DELETE, object is undefined. */
  admit?(
    call: AdmissionCall,
    object: KubernetesObject,
    old: KubernetesObject | undefined,
  ): KubernetesObject | Promise<KubernetesObject>;
  /** Gets the object as it will be stored. For DELETE, it gets the object that will be deleted. */
  validate?(
    call: AdmissionCall,
    object: KubernetesObject | undefined,
    old: KubernetesObject | undefined,
  ): void | Promise<void>;
}

/** The plugins that flags have turned on or off. */
type Switches = ReadonlyMap<string, boolean> | undefined;
type Admit = NonNullable<AdmissionPlugin['admit']>;
type Validate = NonNullable<AdmissionPlugin['validate']>;

/** The plugins that handle an operation on a resource, in order. */
export interface AdmissionSteps {
  readonly admit: readonly Admit[];
  /** The names of the plugins in admit. */
  readonly admitNames: readonly string[];
  readonly validate: readonly Validate[];
}

const noSteps: AdmissionSteps = Object.freeze({ admit: [], admitNames: [], validate: [] });

/** All plugins, in upstream's order. The chain finds out only once for each kind of request which of them handle it. */
export class AdmissionChain {
  private readonly plugins: readonly AdmissionPlugin[];
  private readonly readSwitches: () => Switches;
  private switches: Switches;
  private steps: ByOperation<AdmissionSteps> | undefined;

  constructor(plugins: readonly AdmissionPlugin[], readSwitches: () => Switches = () => undefined) {
    this.plugins = plugins;
    this.readSwitches = readSwitches;
  }

  stepsFor(request: RequestKind): AdmissionSteps {
    const switches = this.readSwitches();
    if (this.steps === undefined || switches !== this.switches) {
      const enabled = this.plugins.filter(({ name, isOffByDefault }) => switches?.get(name) ?? !isOffByDefault);
      this.steps = new ByOperation((kind) => findSteps(enabled, kind));
      this.switches = switches;
    }
    return this.steps.get(request);
  }
}

function findSteps(
  all: readonly AdmissionPlugin[],
  { definition, operation, subresource }: RequestKind,
): AdmissionSteps {
  const request = `${operation} ${qualifiedResource(definition)}${subresource ? `/${subresource}` : ''}` as const;
  const plugins = all.filter(({ handles }) =>
    typeof handles === 'function' ? handles(definition, operation, subresource) : handles.includes(request),
  );
  if (plugins.length === 0) return noSteps;
  return {
    admit: plugins.flatMap(({ admit }) => admit ?? []),
    admitNames: plugins.flatMap(({ admit, name }) => (admit === undefined ? [] : name)),
    validate: plugins.flatMap(({ validate }) => validate ?? []),
  };
}

/** Runs the plugins that may change the object, one by one. Returns a promise only if a plugin had to wait. */
export function runAdmit(
  steps: AdmissionSteps,
  call: AdmissionCall,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
  from = 0,
): KubernetesObject | Promise<KubernetesObject> {
  let current = object;
  for (let index = from; index < steps.admit.length; index++) {
    const next = steps.admit[index]?.(call, current, old) ?? current;
    if (next instanceof Promise) {
      const before = current;
      return next.then((admitted) => {
        call.note.addAdmission(steps.admitNames[index] ?? '', before, admitted);
        return runAdmit(steps, call, admitted, old, index + 1);
      });
    }
    call.note.addAdmission(steps.admitNames[index] ?? '', current, next);
    current = next;
  }
  const { reinvocation } = call;
  if (reinvocation === undefined || !reinvocation.wanted || reinvocation.again) return current;
  reinvocation.again = true;
  return runAdmit(steps, call, current, old);
}

/** Runs the plugins that only check, one by one. Returns undefined if no plugin had to wait. */
export function runValidate(
  steps: AdmissionSteps,
  call: AdmissionCall,
  object: KubernetesObject | undefined,
  old: KubernetesObject | undefined,
  from = 0,
): Promise<void> | undefined {
  for (let index = from; index < steps.validate.length; index++) {
    const verdict = steps.validate[index]?.(call, object, old);
    if (verdict instanceof Promise) return verdict.then(() => runValidate(steps, call, object, old, index + 1));
  }
  return undefined;
}
