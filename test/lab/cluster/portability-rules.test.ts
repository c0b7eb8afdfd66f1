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
  [
    'batch/v1 CronJob',
    'JST',
    'UTC',
    `spec: {schedule: "@daily", timeZone: %, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, ${containers}}}}}}`,
  ],
  ['node.k8s.io/v1 RuntimeClass', 'runsc', 'runc', 'handler: %'],
  ['argoproj.io/v1alpha1 Application', 'default', 'argocd', application('%', 'a')],
  ['argoproj.io/v1alpha1 Application', '$ARGOCD_APP_NAME', 'a', application('argocd', '%')],
  ['v1 ConfigMap', 'userspace', 'ipvs', settings('kube-proxy', 'config.conf', 'mode: %')],
  ['v1 ConfigMap', '스케줄러', 'scheduler', settings('kube-proxy', 'config.conf', 'ipvs: {%: rr}')],
  ['v1 ConfigMap', '# ready', 'ready', corefile('ready')],
  ['v1 ConfigMap', '10.96.0.10', '192.0.2.1', corefile('/etc/resolv.conf')],
  ['v1 ConfigMap', 'falltrough', 'fallthrough', corefile('fallthrough')],
])('a %s with %s gets a warning, but not with %s', async (type, wrong, right, fields) => {
  expect(await warningsOf(type, fields.replace('%', wrong))).toEqual([
    expect.stringMatching(/^Warning: .*On a real cluster this would /),
  ]);
  expect(await warningsOf(type, fields.replace('%', right))).toEqual([]);
});

it('no manifest of a lesson gets a warning', () => {
  // It stands for the lab's storage class, and for the namespace of a lesson with a repository.
  const lookup = () => ({ provisioner: labDriver, metadata: { labels: { [argoCdLabel]: 'on' } } }) as never;
  const objects = globSync('lessons/*/{files,start}/**/*.yaml', { cwd: root })
    .map((file) => readFileSync(path.join(root, file), 'utf8'))
    .flatMap((text) => (text.includes('{{') ? [] : [...parseAllDocuments(text)].map((document) => document.toJS())))
    .filter((object) => object?.metadata);
  const warnings = objects.flatMap((object) => {
    const type = [...builtinResources, applications].find(({ kind }) => kind === object?.kind);
    const rule = type && portabilityRules.resources[[type.resource, type.group].filter(Boolean).join('.')];
    const podSpec = (object?.spec?.template ?? object)?.spec ?? {};
    return [...(rule?.(object as never, lookup) ?? []), ...portabilityRules.podSpec(podSpec, lookup)];
  });
  expect(objects.length).toBeGreaterThan(100);
  expect(warnings.filter(Boolean)).toEqual([]);
});
