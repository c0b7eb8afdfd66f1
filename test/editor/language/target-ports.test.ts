import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { applyEdits, createLanguageWorkspace, type Problem } from '../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';

const schema = loadApiSchema();
const container = (port: number | string, more = 'image: nginx'): string =>
  `{name: a, ports: [{containerPort: ${port}}], ${more}}`;
const pod = (containers = container(80), more = ''): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: web, labels: {app: web}}\nspec:\n  containers: [${containers}]\n  ${more}\n---\n`;
const service = (ports = '{port: 80, targetPort: 8080}', more = ''): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  selector: {app: web}\n  ports:\n    - ${ports}\n  ${more}\n`;

function problemsOf(text: string, others: Record<string, string> = {}): readonly Problem[] {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setNeighbours(new Map(Object.entries(others)));
  workspace.setText('k8s/a.yaml', text);
  return workspace.problems('k8s/a.yaml');
}

describe('a target port that the pods do not declare', () => {
  it.each([
    ['{port: 80, targetPort: 8080}', '{port: 80, targetPort: 80}'],
    ['port: 8080', 'port: 8080\n      targetPort: 80'],
    ['{port: 8080}', '{targetPort: 80, port: 8080}'],
  ])('gets a warning with a fix, under a code that lessons can hide: %s', (ports, fixed) => {
    const text = pod() + service(ports);
    expect(
      problemsOf(text).map(({ range, severity, code, message, fix }) => [
        `${severity} ${code} <${text.slice(range.start, range.end)}> ${message}`,
        applyEdits(text, fix?.edits ?? []),
      ]),
    ).toEqual([
      [
        'warning not-there <8080> Requests go to port 8080, but the pods of this Service declare only 80. This is allowed, and works only if the program listens on 8080. If it does, declare that as a containerPort.',
        pod() + service(fixed),
      ],
    ]);
  });

  it('is compared with the pods of its file, or else of its folder', () => {
    expect(problemsOf(service(), { 'k8s/b.yaml': pod() })).toHaveLength(1);
    expect(problemsOf(pod() + service(), { 'k8s/b.yaml': pod(container(8080)) })).toHaveLength(1);
    expect(problemsOf(service(), { 'other/b.yaml': pod() })).toEqual([]);
  });

  it('may come from a kustomize patch', () => {
    const overlay = {
      'dev/kustomization.yaml': 'resources: [../k8s/a.yaml]\npatches: [{path: b.yaml}]',
      'dev/b.yaml': pod(container(8080)),
    };
    expect(problemsOf(pod() + service(), overlay)).toEqual([]);
  });

  it.each([
    ['the declared port is taken', pod() + service('{name: a, port: 80}\n    - {name: b, port: 443}')],
    ['the image listens elsewhere', pod(container(81)) + service()],
    ['the protocol differs', pod() + service('{port: 53, protocol: UDP}')],
  ])('has no fix if %s', (_, text) => expect(problemsOf(text).map(({ fix }) => fix)).toEqual([undefined]));

  it.each([
    ['a container declares nothing', pod(`${container(80)}, {name: b, image: app}`) + service()],
    ['the image listens there', pod(container(8080)) + service('port: 80')],
    ['a probe uses it', pod(container(80, 'image: app, readinessProbe: {tcpSocket: {port: 8080}}')) + service()],
    ['a port is a placeholder', pod(container('$PORT')) + service()],
    ['the Service is only for DNS', pod() + service('port: 1234', 'clusterIP: None')],
    ['a merge has the right one', pod() + service('{port: 8080, <<: {targetPort: 80}}')],
    [
      'a sidecar declares it',
      pod(undefined, 'initContainers: [{name: b, image: b, restartPolicy: Always, ports: [{containerPort: 8080}]}]') +
        service(),
    ],
  ])('gets no warning if %s', (_, text) => expect(problemsOf(text)).toEqual([]));
});
