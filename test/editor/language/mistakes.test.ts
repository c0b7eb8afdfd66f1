// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { applyEdits } from '../../../src/editor/language/index.ts';
import { mend, open } from './check.ts';

const schema = loadApiSchema();

/** Expects one problem, on a line, with a message; one click on its fix gives the expected text, which has no problem. */
function check(text: string, line: string, message: string, mended: string): void {
  const found = open(text, schema).workspace.problems('a.yaml');
  expect(found.map((problem) => problem.message)).toEqual([message]);
  const [problem] = found;
  if (problem?.fix === undefined) throw new Error('there is no fix');
  expect(text.slice(text.lastIndexOf('\n', problem.range.start - 1) + 1).split('\n')[0]).toBe(line);
  const after = applyEdits(text, problem.fix.edits);
  expect(after).toBe(mended);
  expect(open(after, schema).workspace.problems('a.yaml')).toEqual([]);
}

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
    - name: web
      image: nginx
      ports:
        - containerPort: 80
          name: http
`;
const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx
`;

/** Checks a text in which one place of a good manifest was changed. The fix must bring the good manifest back. */
function checkChange(good: string, from: string, to: string, line: string, message: string): void {
  expect(good).toContain(from);
  check(good.replace(from, to), line, message, good);
}

describe('syntax', () => {
  it('tabs instead of spaces', () =>
    checkChange(
      pod,
      '  name: web\n',
      '\tname: web\n',
      '\tname: web',
      'YAML does not allow tabs at the start of a line. Use spaces.',
    ));
  it('a line that is indented too far', () =>
    checkChange(
      deployment,
      '  selector:\n',
      '   selector:\n',
      '   selector:',
      'The indentation of this line does not match the lines above it.',
    ));
  it('a line that is not indented enough', () =>
    checkChange(
      deployment,
      '  replicas: 3\n',
      ' replicas: 3\n',
      ' replicas: 3',
      'The indentation of this line does not match the lines above it.',
    ));
  it('a line between two levels', () =>
    checkChange(
      pod,
      '      image: nginx',
      '     image: nginx',
      '     image: nginx',
      'The indentation of this line does not match the lines above it.',
    ));
  it('an image beside its container', () =>
    checkChange(
      deployment,
      '          image: nginx',
      '      image: nginx',
      '      image: nginx',
      'image has too few spaces before it: 4 are missing',
    ));
  it('a missing space after a colon', () =>
    checkChange(pod, 'image: nginx', 'image:nginx', '      image:nginx', 'A space is missing after the ":".'));
  it('a missing colon', () =>
    checkChange(pod, 'metadata:', 'metadata', 'metadata', 'A ":" is missing after the name of the field.'));
  it('a quote that is never closed', () =>
    check(
      pod.replace('image: nginx', 'image: "nginx'),
      '      image: "nginx',
      'The closing quote is missing.',
      pod.replace('image: nginx', 'image: "nginx"'),
    ));
  it('characters that mean something in YAML', () =>
    check(
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  user: @admin\n',
      '  user: @admin',
      'This text has characters that mean something else in YAML. Put it in quotes.',
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  user: "@admin"\n',
    ));
  it('a star, which means something else in YAML', () => {
    const ingress = (host: string) =>
      `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: a\nspec:\n  defaultBackend:\n    resource: { kind: Bucket, name: a }\n  rules:\n    - host: ${host}\n`;
    check(
      ingress('*.example.com'),
      '    - host: *.example.com',
      'This text has characters that mean something else in YAML. Put it in quotes.',
      ingress('"*.example.com"'),
    );
  });
  it('a key that is there twice', () =>
    checkChange(
      deployment,
      '  replicas: 3\n',
      '  replicas: 3\n  replicas: 4\n',
      '  replicas: 4',
      'replicas appears twice',
    ));
  it('a map that is there twice becomes one', () =>
    check(
      deployment.replace('  name: web\n', '  name: web\n  labels:\n    app: web\n  labels:\n    tier: front\n'),
      '  labels:',
      'labels appears twice',
      deployment.replace('  name: web\n', '  name: web\n  labels:\n    app: web\n    tier: front\n'),
    ));
});

it('aliases that multiply without end stop nothing', () => {
  const lines = Array.from(
    { length: 30 },
    (_, at) => `  a${at}: &a${at} [${at === 0 ? 'x' : `*a${at - 1}, *a${at - 1}`}]`,
  );
  const text = `apiVersion: example.com/v1\nkind: Bomb\nmetadata:\n  name: a\nspec:\n${lines.join('\n')}\n`;
  const { workspace } = open(text, schema);
  expect(workspace.problems('a.yaml').map(({ code }) => code)).toEqual(['yaml-syntax']);
  expect(workspace.manifests(text).map(({ problem }) => problem)).toEqual([
    'YAML cannot read this document.\ndocument contains excessive aliasing',
  ]);
  const schemas = Array.from(
    { length: 30 },
    (_, at) => `a${at}: &a${at} {allOf: [${at === 0 ? '' : `*a${at - 1}, *a${at - 1}`}]}`,
  );
  const definition = `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a}\n${schemas.join('\n')}\nspec: {group: a.b, scope: Cluster, names: {kind: A, plural: as}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: *a29}}]}\n`;
  expect(open(definition, schema).workspace.problems('a.yaml').length).toBeGreaterThan(0);
});

