// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { inEnglish } from '../../../src/base/index.ts';
import { createNeighbourhood, parseManifestFile } from '../../../src/editor/language/index.ts';
import { meaningAt } from '../../../src/editor/language/meanings/meaning.ts';
import type { MeaningHost } from '../../../src/editor/language/meanings/subject.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { mutantsOf } from '../../wrong-values.ts';

const schema = loadApiSchema();
const quietHost: MeaningHost = {
  nowMs: Date.UTC(2026, 2, 7),
  timeZone: () => 'Asia/Seoul',
  isCauseHidden: async () => false,
  selectPods: async () => undefined,
  schedule: () => ({ dispose() {} }),
};

/** The meaning at the `|` on one line. `others` are further files. */
async function meaning(
  marked: string,
  host: Partial<MeaningHost> = {},
  others: Record<string, string> = {},
): Promise<string | undefined> {
  const file = 'k8s/a.yaml';
  const documents = parseManifestFile(marked.replace('|', ''));
  const files = Object.entries(others).map(([name, text]) => [name, parseManifestFile(text)] as const);
  const around = () => createNeighbourhood([[file, documents], ...files], schema);
  const context = { file, documents, schema, around, host: { ...quietHost, ...host }, translate: inEnglish };
  return (await meaningAt(marked.indexOf('|'), context))?.replaceAll('\n\n', ' ');
}

const of =
  (apiVersion: string, kind: string) =>
  (spec: string, name = 'web'): string =>
    `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: {${spec}}\n`;
const service = of('v1', 'Service');
const cronJob = of('batch/v1', 'CronJob');
const policy = of('networking.k8s.io/v1', 'NetworkPolicy');
const deployment = (container = '', spec = 'replicas: 3', name = 'web'): string =>
  of('apps/v1', 'Deployment')(
    `${spec}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, ports: [{name: http, containerPort: 8080}], ${container}}]}}`,
    name,
  );
const web = deployment();
const exposed = (port: string, more = ''): string => service(`selector: {app: web}, ports: [{${port}}], ${more}`);
const limit = (amount: string): string => deployment(`resources: {limits: {${amount}}}`);
const rollout = (limits: string, replicas = '3'): string =>
  deployment('', `replicas: ${replicas}, strategy: {rollingUpdate: {${limits}}}`);
const budget = (spec: string): string =>
  of('policy/v1', 'PodDisruptionBudget')(`${spec}, selector: {matchLabels: {app: web}}`);
const ingress = (port: string): string =>
  of('networking.k8s.io/v1', 'Ingress')(`defaultBackend: {service: {name: web, port: {${port}}}}`);
const selecting = service('|selector: {app: web}');
const byExpression = policy('|podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [db]}]}');
const matchesWeb = 'In your files, the pods of `Deployment web` match.';
const toApp = 'Service `web:80` → port `8080` of the container `app`';

