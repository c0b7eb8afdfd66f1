// The operator's HTTP server. Prometheus operator: pkg/admission.
import {
  decodeText,
  encodeBase64,
  encodeText,
  messageOf,
  metricsType,
  ownValue,
  serverText,
} from '../../base/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { doWork, type HttpRequest, type HttpResponse } from '../../linux/lib/index.ts';
import { text } from '../../images/apps/index.ts';
import { type AddOnContext, defineAddOn } from '../shared/define-add-on.ts';
import { jsonResponse, readRequiredFile } from '../shared/serving.ts';
import { newestVersions } from './images.ts';
import type { PrometheusRule } from './resources.ts';
import { makeRuleFile } from './rule-files.ts';

type Review = (object: PrometheusRule, process: Process) => object | Promise<object>;

/** The flags of the server, with their defaults. */
export const webFlags = {
  'web.listen-address': ':8080',
  'web.enable-tls': 'false',
  'web.cert-file': '/etc/tls/private/tls.crt',
  'web.key-file': '/etc/tls/private/tls.key',
};

const reviews: Readonly<Record<string, Review>> = {
  '/admission-prometheusrules/validate': validateRule,
  '/admission-prometheusrules/mutate': mutateRule,
  '/admission-alertmanagerconfigs/validate': () => ({
    allowed: true,
    warnings: [
      serverText("The lab's Alertmanager is a placeholder, so an AlertmanagerConfig is not checked and has no effect."),
    ],
  }),
};

/** The webhook alone, for charts that give it a Deployment of its own. */
export const admissionWebhook: Program = defineAddOn({
  name: "the Prometheus operator's admission webhook",
  flags: { ...webFlags, 'web.listen-address': ':8443' },
  withoutEffect: /^(?:log-|web\.|name-validation-scheme$)/,
  start: async (context) => void serveWebhook(context, () => ''),
});

/** Serves the webhook, /healthz, and the page that `metrics` writes. */
export function serveWebhook(
  { process, flags, listen }: AddOnContext<keyof typeof webFlags>,
  metrics: () => string,
): void {
  const handle = (request: HttpRequest): HttpResponse | Promise<HttpResponse> => {
    if (request.path === '/healthz') return jsonResponse({ status: 'up' });
    if (request.path === '/metrics') return { status: 200, headers: [['Content-Type', metricsType]], body: metrics() };
    const review = ownValue(reviews, request.path);
    return review === undefined ? text('404 page not found\n', 404) : answerReview(process, request, review);
  };
  const identity = flags['web.enable-tls'] === 'true' && {
    certificatePem: readRequiredFile(process, flags['web.cert-file']),
    keyPem: readRequiredFile(process, flags['web.key-file']),
  };
  listen(flags['web.listen-address'], handle, identity ? { identity } : undefined);
}

async function answerReview(process: Process, { body }: HttpRequest, review: Review): Promise<HttpResponse> {
  try {
    const { apiVersion, kind, request } = JSON.parse(decodeText(body));
    return jsonResponse({
      apiVersion,
      kind,
      response: { uid: request.uid, ...(await review(request.object, process)) },
    });
  } catch (error) {
    return text(`Unable to deserialize request: ${messageOf(error)}\n`, 400);
  }
}

async function validateRule(rule: PrometheusRule, process: Process): Promise<object> {
  const { errors } = await doWork(process, makeRuleFile(rule, newestVersions.prometheus));
  if (errors.length === 0) return { allowed: true };
  const details = {
    name: rule.metadata.name,
    kind: rule.kind,
    causes: errors.map((message) => ({ field: 'spec', message })),
  };
  const message = `Rules are not valid: ${errors.join('; ')}`;
  return { allowed: false, status: { code: 422, reason: 'Invalid', message, details } };
}

/** Marks the object, and turns numbers and booleans in its rules' labels and annotations into strings. */
function mutateRule({ metadata, spec }: PrometheusRule): object {
  const annotations = { ...metadata.annotations, 'prometheus-operator-validated': 'true' };
  const patch: object[] = [{ op: 'add', path: '/metadata/annotations', value: annotations }];
  const needsQuotes = (value: unknown): boolean => typeof value === 'number' || typeof value === 'boolean';
  for (const [groupIndex, { rules = [] }] of (spec?.groups ?? []).entries())
    for (const [ruleIndex, rule] of rules.entries())
      for (const field of ['labels', 'annotations']) {
        const entries = Object.entries(rule[field] ?? {});
        if (!entries.some(([, each]) => needsQuotes(each))) continue;
        const value = Object.fromEntries(entries.map(([name, each]) => [name, needsQuotes(each) ? `${each}` : each]));
        patch.push({ op: 'replace', path: `/spec/groups/${groupIndex}/rules/${ruleIndex}/${field}`, value });
      }
  return { allowed: true, patchType: 'JSONPatch', patch: encodeBase64(encodeText(JSON.stringify(patch))) };
}
