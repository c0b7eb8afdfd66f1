import * as fc from 'fast-check';

/* Versions of one manifest, as a learner edits it. Some are invalid, alone or after the one before. */

const oneOf = fc.constantFrom;
/** Each of the fields may be absent. */
const some = (fields: Record<string, fc.Arbitrary<unknown>>, requiredKeys: string[] = []) =>
  fc.record(fields, { requiredKeys, noNullPrototype: true });
const listBy = (key: string, item: fc.Arbitrary<any>) =>
  fc.uniqueArray(item, { selector: (value) => value[key], minLength: 1, maxLength: 2 });
const strings = some({ a: oneOf('1', '2'), b: oneOf('3', '한글') });
const metadata = some({ labels: strings, annotations: strings });

const variable = fc
  .tuple(
    oneOf('A', 'B', 'C'),
    oneOf<object>(
      { value: 'x' },
      { valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { valueFrom: { secretKeyRef: { name: 's', key: 'k', optional: true } } },
      { valueFrom: { secretKeyRef: { name: 's', key: 'k' } } },
    ),
  )
  .map(([name, source]) => ({ name, ...source }));

const container = some(
  {
    name: oneOf('web', 'first', 'side'),
    image: oneOf('nginx:1.27', 'httpd:2.4'),
    command: oneOf(['nope'], ['sleep', '9']),
    env: listBy('name', variable),
    ports: listBy('containerPort', some({ containerPort: oneOf(80, 81), protocol: oneOf('UDP') }, ['containerPort'])),
    readinessProbe: oneOf<object>({ httpGet: { port: 80 } }, { tcpSocket: { port: 80 }, periodSeconds: 3 }),
    resources: oneOf<object>({}, { limits: { cpu: 0.5 } }, { requests: { memory: '8Mi' } }),
  },
  ['name', 'image'],
);

const deploymentSpec = some(
  {
    paused: oneOf(true), // so that no controller changes it
    selector: oneOf({ matchLabels: { app: 'web' } }),
    replicas: oneOf(0, 1, 2),
    strategy: oneOf<object>({}, { type: 'Recreate' }, { rollingUpdate: { maxSurge: 2 } }),
    template: fc.record({
      metadata: oneOf({ labels: { app: 'web' } }, { labels: { app: 'web', tier: 'x' }, creationTimestamp: null }),
      spec: some(
        {
          containers: listBy('name', container),
          nodeSelector: strings.filter(({ b }) => b !== '한글'),
          volumes: oneOf<object>([{ name: 'v', emptyDir: {} }], [{ name: 'v', configMap: { name: 'c' } }]),
          tolerations: oneOf<object>([{ operator: 'Exists' }], [{ key: 'a' }, { key: 'b' }]),
        },
        ['containers'],
      ),
    }),
  },
  ['paused', 'selector', 'template'],
);

const serviceSpec = some(
  {
    type: oneOf('ClusterIP', 'NodePort'),
    selector: some({ app: oneOf('web', 'db'), tier: oneOf('x') }),
    ports: oneOf<object>(
      [{ port: 80 }],
      [{ port: 8080, targetPort: 'http' }],
      [
        { name: 'a', port: 80, targetPort: 81 },
        { name: 'b', port: 443 },
      ],
    ),
  },
  ['ports'],
);

const hatSpec = some({ size: oneOf(1, 2), colors: oneOf(['red'], ['red', 'blue']), band: strings });

const kinds = [
  ['apps/v1', 'Deployment', 5, { spec: deploymentSpec }],
  ['v1', 'Service', 2, { spec: serviceSpec }],
  ['v1', 'ConfigMap', 1, { data: strings }],
  ['v1', 'Secret', 1, { stringData: strings }],
  ['shop.example.com/v1', 'Hat', 1, { spec: hatSpec }],
  ['scheduling.k8s.io/v1', 'PriorityClass', 1, { value: oneOf(1, 1, 2) }],
] as const;

/** Two to five versions of a manifest without a name, each with one of the ways to apply it. */
export const editsBy = (ways: readonly string[]): fc.Arbitrary<{ by: string; manifest: any }[]> =>
  fc.oneof(
    ...kinds.map(([apiVersion, kind, weight, fields]) => {
      const mostlyValid = metadata.filter(({ labels }: any) => labels?.b !== '한글' || labels.a === undefined);
      const manifest = fc.record<object>({
        apiVersion: oneOf(apiVersion),
        kind: oneOf(kind),
        metadata: mostlyValid,
        ...fields,
      });
      return {
        weight,
        arbitrary: fc.array(fc.record({ by: oneOf(...ways), manifest }), { minLength: 2, maxLength: 5 }),
      };
    }),
  );

export const hatDefinition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'hats.shop.example.com' },
  spec: {
    group: 'shop.example.com',
    scope: 'Namespaced',
    names: { kind: 'Hat', plural: 'hats' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};
