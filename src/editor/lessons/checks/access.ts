import { message } from '../../../base/index.ts';
import { type NewObject, resourceRefs, type SubjectAccessReview } from '../../../kubernetes/api/index.ts';
import { toResource } from './shared/check-fields.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed, pending } from './shared/check-result.ts';
import type { BaseCheck, LessonResource } from '../lesson-check.ts';
import { coreObject } from './shared/cluster-view.ts';
import { nameWithKind } from './shared/object-words.ts';

/** A user may do something, or may not. */
export interface AccessCheck extends BaseCheck {
  readonly user: string;
  readonly verb: string;
  readonly resource: LessonResource;
  readonly allowed: boolean;
}

export const accessCheck: CheckKind<AccessCheck> = {
  fields: ['user', 'allowed'],
  parse(place) {
    const [verb = '', resource = '', ...rest] = place.at('access').text().split(' ');
    if (resource === '' || rest.length > 0) place.at('access').fail('access has to be like "delete pods"');
    return {
      verb,
      resource: toResource(resource) ?? place.at('access').fail(`"${resource}" is not a resource such as "pods"`),
      user: place.at('user').text(),
      allowed: place.at('allowed').value !== false,
    };
  },
  isPolledTwice: true,
  async poll({ id, user, verb, resource, namespace }, { client, answers }) {
    const review: NewObject<SubjectAccessReview> = {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SubjectAccessReview',
      metadata: {},
      spec: {
        user,
        groups: groupsOf(user),
        resourceAttributes: { namespace, verb, group: resource.group, resource: resource.resource },
      },
    };
    const { status } = await client.resource(resourceRefs.SubjectAccessReview).create(review);
    answers.set(id, status?.allowed === true ? 'yes' : 'no');
  },
  needs: ({ user }) => [coreObject('serviceaccounts', user.split(':')[3] ?? '')],
  evaluate(check, view) {
    const answer = view.answer(check.id);
    if (answer === (check.allowed ? 'yes' : 'no')) return passed;
    if (answer === undefined) return pending;
    const [, account] = /^system:serviceaccount:[^:]+:(.+)/.exec(check.user) ?? [];
    const subject = account === undefined ? message('user {0}', check.user) : nameWithKind('ServiceAccount', account);
    return check.allowed
      ? missing('The {0} may not {1} {2} yet.', subject, check.verb, check.resource.resource)
      : missing('The {0} may still {1} {2}.', subject, check.verb, check.resource.resource);
  },
};

/** The groups that the API server gives to a user with this name. */
function groupsOf(user: string): readonly string[] {
  const [, namespace] = /^system:serviceaccount:([^:]+):/.exec(user) ?? [];
  const ofAccount = namespace === undefined ? [] : ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
  return ['system:authenticated', ...ofAccount];
}
