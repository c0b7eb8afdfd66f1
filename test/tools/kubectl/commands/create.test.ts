import { describe, expect, it } from 'vitest';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine, type FakeMachineOptions } from '../fake-machine.ts';

async function kubectl(args: readonly string[], options: FakeMachineOptions = {}) {
  const machine = createFakeMachine(options);
  const exitCode = await runKubectl(machine, args);
  const requests = machine.requests.map(({ method, path, body }) => ({ line: `${method} ${path}`, body }));
  return { exitCode, ...machine.printed, requests };
}

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  strategy: {}
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - image: nginx:1.25
        name: nginx
        ports:
        - containerPort: 80
        resources: {}
status: {}
`;

describe('kubectl create', () => {
  it('shows what it would create without asking a server', async () => {
    const line = 'create deployment web --image=nginx:1.25 --replicas=3 --port=80 --dry-run=client -o yaml';
    expect(await kubectl(line.split(' '))).toEqual({ exitCode: 0, output: deployment, errors: '', requests: [] });
  });

  it('creates each object of a file in one request, where the kind is well known', async () => {
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'default' } };
    const path = '/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create&fieldValidation=Strict';
    const files = { 'a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n' };
    expect(await kubectl(['create', '-f', 'a.yaml'], { files, answers: { [`POST ${path}`]: object } })).toEqual({
      exitCode: 0,
      output: 'configmap/a created\n',
      errors: '',
      requests: [{ line: `POST ${path}`, body: JSON.stringify(object) }],
    });
  });

  it('keeps the user of a role binding apart from the user of the kubeconfig', async () => {
    const line = 'create rolebinding views --clusterrole=view --user=ann --dry-run=client';
    const output = 'rolebinding.rbac.authorization.k8s.io/views created (dry run)\n';
    expect(await kubectl(line.split(' '))).toEqual({ exitCode: 0, output, errors: '', requests: [] });
  });

  it('creates what the editor makes of a file', async () => {
    const path = '/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create&fieldValidation=Strict';
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'b', namespace: 'default' } };
    const plain = createFakeMachine({
      files: { 'a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n' },
      answers: { [`POST ${path}`]: object },
      environment: { KUBE_EDITOR: 'ed' },
    });
    const run: typeof plain.run = async ({ args }) => {
      const file = args.at(-1) as string;
      plain.written.set(file, (plain.written.get(file) as string).replace('name: a', 'name: b'));
      return { exitCode: 0, output: '', errors: '' };
    };
    expect(await runKubectl({ ...plain, run }, ['create', '-f', 'a.yaml', '--edit'])).toBe(0);
    expect(plain.printed).toEqual({ output: 'configmap/b created\n', errors: '' });
    expect(plain.requests.map(({ body }) => JSON.parse(body as string) as unknown)).toEqual([object]);
  });
});
