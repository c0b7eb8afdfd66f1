import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { root } from '../../../scripts/root.ts';
import { argoCdLabel } from '../../../src/base/index.ts';
import { applicationDefinition } from '../../../src/add-ons/argo-cd/controller/definition.ts';
import { defaultCorefile } from '../../../src/formats/index.ts';
import { portabilityRules } from '../../../src/lab/cluster/portability-rules.ts';
import { applications, builtinResources, labDriver } from '../../../src/kubernetes/api/index.ts';
import { findDifferences } from '../../../src/kubernetes/portability/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { openScriptShell, type ScriptShell } from '../../control-plane/controllers/script-shell.ts';

let cluster: Awaited<ReturnType<typeof startSimulatedLab>>;
let shell: ScriptShell;
beforeAll(async () => {
  cluster = await startSimulatedLab({ nodes: 1 });
  shell = await openScriptShell(cluster);
  await shell.run(`kubectl create -f - <<EOF\n${JSON.stringify(applicationDefinition)}\nEOF`);
  await shell.run('kubectl create namespace argocd');
});
afterAll(async () => {
  await shell.close();
  await cluster.stop();
});

/** The output of a dry run, without its line of success. */
async function warningsOf(type: string, fields: string): Promise<readonly string[]> {
  const [apiVersion, kind] = type.split(' ');
  const manifest = `{apiVersion: ${apiVersion}, kind: ${kind}, ${fields.startsWith('metadata') ? '' : 'metadata: {name: a}, '}${fields}}`;
  const output = await shell.run(`kubectl create --dry-run=server -f - <<EOF\n${manifest}\nEOF`);
  return output.split('\n').filter((line) => line !== '' && !line.endsWith('(server dry run)'));
}

const containers = 'containers: [{name: a, image: nginx}]';
const role = 'node-role.kubernetes.io/control-plane';
const claim = 'spec: {resources: {requests: {storage: 1Gi}}, accessModes: %}';
const workload = (pod: string) =>
  `selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {${pod}}}`;
const settings = (name: string, key: string, text: string) =>
  `metadata: {name: ${name}, namespace: kube-system}, data: {${key}: ${JSON.stringify(text)}}`;
const corefile = (word: string) => settings('coredns', 'Corefile', defaultCorefile.replace(word, '%'));
const application = (namespace: string, folder: string) =>
  `metadata: {name: a, namespace: ${namespace}}, spec: {project: default, destination: {}, source: {repoURL: /a, path: ${folder}}}`;

const ingress = (name: string, path: string, annotations = '') =>
  `metadata: {name: ${name}, annotations: {${annotations}}}, spec: {ingressClassName: nginx, rules: [{host: a.localhost, http: {paths: [{path: "${path}", pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}`;
const ingressType = 'networking.k8s.io/v1 Ingress';
const applyIngress = (fields: string) =>
  shell.run(`kubectl apply -f - <<EOF\n{apiVersion: networking.k8s.io/v1, kind: Ingress, ${fields}}\nEOF`);

// The mistake, and then its repair, takes the place of %.
it.each([
  ['v1 PersistentVolumeClaim', '[ReadWriteMany]', '[ReadWriteMany], storageClassName: nfs', claim],
  [
    'apps/v1 StatefulSet',
    '[ReadOnlyMany]',
    '[ReadWriteOnce]',
    `spec: {${workload(containers)}, volumeClaimTemplates: [{metadata: {name: a}, ${claim}}]}`,
  ],
  ['storage.k8s.io/v1 StorageClass', labDriver, 'ebs.csi.aws.com', 'provisioner: %, parameters: {type: gp3}'],
  ['storage.k8s.io/v1 StorageClass', '[hard]', '[]', `provisioner: ${labDriver}, mountOptions: %`],
  [
    'apps/v1 Deployment',
    'other',
    role,
    `spec: {${workload(`${containers}, nodeSelector: {${role}: ""}, tolerations: [{key: %}]`)}}`,
  ],
  ['v1 Pod', '[{name: a, resourceClaimName: a}]', '[]', `spec: {${containers}, resourceClaims: %}`],
  [
    'v1 Service',
    'metallb.io/address-pool',
    'team',
    'metadata: {name: a, annotations: {%: a}}, spec: {ports: [{port: 80}]}',
  ],
  [
    'networking.k8s.io/v1 NetworkPolicy',
    '10.244.1.0/24',
    '0.0.0.0/0',
    'spec: {podSelector: {}, egress: [{to: [{ipBlock: {cidr: %}}]}]}',
  ],
  [
    'autoscaling/v2 HorizontalPodAutoscaler',
    'connections_per_second',
    'own',
    'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, metrics: [{type: Pods, pods: {metric: {name: %}, target: {type: AverageValue, averageValue: 1}}}]}',
  ],
  ['node.k8s.io/v1 RuntimeClass', 'runsc', 'runc', 'handler: %'],
  ['argoproj.io/v1alpha1 Application', 'default', 'argocd', application('%', 'a')],
  ['networking.k8s.io/v1 Ingress', 'null', 'nginx', ingress('a', '/').replace('nginx', '%')],
  ['v1 ConfigMap', 'userspace', 'ipvs', settings('kube-proxy', 'config.conf', 'mode: %')],
  ['v1 ConfigMap', '스케줄러', 'scheduler', settings('kube-proxy', 'config.conf', 'ipvs: {%: rr}')],
  ['v1 ConfigMap', 'expire 5s', 'max_concurrent 5', corefile('max_concurrent 1000')],
])('a %s with %s gets a warning, but not with %s', async (type, wrong, right, fields) => {
  expect(await warningsOf(type, fields.replace('%', wrong))).toEqual([
    expect.stringMatching(/^Warning: .*On a real cluster this would /),
  ]);
  expect(await warningsOf(type, fields.replace('%', right))).toEqual([]);
});

