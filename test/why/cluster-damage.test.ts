import { afterEach, beforeEach, expect, it } from 'vitest';
import { defaultCorefile } from '../../src/formats/index.ts';
import { causesOnPathsOf, isProblem, type Reason } from '../../src/why/index.ts';
import { say, tell } from './clinic.ts';
import { adviceOf, apply, commandsOf, openTerminal, type Terminal } from './terminal.ts';

let lab: Terminal;
beforeEach(async () => void (lab = await openTerminal()));
afterEach(() => lab.close());

const web = 'kubectl create deployment web --image=nginx';
const webIsReady = 'kubectl rollout status deployment web --timeout=2m';

/** The damage must be the only problem, show in an empty namespace, and be the cause of these effects. */
async function damage(id: string, sentence: string, effects: readonly string[]): Promise<Reason> {
  await lab.run('sleep 25s');
  const reason = await lab.reason(id);
  expect(say(reason.sentence)).toBe(sentence);
  expect(lab.shown().filter(isProblem).map(tell)).toEqual([tell(reason)]);
  expect((await lab.why('kube-public')).map(tell)).toEqual([tell(reason)]);
  const following = (await lab.why()).filter(({ cause }) => cause?.name === reason.object.name);
  expect(following.map((each) => each.id).sort()).toEqual(effects);
  return reason;
}

async function expectRepaired(check: string): Promise<void> {
  await lab.type(`sleep 70s\n${check}`);
  expect(lab.shown().filter(isProblem).map(tell)).toEqual([]);
}

const webhook = (type: string, resource: string, more = ''): string =>
  apply(`apiVersion: admissionregistration.k8s.io/v1
kind: ${type}WebhookConfiguration
metadata: {name: gate}
webhooks:
- {name: gate.example.com, admissionReviewVersions: [v1], sideEffects: None, ${more}
   clientConfig: {service: {name: gate, namespace: default}},
   rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [${resource}]}]}`);
const service = (port: number): string =>
  apply(`apiVersion: v1\nkind: Service\nmetadata: {name: gate}\nspec: {ports: [{port: ${port}}]}`);

it.each([
  ['has no Service called “gate”', webhook('Validating', 'pods')],
  ['has no port 443', `${service(80)}\n${webhook('Mutating', 'pods')}`],
  ['has no ready pod', `${service(443)}\n${webhook('Mutating', 'pods')}`],
])('finds a dead webhook: %s', async (why, lines) => {
  await lab.type(`${lines}\n${web}`);
  const reason = await damage(
    'webhook-down',
    'The webhook gate.example.com cannot be called, so the API server refuses the requests that it checks.',
    ['refused'],
  );
  expect(adviceOf(reason)).toContain(why);
  await lab.type(commandsOf(reason).join('\n'));
  await expectRepaired(webIsReady);
});

it('is quiet about a webhook that may fail, a removed worker and a deleted role of the user', async () => {
  await lab.type(
    `${webhook('Validating', 'pods', 'failurePolicy: Ignore,')}\nkubectl delete node node-2\nkubectl create clusterrolebinding system:x --clusterrole=gone --user=x\n${web}`,
  );
  await expectRepaired(webIsReady);
});

it('finds a dead APIService', async () => {
  await lab.type(
    apply(`apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.example.com}
spec: {group: example.com, version: v1, groupPriorityMinimum: 9, versionPriority: 9, service: {name: api, namespace: default}}`),
  );
  await lab.type('kubectl create namespace old\nkubectl delete namespace old --wait=false');
  const reason = await damage('api-service-down', 'The server of the API example.com/v1 does not answer.', []);
  await lab.type(commandsOf(reason).join('\n'));
  await expectRepaired('kubectl api-resources\nkubectl create namespace old');
});