describe('what a value means here', () => {
  it.each([
    [web + selecting, matchesWeb],
    [web + byExpression, matchesWeb],
    [web + service('selector: {app: w|eb, tier: a}'), 'In your files, no pod matches.'],
    [deployment('', 'selector: {matchLabels: {app: |db}}'), 'In your files, no pod matches.'],
    [policy('|podSelector: {}'), 'An empty selector matches all pods of the namespace.'],
    [web + exposed('port: 80, targetPort: |http'), `${toApp} (\`Deployment web\`)`],
    [
      web + exposed('port: 80, targetPort: 8080, |nodePort: 30080', 'type: NodePort'),
      `Port \`30080\` of every node → ${toApp} (\`Deployment web\`)`,
    ],
    [web + exposed('|port: 80'), 'Service `web:80` → port `80` of `Deployment web`, which no container declares'],
    [
      web + exposed('|port: 80, targetPort: www'),
      'Service `web:80` → nowhere: `Deployment web` has no port called `www`',
    ],
    [exposed('|port: 80'), 'Service `web:80` → port `80` of its endpoints'],
    [
      exposed('|port: 80', 'clusterIP: None'),
      'A headless Service does not forward ports. Clients connect straight to a port of a pod.',
    ],
    [
      web + exposed('name: a, port: 80, targetPort: http') + ingress('name: |a'),
      `\`Ingress web\` → ${toApp} (\`Deployment web\`)`,
    ],
    [web.replace('8080', '|8080') + exposed('port: 80, targetPort: http'), toApp],
    [deployment('livenessProbe: {httpGet: {port: |http}}'), 'kubelet → port `8080` of the container `app`'],
    [deployment('lifecycle: {preStop: {httpGet: {port: |www}}}'), 'This container has no port called `www`.'],
    [limit('cpu: |500m'), '`500m` is half a CPU core.'],
    [limit('|cpu: 0.07'), '`0.07` is 7% of one CPU core.'],
    [limit('|cpu: 1500m'), '`1500m` is 1.5 CPU cores.'],
    [limit('memory: |128Mi'), '`128Mi` is 134,217,728 bytes, about 134 MB.'],
    [of('v1', 'ResourceQuota')('hard: {requests.storage: |1G}'), '`1G` is 1,000,000,000 bytes, about 954 MiB.'],
    [limit('memory: |128m'), '`128m` is 0.128 bytes. A small m means a thousandth. For mebibytes, write Mi.'],
    [
      cronJob('|schedule: "0 9 * * *", timeZone: America/New_York'),
      'Next runs (`America/New_York`): 2026-03-07 09:00, 2026-03-08 09:00, 2026-03-09 09:00 In your time zone (`Asia/Seoul`): 2026-03-07 23:00, 2026-03-08 22:00, 2026-03-09 22:00',
    ],
    [cronJob('schedule: "@hourly", |timeZone: Asia/Seoul'), 'Next runs (`Asia/Seoul`): 2026-03-07 10:00, 11:00, 12:00'],
    [
      cronJob('|schedule: "*/5 * * * *"'),
      'Next runs (`UTC`): 2026-03-07 00:05, 00:10, 00:15 In your time zone (`Asia/Seoul`): 2026-03-07 09:05, 09:10, 09:15 Without `timeZone`, the cluster’s time zone counts. It is usually UTC.',
    ],
    [cronJob('|schedule: "0 0 30 2 *"'), 'This schedule has no run in the next five years.'],
    [cronJob('|schedule: "@daily", suspend: true'), 'Nothing runs while `suspend: true` is set.'],
    [
      rollout('|maxSurge: 25%'),
      'In pods, `25%` of 3 is 0.75, rounded up to 1. Pods during an update: at most 4, apart from terminating ones.',
    ],
    [
      rollout('|maxUnavailable: 25%'),
      'In pods, `25%` of 3 is 0.75, rounded down to 0. Available pods during an update: at least 3 of 3.',
    ],
    [
      rollout('maxSurge: 0, |maxUnavailable: 25%'),
      'In pods, `25%` of 3 is 0.75, rounded down to 0. maxSurge is 0 too, so Kubernetes uses 1 here. Available pods during an update: at least 2 of 3.',
    ],
    [
      web + budget('|minAvailable: 50%'),
      'In pods, `50%` of 3 is 1.5, rounded up to 2. With the replicas in your files all ready, 1 of 3 may be evicted at a time.',
    ],
    [
      web + budget('|maxUnavailable: 50%'),
      'In pods, `50%` of 3 is 1.5, rounded up to 2. With the replicas in your files all ready, 2 of 3 may be evicted at a time.',
    ],
    [
      of('apps/v1', 'DaemonSet')('updateStrategy: {rollingUpdate: {|maxUnavailable: 50%}}'),
      '`50%` of the nodes that should run this pod, rounded up. With 3 nodes, that is 2.',
    ],
  ])('is told (%#)', async (marked, expected) => expect(await meaning(marked)).toBe(expected));

  it.each([
    service('|selector: {}'),
    policy('|podSelector: {app: web}'),
    policy('ingress: [{from: [{|podSelector: {}, namespaceSelector: {}}]}]'),
    limit('|nvidia.com/gpu: 1'),
    cronJob('|schedule: "@daily", timeZone: Seoul'),
    rollout('|maxSurge: 25%', '$N'),
    budget('|minAvailable: 50%'),
  ])('is not guessed (%#)', async (marked) => expect(await meaning(marked)).toBeUndefined());

  it('is hidden while a lesson hides the cause', async () =>
    expect(await meaning(selecting, { isCauseHidden: async () => true })).toBeUndefined());

  it('prefers the workloads of the same folder', async () => {
    const far = { 'other/b.yaml': deployment('', undefined, 'far') };
    expect(await meaning(selecting, {}, { ...far, 'k8s/b.yaml': web })).toBe(matchesWeb);
    expect(await meaning(selecting, {}, far)).toBe(matchesWeb.replace('web', 'far'));
  });

  it('names the pods of the cluster, unless it is slow or fails', async () => {
    const selectPods = async (selector: string) => (selector === 'app=web' ? [...'abcdef'] : []);
    expect(await meaning(web + selecting, { selectPods })).toBe(
      `${matchesWeb} Matching pods in the cluster now: \`a\`, \`b\`, \`c\`, \`d\`, … and 2 more`,
    );
    expect(await meaning(web + selecting, { selectPods: () => Promise.reject(new Error('down')) })).toBe(matchesWeb);
    const schedule: MeaningHost['schedule'] = (_, run) => {
      run();
      return { dispose() {} };
    };
    expect(await meaning(web + selecting, { selectPods: () => new Promise(() => {}), schedule })).toBe(matchesWeb);
  });

  it('keeps a name inside its code span', async () =>
    expect(await meaning(deployment('', undefined, '"a`\\n\\n# b"') + selecting)).toBe(
      matchesWeb.replace('web', 'a # b'),
    ));

  it('survives any wrong value', async () => {
    for (const marked of [
      byExpression,
      exposed('|port: 80'),
      cronJob('|schedule: "@daily"'),
      budget('|minAvailable: 5%'),
    ]) {
      const key = `"${/\|(\w+)/.exec(marked)?.[1]}"`;
      for (const { document } of mutantsOf(parse(marked.replace('|', ''))))
        expect((await meaning(`${web}---\n${JSON.stringify(document).replace(key, `|${key}`)}`)) ?? '').not.toMatch(
          /undefined|NaN/,
        );
    }
  });
});

it('describes nothing that cannot happen, and does not guess between overlays', async () => {
  const alias = web.replace('containerPort', '|containerPort') + exposed('port: 8080', 'type: ExternalName');
  const recreated = deployment('', 'replicas: 3, strategy: {type: Recreate, rollingUpdate: {|maxSurge: 1}}');
  const overlays = { 'dev/a.yaml': web, 'prod/a.yaml': deployment('', 'replicas: 9') };
  const said = [
    await meaning(alias),
    await meaning(recreated),
    await meaning(budget('|minAvailable: 2'), {}, overlays),
  ];
  expect(said).toEqual([undefined, undefined, undefined]);
});

it('names the protocol when only that differs', async () =>
  expect(await meaning(web + exposed('|port: 80, targetPort: http, protocol: UDP'))).toBe(
    'Service `web:80` → nowhere: `Deployment web` has no port called `http/UDP`',
  ));