describe('fields', () => {
  it('a misspelt field', () =>
    checkChange(
      deployment,
      'replicas: 3',
      'replica: 3',
      '  replica: 3',
      'DeploymentSpec has no field "replica". Did you mean "replicas"?',
    ));
  it('a misspelt field that the object must have', () => {
    const wrong = (line: string, type: string, word: string, meant: string) =>
      [line, `${type} has no field "${word}". Did you mean "${meant}"?`] as const;
    checkChange(
      pod,
      'containerPort',
      'containerport',
      ...wrong('        - containerport: 80', 'ContainerPort', 'containerport', 'containerPort'),
    );
    checkChange(deployment, 'selector:', 'selectr:', ...wrong('  selectr:', 'DeploymentSpec', 'selectr', 'selector'));
    checkChange(pod, 'name: web', 'nmae: web', ...wrong('  nmae: web', 'ObjectMeta', 'nmae', 'name'));
    checkChange(pod, 'metadata:', 'metdata:', ...wrong('metdata:', 'Pod', 'metdata', 'metadata'));
  });
  it('a number where text must be', () =>
    check(
      pod.replace('      ports:', '      env:\n        - name: PORT\n          value: 8080\n      ports:'),
      '          value: 8080',
      'value must be a string, not the number 8080',
      pod.replace('      ports:', '      env:\n        - name: PORT\n          value: "8080"\n      ports:'),
    ));
  it('text where a number must be', () =>
    checkChange(
      deployment,
      'replicas: 3',
      'replicas: "3"',
      '  replicas: "3"',
      'replicas must be a whole number, not the string "3"',
    ));
  it('a value that is not allowed', () =>
    check(
      pod.replace('spec:\n', 'spec:\n  restartPolicy: never\n'),
      '  restartPolicy: never',
      'restartPolicy cannot be "never"; it is one of "Always", "Never", "OnFailure". Did you mean "Never"?',
      pod.replace('spec:\n', 'spec:\n  restartPolicy: Never\n'),
    ));
  it('a unit that Kubernetes does not know', () =>
    check(
      pod.replace('      ports:', '      resources: {limits: {memory: 64MB}}\n      ports:'),
      '      resources: {limits: {memory: 64MB}}',
      '"64MB" is not a quantity such as 100m, 0.5, 64Mi or 1Gi',
      pod.replace('      ports:', '      resources: {limits: {memory: 64M}}\n      ports:'),
    ));
  it('a missing name', () =>
    check(
      pod.replace('metadata:\n  name: web\n', 'metadata:\n'),
      'metadata:',
      'metadata.name is missing',
      pod.replace('metadata:\n  name: web\n', 'metadata:\n  name: pod\n'),
    ));
  it('metadata that is not there at all', () =>
    check(
      pod.replace('metadata:\n  name: web\n', ''),
      'kind: Pod',
      'metadata.name is missing',
      pod.replace('metadata:\n  name: web\n', 'metadata:\n  name: pod\n'),
    ));
  it('a container without a name', () =>
    check(
      pod.replace('- name: web\n      image', '- image'),
      '    - image: nginx',
      'Container.name is missing',
      pod.replace('- name: web\n', '- name: nginx\n'),
    ));
});

