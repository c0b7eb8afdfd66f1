import type { App, PolicyItem } from '../../../src/editor/graph/index.ts';
import { translate } from '../../shared/translate.ts';
import type { Scene } from '../scene.ts';

const limits = (policies: readonly PolicyItem[], direction: string): boolean =>
  policies.some(({ directions }) => directions.includes(direction));

/** What NetworkPolicies do to a pod or an app, or '' if there are none. */
export function isolationText(policies: readonly PolicyItem[]): string {
  if (policies.length === 0) return '';
  if (!limits(policies, 'Egress')) return translate('restricts ingress');
  return limits(policies, 'Ingress') ? translate('restricts ingress and egress') : translate('restricts egress');
}

/** `blocks traffic from client (NetworkPolicy closed)`, or '' if no policy selects the app's pods. */
export function policyText(app: App, { calls }: Scene): string {
  if (app.policies.length === 0) return '';
  const callers = calls.flatMap(([from, to, at]) => (at === 'Ingress' && to === app ? [from.name] : []));
  const called = calls.flatMap(([from, to, at]) => (at === 'Egress' && from === app ? [to.name] : []));
  const blocked = [
    ...(callers.length === 0 ? [] : [translate('blocks traffic from {0}', callers.join(', '))]),
    ...(called.length === 0 ? [] : [translate('blocks traffic to {0}', called.join(', '))]),
  ];
  const names = app.policies.map(({ name }) => name).join(', ');
  // The names come last, because one such as “allow” would read as a part of the sentence.
  return `${blocked.join(' · ') || isolationText(app.policies)} (NetworkPolicy ${names})`;
}