it.each([
  ['clusterroles --all', ['no-controller']],
  ['clusterrolebindings --all', ['no-controller']],
  ['clusterrolebinding system:kube-scheduler', ['scheduler-down']],
  ['clusterrole system:controller:replicaset-controller', ['no-controller']],
  ['clusterrolebinding system:controller:cronjob-controller', []],
])('a restart undoes: kubectl delete %s', async (what, effects) => {
  await lab.type(`kubectl delete ${what} --wait=false\n${web}`);
  const reason = await damage(
    'roles-deleted',
    'Default RBAC objects were deleted, so components or users have lost their permissions.',
    effects,
  );
  expect(adviceOf(reason)).toContain('Restart Cluster');
  expect((await lab.why('kube-public', { isOtherCluster: true })).map(tell)).toEqual([]);
  lab = await lab.restart();
  await expectRepaired(webIsReady);
});

it.each(['cluster', 'kubelet'])('deleted nodes return after a restart of the %s', async (what) => {
  await lab.type(`kubectl delete nodes --all\n${web}\nsleep 60s`);
  const reason = await damage('nodes-deleted', 'All nodes were deleted, so no pod can run.', ['pending']);
  if (what === 'cluster') lab = await lab.restart();
  else await lab.type(commandsOf(reason).join('\n'));
  await expectRepaired(webIsReady);
});

const setCorefile = (text: unknown): string =>
  `kubectl patch configmap coredns -n kube-system -p '${JSON.stringify({ data: { Corefile: text } })}'`;
const client = `kubectl run client --image=busybox -- sh -c 'nc -z kube-dns.kube-system 53 && sleep 999'`;
const clientIsReady = 'kubectl wait --for=condition=Ready pod/client';

it.each([
  ['a mistyped domain', defaultCorefile.replace('kubernetes cluster.local', '%'), 'kubernetes clutser.local'],
  ['no plugin kubernetes', '.:53 {\nhealth\nready\n%\n}', 'errors'],
  ['hosts without fallthrough', defaultCorefile.replace('ready', 'ready\nhosts {\n%\n}'), '192.0.2.1 a.example'],
])('finds a Corefile with %s', async (_, template, wrong) => {
  await lab.type(`${setCorefile(template.replace('%', wrong))}\n${client}`);
  const { more } = await damage('corefile-no-services', 'With this Corefile, CoreDNS resolves no name of a Service.', [
    'crash',
  ]);
  expect(
    (await lab.look((view) => causesOnPathsOf(({ name }) => name === 'client', view))).map(({ id }) => id),
  ).toContain('corefile-no-services');
  await lab.type(setCorefile(template.replace('%', String(more?.values?.[0]))));
  await expectRepaired(clientIsReady);
});

it('finds a Corefile that CoreDNS refuses', async () => {
  await lab.type(setCorefile(defaultCorefile.replace('forward', 'froward')));
  const { fixes } = await damage('corefile-invalid', 'CoreDNS refuses its Corefile, and keeps its old settings.', []);
  await lab.type(`${setCorefile(fixes.find((fix) => fix.kind === 'change')?.changes[0]?.value)}\n${client}`);
  await expectRepaired(clientIsReady);
});

it.each([
  ['button', 'delete storageclass standard'],
  ['command', 'delete storageclass standard'],
  ['command', 'annotate storageclass standard storageclass.kubernetes.io/is-default-class-'],
])('the %s brings a default class back after: kubectl %s', async (how, line) => {
  await lab.type(`kubectl ${line}`);
  expect(isProblem(await lab.reason('no-default-class'))).toBe(false);
  await lab.type(
    apply(`apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}`),
  );
  const reason = await damage(
    'no-default-class',
    'The cluster has no default StorageClass, so no volume is provisioned for a claim that names no class.',
    ['claim-no-volume'],
  );
  const manifest = reason.fixes.find((fix) => fix.kind === 'create')?.manifest;
  await lab.type(how === 'button' ? apply(JSON.stringify(manifest)) : commandsOf(reason).join('\n'));
  if (how === 'command' && adviceOf(reason).includes('restart')) lab = await lab.restart();
  await expectRepaired(clientIsReady);
});
