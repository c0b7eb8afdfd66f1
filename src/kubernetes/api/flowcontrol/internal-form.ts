import { orNull } from '../field-error.ts';
import type {
  FlowcontrolV1Subject,
  FlowSchemaSpec,
  PolicyRulesWithSubjects,
  PriorityLevelConfigurationSpec,
} from '../types.ts';

// If an error shows a whole spec, upstream prints its internal type: with Go's field names, and with all fields.

/** A flow schema's spec for error messages. */
export function internalFlowSchemaSpec(spec: FlowSchemaSpec): unknown {
  return {
    PriorityLevelConfiguration: { Name: spec.priorityLevelConfiguration.name },
    MatchingPrecedence: spec.matchingPrecedence ?? 0,
    DistinguisherMethod: spec.distinguisherMethod === undefined ? null : { Type: spec.distinguisherMethod.type },
    Rules: spec.rules?.map(internalRule) ?? null,
  };
}

function internalRule({ subjects, resourceRules, nonResourceRules }: PolicyRulesWithSubjects): unknown {
  return {
    Subjects: subjects?.map(internalSubject) ?? null,
    ResourceRules:
      resourceRules?.map((rule) => ({
        Verbs: rule.verbs,
        APIGroups: rule.apiGroups,
        Resources: rule.resources,
        ClusterScope: rule.clusterScope ?? false,
        Namespaces: (rule.namespaces ?? []).length === 0 ? null : rule.namespaces,
      })) ?? null,
    NonResourceRules:
      nonResourceRules?.map((rule) => ({ Verbs: rule.verbs, NonResourceURLs: rule.nonResourceURLs })) ?? null,
  };
}

function internalSubject({ kind, user, group, serviceAccount }: FlowcontrolV1Subject): unknown {
  return {
    Kind: kind,
    User: orNull(user, ({ name }) => ({ Name: name })),
    Group: orNull(group, ({ name }) => ({ Name: name })),
    ServiceAccount: orNull(serviceAccount, ({ namespace, name }) => ({ Namespace: namespace, Name: name })),
  };
}

/** A priority level's spec for error messages. */
export function internalPriorityLevelSpec({ type, limited, exempt }: PriorityLevelConfigurationSpec): unknown {
  return {
    Type: type,
    Limited: orNull(limited, ({ limitResponse, ...shares }) => ({
      NominalConcurrencyShares: shares.nominalConcurrencyShares ?? 0,
      LimitResponse: {
        Type: limitResponse?.type ?? '',
        Queuing: orNull(limitResponse?.queuing, ({ queues = 0, handSize = 0, queueLengthLimit = 0 }) => ({
          Queues: queues,
          HandSize: handSize,
          QueueLengthLimit: queueLengthLimit,
        })),
      },
      LendablePercent: shares.lendablePercent ?? null,
      BorrowingLimitPercent: shares.borrowingLimitPercent ?? null,
    })),
    Exempt: orNull(exempt, (shares) => ({
      NominalConcurrencyShares: shares.nominalConcurrencyShares ?? null,
      LendablePercent: shares.lendablePercent ?? null,
    })),
  };
}
