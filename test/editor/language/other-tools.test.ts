import { describe, expect, it } from 'vitest';
import { inEditor } from './editor.ts';

describe('the file of another tool has no problems and no manifests:', () => {
  it.each([
    ['skaffold', 'apiVersion: skaffold/v4beta6\nkind: Config\nbuild: {}\n'],
    ['kind', 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n- role: worker\n'],
    ['kustomize', 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [a.yaml]\n'],
    ['kustomize without a version', 'kind: Kustomization\nmetadata: {name: a}\n'],
    ['kubeconfig', 'apiVersion: v1\nkind: Config\nclusters: []\n'],
    [
      'kubeadm',
      'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n',
    ],
    ['Helm', 'apiVersion: v2\nname: web\nversion: 0.1.0\n'],
    ['Grafana', 'apiVersion: 1\ndatasources:\n- name: a\n  kind: b\n'],
    ['Drone', 'kind: pipeline\nname: default\n'],
    ['Spring', 'spring:\n  application:\n    name: “shop”\n---\nserver:\n  port: 80\n'],
    ['a broken workflow', 'on: [push\njobs:\n  a:\n    run: |\n      apiVersion: v1\n      kind: Pod\n'],
  ])('%s', (_, text) => {
    expect(inEditor(text).said()).toEqual([]);
    expect(inEditor(text).bodies()).toEqual([]);
  });
});

describe('a placeholder of envsubst', () => {
  const text = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: \${APP}-web
spec:
  replicas: \${N}
  selector: {matchLabels: {app: $APP}}
  template:
    metadata: {labels: {app: $APP}}
    spec:
      containers:
      - name: web
        image: nginx:\${TAG}
`;
  it('is no problem', () => {
    expect(inEditor(text).said()).toEqual([]);
    expect(inEditor(text.replace('${N}', '2')).said()).toEqual([]);
  });
  it('is not sent to the API server', () => expect(inEditor(text).workspace.toDryRun('a.yaml')).toEqual([]));
});

describe('whole manifests are offered', () => {
  const hasSnippets = (file: string, text: string): boolean =>
    inEditor(text, file)
      .workspace.complete(file, text.length)
      .some(({ kind }) => kind === 'snippet');

  it('in a new file', () => expect(hasSnippets('file:///shop/web.yaml', '')).toBe(true));
  it.each([
    'application.yml',
    'application-dev.yaml',
    'docker-compose.yml',
    'compose.yaml',
    '.github/workflows/ci.yml',
  ])('but not in %s', (name) => expect(hasSnippets(`file:///shop/${name}`, '')).toBe(false));
  it('but not after a document of another tool', () =>
    expect(hasSnippets('file:///shop/a.yaml', 'server:\n  port: 80\n---\n')).toBe(false));
});
