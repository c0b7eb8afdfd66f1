import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClusterHost } from '../../src/lab/cluster/index.ts';
import { startLabInProcess } from '../support/in-process-lab.ts';
import { runHere } from '../support/run-here.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const large = '9007199254740993';
const refusal = `Drydock would round the number ${large}, because`;
const thing = (id: string) =>
  `{"apiVersion":"a.example/v1","kind":"Thing","metadata":{"name":"a"},"spec":{"id":${id}}}`;
const thingYaml = (id: string) => `apiVersion: a.example/v1\nkind: Thing\nmetadata: {name: a}\nspec: {id: ${id}}\n`;
const files = {
  'crd.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.a.example}
spec:
  group: a.example
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                id: {type: integer, maximum: 9223372036854775807, x-kubernetes-validations: [{rule: self % 100 == 0}]}
`,
  'round.yaml': thingYaml('1234567890123456800'),
  'large.json': thing(large),
  'overlay/large.yaml': thingYaml(large),
  'overlay/kustomization.yaml': 'resources: [large.yaml]\nnamePrefix: x-\n',
  'compose.yaml': `name: a\nservices: {a: {image: nginx, environment: {ID: ${large}}}}\nx-id: ${large}\n`,
  'values.yaml': `id: ${large}\n`,
  'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
  'chart/templates/a.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: a}
data: {id: {{ .Values.id | quote }}, json: {{ (fromJson (.Values.json | default "{}")).id | quote }}}
`,
  'plain/Chart.yaml': 'apiVersion: v2\nname: plain\nversion: 1.0.0\n',
  'plain/templates/a.yaml': thingYaml(large),
};

describe('a whole number above 2^53', { timeout: 60_000 }, () => {
  const cwd = temporaryFolder('numbers-');
  const env = { HOME: cwd, DRYDOCK_LAB: cwd, DRYDOCK_KUBECONFIG: path.join(cwd, 'kubeconfig') };
  const run = (line: string) => runHere(line.split(' '), { cwd, env, startMs: 0 });
  const printed = (text: string, exitCode = 0) => ({ exitCode, output: expect.stringContaining(text) });
  let lab: ClusterHost;

  beforeAll(async () => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      writeFileSync(path.join(cwd, name), text);
    }
    lab = await startLabInProcess(cwd);
    writeFileSync(env.DRYDOCK_KUBECONFIG, lab.kubeconfig);
    expect(await run('kubectl apply -f crd.yaml')).toEqual(printed('created'));
    expect(await run('kubectl wait --for=condition=Established -f crd.yaml')).toEqual(printed('met'));
    expect(await run('kubectl apply -f round.yaml')).toEqual(printed('created'));
  }, 60_000);
  afterAll(() => lab.stop());

  it.each([
    'kubectl apply -f overlay/large.yaml',
    'kubectl apply --server-side -f large.json',
    'kubectl apply -k overlay',
    'kubectl create --raw /apis/a.example/v1/namespaces/default/things -f large.json',
    `kubectl patch thing a --type=merge -p {"spec":{"id":${large}}}`,
    `kubectl patch thing a --type=json -p [{"op":"replace","path":"/spec/id","value":${large}}]`,
    `kubectl patch --local -f round.yaml -o yaml --type=merge -p {"spec":{"id":${large}}}`,
    `kubectl run a --image=nginx --dry-run=client --overrides={"spec":{"activeDeadlineSeconds":${large}}}`,
    `kubectl delete thing a --grace-period=${large}`,
    `kubectl create pdb a --selector=a=b --min-available=${large} --dry-run=client`,
    `kubectl run a --image=nginx --port=${large} --dry-run=client`,
    'helm template chart -f values.yaml',
    `helm template chart --set-json id=${large}`,
    `helm template chart --set-json {"id":${large}}`,
    `helm template chart --set-literal json={"id":${large}}`,
    'helm install plain plain',
  ])('is refused with the cause: %s', async (line) => {
    expect(await run(line)).toEqual(printed(refusal, 1));
  });

  it.each([
    ['kubectl kustomize overlay', `id: ${large}`],
    ['docker compose config', `ID: "${large}"`],
    ['docker compose config --format json', `"x-id": ${large}`],
    ['helm template plain', `id: ${large}`],
    ['kubectl get thing a -o yaml', 'id: 1234567890123456800'],
    ['kubectl get thing a -o jsonpath={.spec.id}', '1234567890123456800'],
    ['kubectl get thing a -o go-template={{.spec.id}}', '1234567890123456800'],
    ['kubectl describe thing a', '1234567890123456800'],
  ])('keeps its digits: %s', async (line, text) => {
    expect(await run(line)).toEqual(printed(text));
  });

  it('keeps its digits in a stored release', async () => {
    expect(await run(`helm install shop chart --set id=${large}`)).toEqual(printed('deployed'));
    expect(await run('helm upgrade shop chart --reuse-values')).toEqual(printed('deployed'));
    expect(await run('helm get values shop')).toEqual(printed(`id: ${large}`));
    expect(await run('helm get values shop --all -o json')).toEqual(printed(`"id":${large}`));
    expect(await run('helm status shop -o json')).toEqual(printed(`"id":${large}`));
    expect(await run('kubectl get configmap a -o jsonpath={.data.id}')).toEqual(printed(large));
  });
});