describe('the rules of Kubernetes', () => {
  it('a container without an image', () =>
    checkChange(
      pod,
      '      image: nginx\n',
      '',
      '    - name: web',
      'image is missing\nspec.containers[0].image: Required value',
    ));
  it('a selector that does not match the template', () =>
    checkChange(
      deployment,
      '        app: web\n    spec',
      '        app: wbe\n    spec',
      '      labels:',
      'The selector does not match the labels of the pod template, so these pods would never be found.\nspec.template.metadata.labels: Invalid value: {"app":"wbe"}: `selector` does not match template `labels`',
    ));
  it('a template without labels', () =>
    checkChange(
      deployment,
      '    metadata:\n      labels:\n        app: web\n',
      '',
      '  template:',
      'The selector does not match the labels of the pod template, so these pods would never be found.\nspec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`',
    ));
  it('a port name that is too long', () => {
    const called = (name: string) => pod.replace('name: http', `name: ${name}`);
    const checkName = (long: string, short: string) =>
      check(
        called(long),
        `          name: ${long}`,
        `The name of a port has at most 15 characters.\nspec.containers[0].ports[0].name: Invalid value: "${long}": must be no more than 15 characters`,
        called(short),
      );
    checkName('my-web-server-port', 'web');
    checkName('web-server-port-http', 'http');
    checkName('front-door-of-the-shop', 'front-door-of');
    checkName('averyveryverylongname', 'averyveryverylo');
  });
  it('a port name that is too long, also where a probe uses it', () => {
    const probe = '      readinessProbe: {httpGet: {path: /, port: my-web-server-port}}\n';
    const mended = mend(`${pod.replace('name: http', 'name: my-web-server-port')}${probe}`, schema);
    expect(mended).toContain('port: web}');
    expect(open(mended, schema).workspace.problems('a.yaml')).toEqual([]);
  });
  it('a port name that is too long beside a port that has the short name', () => {
    const text = pod.replace(
      'name: http',
      'name: web\n        - containerPort: 81\n          name: my-web-server-port',
    );
    expect(mend(text, schema)).toContain('name: my-web-server\n');
  });
  it('a name with capital letters and underscores', () =>
    check(
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: My_Settings\n',
      '  name: My_Settings',
      "name can only have letters from a to z, digits and \"-\", and starts and ends with a letter or a digit.\nmetadata.name: Invalid value: \"My_Settings\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')",
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: my-settings\n',
    ));
  it('a Job that would restart its containers for ever', () => {
    const job = (policy: string) =>
      `apiVersion: batch/v1\nkind: Job\nmetadata:\n  name: once\nspec:\n  template:\n    spec:\n${policy}      containers:\n        - name: main\n          image: busybox\n`;
    check(
      job(''),
      '    spec:',
      'restartPolicy is missing\nspec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
      job('      restartPolicy: Never\n'),
    );
  });
});

describe('old versions', () => {
  it('a Deployment of extensions/v1beta1 without a selector', () =>
    check(
      deployment
        .replace('apps/v1', 'extensions/v1beta1')
        .replace('  selector:\n    matchLabels:\n      app: web\n', ''),
      'apiVersion: extensions/v1beta1',
      'Kubernetes no longer has extensions/v1beta1. Deployment is now in apps/v1.',
      deployment
        .replace('  selector:\n    matchLabels:\n      app: web\n', '')
        .replace('  replicas', '  selector:\n    matchLabels:\n      app: web\n  replicas'),
    ));
  const ingress = (apiVersion: string, path: string) =>
    `apiVersion: ${apiVersion}\nkind: Ingress\nmetadata:\n  name: web\nspec:\n  rules:\n    - http:\n        paths:\n          - ${path}`;
  it('an Ingress of networking.k8s.io/v1beta1', () =>
    check(
      ingress(
        'networking.k8s.io/v1beta1',
        'path: /\n            backend:\n              serviceName: web\n              servicePort: 80\n',
      ),
      'apiVersion: networking.k8s.io/v1beta1',
      'Kubernetes no longer has networking.k8s.io/v1beta1. Ingress is now in networking.k8s.io/v1.',
      ingress(
        'networking.k8s.io/v1',
        'pathType: Prefix\n            path: /\n            backend:\n              service:\n                name: web\n                port:\n                  number: 80\n',
      ),
    ));
  it('an old Ingress without a path', () =>
    check(
      ingress('extensions/v1beta1', 'backend: {serviceName: web, servicePort: 80}\n'),
      'apiVersion: extensions/v1beta1',
      'Kubernetes no longer has extensions/v1beta1. Ingress is now in networking.k8s.io/v1.',
      ingress(
        'networking.k8s.io/v1',
        'pathType: Prefix\n            path: /\n            backend: {service: {name: web, port: {number: 80}}}\n',
      ),
    ));
  for (const [old, next, kind, spec] of [
    [
      'batch/v1beta1',
      'batch/v1',
      'CronJob',
      'schedule: "* * * * *"\n  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox}]}}}}',
    ],
    ['policy/v1beta1', 'policy/v1', 'PodDisruptionBudget', 'minAvailable: 1\n  selector: {matchLabels: {app: web}}'],
    [
      'autoscaling/v2beta2',
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      'maxReplicas: 3\n  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}',
    ],
  ] as const) {
    const text = (apiVersion: string) =>
      `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: web\nspec:\n  ${spec}\n`;
    it(`a ${kind} of ${old}`, () =>
      check(
        text(old),
        `apiVersion: ${old}`,
        `Kubernetes no longer has ${old}. ${kind} is now in ${next}.`,
        text(next),
      ));
  }
  it('the metrics of autoscaling/v2beta1', () => {
    const text = (version: string, target: string) =>
      `apiVersion: autoscaling/${version}\nkind: HorizontalPodAutoscaler\nmetadata:\n  name: web\nspec:\n  maxReplicas: 3\n  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}\n  metrics:\n    - type: Resource\n      resource:\n        name: cpu\n        ${target}\n`;
    check(
      text('v2beta1', 'targetAverageUtilization: 50'),
      'apiVersion: autoscaling/v2beta1',
      'Kubernetes no longer has autoscaling/v2beta1. HorizontalPodAutoscaler is now in autoscaling/v2.',
      text('v2', 'target: {type: Utilization, averageUtilization: 50}'),
    );
  });
});