it.each([
  [ingressType, '/api(/|$)(.*)', '/api', ingress('a', '%'), 'denied the request: ingress contains invalid paths'],
  [
    ingressType,
    'server-snippet',
    'app-root',
    ingress('a', '/', 'nginx.ingress.kubernetes.io/%: /a'),
    'Snippet directives are disabled',
  ],
  [
    'batch/v1 CronJob',
    'JST',
    'UTC',
    `spec: {schedule: "@daily", timeZone: %, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, ${containers}}}}}}`,
    'spec.timeZone: Invalid value: "JST": unknown time zone JST',
  ],
  [
    'v1 Pod',
    'RestartAllContainers',
    'Restart',
    'spec: {containers: [{name: a, image: nginx, restartPolicy: Never, restartPolicyRules: [{action: %, exitCodes: {operator: In, values: [1]}}]}]}',
    'RestartAllContainers',
  ],
  [
    ingressType,
    'custom-http-errors',
    'limit-rps',
    ingress('a', '/', 'nginx.ingress.kubernetes.io/%: "404"'),
    'custom-http-errors',
  ],
  [
    ingressType,
    'on',
    'off',
    ingress('a', '/', 'nginx.ingress.kubernetes.io/proxy-ssl-verify: "%"'),
    'proxy-ssl-verify',
  ],
  ['argoproj.io/v1alpha1 Application', '$ARGOCD_APP_NAME', 'a', application('argocd', '%'), '$ARGOCD_'],
  ['v1 ConfigMap', '# ready', 'ready', corefile('ready'), '"ready"'],
  ['v1 ConfigMap', '10.96.0.10', '192.0.2.1', corefile('/etc/resolv.conf'), 'loop'],
  ['v1 ConfigMap', 'falltrough', 'fallthrough', corefile('fallthrough'), 'falltrough'],
])('a %s with %s is refused, but not with %s', async (type, wrong, right, fields, error) => {
  const [refusal = ''] = await warningsOf(
    type,
    fields.replace('%', () => wrong),
  );
  expect(refusal).toMatch(/^(?:Error from server|The CronJob)/);
  expect(refusal).toContain(error);
  expect(await warningsOf(type, fields.replace('%', right))).toEqual([]);
});

it('refuses the host and path of another Ingress, and lets a stored Ingress keep what it has', async () => {
  const otherClass =
    '{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: nginx}, spec: {controller: a.example/b}}';
  await shell.run(`kubectl create -f - <<EOF\n${otherClass}\nEOF`);
  expect(await applyIngress(ingress('stored', '/old(.*)'))).toContain('created');
  const alias = 'nginx.ingress.kubernetes.io/server-alias: b.example';
  expect(await applyIngress(ingress('aliased', '/aliased', alias))).toContain('created');
  await shell.run('kubectl delete ingressclass nginx');

  expect(await applyIngress(ingress('aliased', '/moved', alias))).toContain('configured');
  expect(await applyIngress(ingress('stored', '/old(.*)', 'team: a'))).toContain('configured');
  expect(await applyIngress(ingress('stored', '/new(.*)'))).toContain('denied the request');
  expect(await applyIngress(ingress('stored', '/taken'))).toContain('configured');
  expect(await applyIngress(ingress('second', '/taken'))).toContain('is already defined in ingress default/stored');
  expect(await applyIngress(ingress('canary', '/taken', 'nginx.ingress.kubernetes.io/canary: "true"'))).toContain(
    'created',
  );
});

it('no manifest of a lesson gets a warning', () => {
  // It stands for the lab's storage class, and for the namespace of a lesson with a repository.
  const found = { provisioner: labDriver, metadata: { labels: { [argoCdLabel]: 'on' } } } as never;
  const lookup = { get: () => found, list: () => [] };
  const objects = globSync('lessons/*/{files,start}/**/*.yaml', { cwd: root })
    .map((file) => readFileSync(path.join(root, file), 'utf8'))
    .flatMap((text) => (text.includes('{{') ? [] : [...parseAllDocuments(text)].map((document) => document.toJS())))
    .filter((object) => object?.metadata);
  const warnings = objects.flatMap((object) => {
    const type = [...builtinResources, applications].find(({ kind }) => kind === object?.kind);
    return type === undefined ? [] : findDifferences(portabilityRules, type, object, lookup);
  });
  expect(objects.length).toBeGreaterThan(100);
  expect(warnings).toEqual([]);
});
