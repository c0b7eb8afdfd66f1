import { validatingAdmissionPolicies, type ValidatingAdmissionPolicy } from '../../../kubernetes/api/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import type { ServedResources } from '../shared/served-resources.ts';
import { typeWarnings } from './type-checks.ts';

/** Writes type errors in a policy's expressions into its status. Kubernetes: validatingadmissionpolicystatus. */
export const policyStatusController =
  (resources: ServedResources): StartController =>
  (context) => {
    const { client, clock, informers } = context;
    const isUnchecked = ({ metadata, status }: ValidatingAdmissionPolicy) =>
      (metadata.generation ?? 0) > (status?.observedGeneration ?? 0);
    return new ControlLoop(context).workOn(informers.informer(validatingAdmissionPolicies), isUnchecked, check, {
      concurrency: 5,
    });

    async function check(policy: ValidatingAdmissionPolicy): Promise<void> {
      const { generation = 0 } = policy.metadata;
      // The types need unique names. Upstream uses the clock's nanoseconds.
      const expressionWarnings = typeWarnings(policy, resources.all(), String((clock.nowMs() % 1000) * 1_000_000));
      const typeChecking = expressionWarnings.length === 0 ? {} : { expressionWarnings };
      await client
        .resource(validatingAdmissionPolicies)
        .updateStatus({ ...policy, status: { ...policy.status, observedGeneration: generation, typeChecking } });
    }
  };
