import { describe, expect, it } from 'vitest';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { applyEdits } from '../../../src/editor/language/index.ts';
import { open } from './check.ts';

const schema = loadApiSchema();

const app = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
        - name: nginx
          image: nginx
          ports:
            - name: http
              containerPort: 80
          env:
            - name: LEVEL
              value: "1"
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
`;

/** Ten mistakes that everybody makes: what stands in the good manifests, and what a beginner writes instead. */
const mistakes: readonly (readonly [mistake: string, right: string, wrong: string, mended?: string])[] = [
  ['a tab', '  replicas: 2', '\treplicas: 2'],
  ['a wrong indentation', '  selector:\n    matchLabels', '   selector:\n    matchLabels'],
  ['a wrong apiVersion', 'apiVersion: apps/v1', 'apiVersion: v1'],
  ['a selector that does not match', '        app: shop\n    spec', '        app: shpo\n    spec'],
  ['a number where a string must be', 'value: "1"', 'value: 1'],
  ['a port name that is too long', 'name: http', 'name: the-port-for-http', 'name: http'],
  ['a misspelt field', 'replicas: 2', 'replcias: 2'],
  ['a missing image', '          image: nginx\n', ''],
  ['a key that appears twice', '  replicas: 2\n', '  replicas: 2\n  replicas: 3\n'],
  ['a Service that selects nothing', '    app: shop\n  ports', '    app: shopp\n  ports'],
];

describe('before anything is applied, the editor finds on its line, and mends with one click,', () => {
  it('nothing, if all is well', () => expect(open(app, schema).workspace.problems('a.yaml')).toEqual([]));

  for (const [mistake, right, wrong, mended = right] of mistakes)
    it(mistake, () => {
      expect(app).toContain(right);
      const at = app.indexOf(right);
      const text = app.slice(0, at) + wrong + app.slice(at + right.length);
      const [problem, ...others] = open(text, schema).workspace.problems('a.yaml');
      expect(others).toEqual([]);
      const line = (offset: number) => text.slice(0, offset).split('\n').length;
      const start = problem?.range.start ?? -1;
      // the missing line belongs below the one that is marked, and the second key is on the second line
      expect(line(start)).toBeGreaterThanOrEqual(line(at) - 1);
      expect(line(start)).toBeLessThanOrEqual(line(at + wrong.trimEnd().length));
      expect(applyEdits(text, problem?.fix?.edits ?? [])).toBe(
        app.slice(0, at) + mended + app.slice(at + right.length),
      );
    });
});
