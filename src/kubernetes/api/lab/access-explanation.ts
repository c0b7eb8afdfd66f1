import { bothAttributesText, noAttributesText } from '../authorization/reviews.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { flag, int32, listOf, objectOf, plainList, plainObject, text, texts } from '../schema/open-api-parts.ts';
import type { PolicyRule, SubjectAccessReviewSpec } from '../types.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** The name of a binding, a role or a subject. */
export interface ExplainedName {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

/** A binding that gives the user a role, and the role's rule that matters here. */
export interface ExplainedBinding {
  readonly binding: ExplainedName;
  readonly role: ExplainedName;
  readonly subject: ExplainedName;
  /** The position of the rule in the role, from 0. */
  readonly ruleIndex?: number;
  readonly rule?: PolicyRule;
  /** The difference: OtherVerb, OtherNamespace, OtherGroup, OtherResource, OtherSubresource, OtherName, RoleMissing. */
  readonly differs?: string;
}

/** Explains why a user may do something, or what is missing. Without user and groups, it is about the current user. */
export interface AccessExplanationReview extends KubernetesObject {
  readonly spec: SubjectAccessReviewSpec;
  readonly status?: {
    readonly allowed: boolean;
    /** The reason, as in a SubjectAccessReview. */
    readonly reason?: string;
    readonly evaluationError?: string;
    /** The authorizer that allowed it: superuser, Node or RBAC. Absent if none did. */
    readonly decidedBy?: string;
    /** SuperUser, NodeAuthorizer, RuleAllows, NodeRefuses, NoBinding, NoRule, Near, RoleMissing. */
    readonly reasonCode: string;
    /** One sentence, in English. */
    readonly message: string;
    readonly allowedBy?: readonly ExplainedBinding[];
    /** Rules of the user that almost fit, best first. */
    readonly near?: readonly ExplainedBinding[];
    /** Roles that would allow it. Those with the fewest rights come first, those of Kubernetes' own components last. */
    readonly helpfulRoles?: readonly (ExplainedName & { readonly rule: PolicyRule })[];
  };
}

const named = plainObject({ kind: text(), name: text(), namespace: text() });
const rule = plainObject({
  verbs: texts(),
  apiGroups: texts(),
  resources: texts(),
  resourceNames: texts(),
  nonResourceURLs: texts(),
});
const bindings = plainList(
  plainObject({
    binding: named,
    role: named,
    subject: named,
    ruleIndex: int32(),
    rule,
    differs: text(),
  }),
);
const requirements = plainList(plainObject({ key: text(), operator: text(), values: texts() }));
const selector = plainObject({ rawSelector: text(), requirements });
const schema = objectOf(
  'AccessExplanation explains why a user may or may not do something. It lists the bindings, roles and rules that allow it. If there are none, it lists rules that almost fit, and roles that would allow it.',
  {
    spec: objectOf('The question. Without user and groups, it is about the current user.', {
      user: text('User in question.'),
      groups: texts('Groups of the user.'),
      uid: text(),
      extra: { type: 'object', additionalProperties: texts() },
      resourceAttributes: objectOf('A request for a resource.', {
        namespace: text(),
        verb: text(),
        group: text(),
        version: text(),
        resource: text(),
        subresource: text(),
        name: text(),
        fieldSelector: selector,
        labelSelector: selector,
      }),
      nonResourceAttributes: objectOf('A request for a path.', { path: text(), verb: text() }),
    }),
    status: objectOf('The answer.', {
      allowed: flag('Whether it is allowed.'),
      reason: text(),
      evaluationError: text(),
      decidedBy: text('Which authorizer allowed it: superuser, Node or RBAC.'),
      reasonCode: text('Why, in one word.'),
      message: text('Why, in one sentence.'),
      allowedBy: { ...bindings, description: 'All bindings with a rule that allows it.' },
      near: { ...bindings, description: 'Rules of the user that almost fit, best first.' },
      helpfulRoles: listOf(
        "Roles that would allow it. Those with the fewest rights come first, those of Kubernetes' own components last.",
        plainObject({ kind: text(), name: text(), namespace: text(), rule }),
      ),
    }),
  },
);

/** Asks why a user may or may not do something. */
export const accessExplanations = defineLabResource<AccessExplanationReview>({
  resource: 'accessexplanations',
  kind: 'AccessExplanation',
  openApi: schema,
  verbs: ['create'],
  strategy: { validateCreate: validateQuestion, validateUpdate: validateQuestion },
});

function validateQuestion({ spec }: AccessExplanationReview): readonly FieldError[] {
  const { resourceAttributes, nonResourceAttributes } = spec ?? {};
  if (!resourceAttributes && !nonResourceAttributes) return [required('spec.resourceAttributes', noAttributesText)];
  if (!resourceAttributes || !nonResourceAttributes) return [];
  return [invalid('spec.nonResourceAttributes', nonResourceAttributes, bothAttributesText)];
}
