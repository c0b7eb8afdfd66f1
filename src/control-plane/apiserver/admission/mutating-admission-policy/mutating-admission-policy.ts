import {
  type KubernetesObject,
  type MutatingAdmissionPolicy,
  newStatusError,
  type ResourceDefinition,
  type StatusReason,
} from '../../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../../base/index.ts';
import type { AdmissionCall } from '../../call.ts';
import { newForbidden } from '../../errors.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { type ReviewedObjects, reviewedObjects } from '../dynamic/review.ts';
import { type Invocation, invocationsOf, isReady, shownName } from '../policy/invocations.ts';
import { matchConditionsHold } from '../policy/match-conditions.ts';
import { type AnyBinding, type PolicyHook, policySource } from '../policy/policy-source.ts';
import { requestInput } from '../policy/request-input.ts';
import type { DynamicSources } from '../dynamic/sources.ts';
import { type Reinvoked, reinvokedBy } from '../dynamic/reinvoked.ts';
import { isExempt } from '../dynamic/kinds.ts';
import { converted, hasOwnKind } from '../dynamic/versions.ts';
import { type CompiledPolicy, compilePolicy, mutate, MutationError } from './mutate.ts';

const name = 'MutatingAdmissionPolicy';

type Hook = PolicyHook<MutatingAdmissionPolicy, CompiledPolicy>;

/** Changes objects as MutatingAdmissionPolicies say. Kubernetes: apiserver/pkg/admission/plugin/policy/mutating. */
export function mutatingAdmissionPolicy(sources: DynamicSources): AdmissionPlugin {
  const hooksFor = policySource(sources, 'mutating', compilePolicy);
  return {
    name,
    handles: (definition) => !isExempt(definition),
    admit(call, given, old) {
      const hooks = hooksFor(call);
      if (hooks.length === 0) return given;
      const objects = reviewedObjects(call, given, old);
      const pending = hooks.flatMap((hook) => invocationsOf(sources, hook, call, objects));
      if (pending.length === 0) return given;
      const run = new Run(sources, call, objects);
      if (pending.every((each): each is Invocation<Hook> => isReady(each, call))) {
        for (const invocation of pending) run.invoke(invocation, call.definition);
        return run.finish() ?? given;
      }
      return later(sources, run, call, pending).then((changed) => changed ?? given);
    },
  };
}

/** The slow way, if parameters must be read or a policy needs another version of the object. */
async function later(
  sources: DynamicSources,
  run: Run,
  call: AdmissionCall,
  pending: readonly (Invocation<Hook> | Promise<Invocation<Hook>>)[],
): Promise<KubernetesObject | undefined> {
  const { definition } = call;
  let version = definition;
  const { old } = run;
  const show = async (to: ResourceDefinition): Promise<void> => {
    if (to === version || hasOwnKind(call)) return;
    run.current = await converted(sources, call, run.current, version, to);
    run.old = await converted(sources, call, old, definition, to);
    version = to;
  };
  for (const invocation of await Promise.all(pending)) {
    if (invocation.failure === undefined && invocation.params.length === 0) continue;
    await show(invocation.matched);
    run.invoke(invocation, version);
  }
  await show(definition);
  return run.finish();
}

/** Runs the policies for one request. Kubernetes: policy/mutating, dispatcher. */
class Run {
  current: KubernetesObject | undefined;
  old: KubernetesObject | undefined;
  private readonly sources: DynamicSources;
  private readonly call: AdmissionCall;
  private readonly state: Reinvoked;
  private readonly failures: { readonly text: string; readonly reason: StatusReason }[] = [];

  constructor(sources: DynamicSources, call: AdmissionCall, { object, old }: ReviewedObjects) {
    this.sources = sources;
    this.call = call;
    this.current = object;
    this.old = old;
    this.state = reinvokedBy(name, call);
    this.state.begin(object);
  }

  invoke({ hook, binding, failure, params }: Invocation<Hook>, version: ResourceDefinition): void {
    if (failure !== undefined || binding === undefined) this.fail(hook.policy, binding, failure ?? '', 'Forbidden');
    else for (const param of params) this.apply(hook, binding, param, version);
  }

  private apply(
    { policy, compiled }: Hook,
    binding: AnyBinding,
    param: KubernetesObject | null,
    version: ResourceDefinition,
  ): void {
    const { subresource } = this.call;
    const input = () => ({
      ...requestInput(this.sources, this.call, version, { object: this.current, old: this.old }),
      params: param,
    });
    const ignores = policy.spec.failurePolicy === 'Ignore';
    const matched = matchConditionsHold(compiled.matchConditions, input(), ignores, compiled.variables);
    if (matched.error !== undefined) return this.fail(policy, binding, matched.error, 'Invalid');
    if (!matched.matches) return;
    const key = `${policy.metadata.name}|${binding.metadata.name}|${param?.metadata.namespace ?? ''}/${param?.metadata.name ?? ''}`;
    if (!this.state.isDue(key)) return;
    const before = this.current;
    for (const mutation of compiled.mutations) {
      if (this.current === undefined) continue;
      try {
        this.current = mutate(this.current, mutation, compiled.variables, input(), version, subresource);
      } catch (error) {
        if (!(error instanceof MutationError)) throw error;
        this.fail(policy, binding, error.message, 'Invalid');
      }
    }
    if (!jsonEqual(this.current, before)) this.state.noteChange();
    if (policy.spec.reinvocationPolicy === 'IfNeeded') this.state.asked.add(key);
  }

  /** Returns the changed object. Throws if a policy failed and its failurePolicy is not Ignore. */
  finish(): KubernetesObject | undefined {
    this.state.output = this.current;
    const [first] = this.failures;
    if (first === undefined) return this.current;
    const shown = shownName(this.call, this.current);
    const { status } = newForbidden(this.call.definition, shown, 'admission request denied by policy');
    throw newStatusError(403, first.reason, first.text, {
      ...status.details,
      causes: this.failures.map(({ text }) => ({ message: text })),
    });
  }

  private fail(
    policy: MutatingAdmissionPolicy,
    binding: AnyBinding | undefined,
    message: string,
    reason: StatusReason,
  ): void {
    if (policy.spec.failurePolicy === 'Ignore') return;
    const { name } = policy.metadata;
    const text =
      binding === undefined
        ? `policy ${JSON.stringify(name)} denied request: ${message}`
        : `policy '${name}' with binding '${binding.metadata.name}' denied request: ${message}`;
    this.failures.push({ text, reason });
  }
}
