import { closestName, message } from '../../../base/index.ts';
import type { FailedCall, Ingress } from '../../api/index.ts';
import { matchIngressRule, servedHost } from '../ingress-rule.ts';
import { observation } from '../observation.ts';
import { quote } from '../proofs.ts';
import type { Reason } from '../reason.ts';
import { type HealthView, refOf } from '../viewed-objects.ts';
import { explainExactRule } from './ingress-detour.ts';
import { ingressReason } from './ingress.ts';
import { soleItem } from '../near-miss/search.ts';

/** Browsers ask for these by themselves. */
export const unasked: RegExp = /^\/(favicon\.ico$|robots\.txt$|apple-touch-icon|\.well-known\/)/;

/**
 * A request that the lab's ingress controller has answered with 404, because no rule fits. It is told of the Ingress that
 * has the request's host, or nearly that host, or the lab's only rule.
 */
export function unroutedAdvice(
  { host, path, isHostKnown }: NonNullable<FailedCall['spec']['route']>,
  view: HealthView,
): Reason | undefined {
  if (unasked.test(path)) return undefined;
  // The rule may have come since, or its Ingress has a reason of its own.
  if (matchIngressRule(host, path, view) !== undefined) return undefined;
  const served = servedHost(host, view);
  if (isHostKnown && served === undefined) return undefined; // its Ingress has gone since
  const ingresses = [...(view.list('Ingress') ?? [])];
  const hosts = ingresses.flatMap(({ spec }) => spec?.rules?.flatMap((rule) => rule.host ?? []) ?? []);
  const onlyHost = host.endsWith('.localhost')
    ? soleItem(ingresses.flatMap(({ spec }) => spec?.rules ?? []))?.host
    : undefined;
  const meant = served ?? closestName(host, hosts) ?? onlyHost ?? '';
  const rulesOf = ({ spec }: Ingress) => spec?.rules?.filter((rule) => (rule.host ?? '') === meant) ?? [];
  const ingress = ingresses.find((each) => rulesOf(each).length > 0);
  if (ingress === undefined || ingressReason(ingress, view)?.id === 'ingress-pattern') return undefined;
  const places = rulesOf(ingress).flatMap(({ http }) => http?.paths.map((rule) => `${meant}${rule.path ?? ''}`) ?? []);
  return observation(refOf(ingress, 'Ingress'), {
    id: 'ingress-no-rule',
    lesson: 'ingress/status-codes',
    sentence: message('A request got 404, because no Ingress rule matches it.'),
    more:
      meant === served || meant === ''
        ? (explainExactRule({ host, path }, view) ?? message('No rule has its path.'))
        : message('No rule has its host.'),
    short: message('no rule matches'),
    proof: {
      ...quote(message('The request is for'), `${host}${path}`),
      but: quote(message('but this Ingress has'), places.join(', ')),
    },
    field: ['spec', 'rules'],
  });
}
