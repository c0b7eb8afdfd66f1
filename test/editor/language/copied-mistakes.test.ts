import { describe, expect, it } from 'vitest';
import { catalogWithAddOns } from '../../../src/add-ons/index.ts';
import { createRegistry } from '../../../src/images/image-registry.ts';
import { usualImages } from '../../../src/editor/language/checks/doubtful-values.ts';
import { applyEdits } from '../../../src/editor/language/index.ts';
import { inEditor } from './editor.ts';

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: web
    image: nginx:1.27
    ports:
    - containerPort: 80
    - containerPort: 81
    resources:
      limits:
        memory: 512Mi
`;

/** Expects one problem, whose fix gives the good text. */
function check(good: string, text: string, said: string): void {
  expect(inEditor(text).said()).toEqual([said]);
  expect(applyEdits(text, inEditor(text).problems()[0]?.fix?.edits ?? [])).toBe(good);
}

describe('one problem, and a fix that undoes the slip:', () => {
  const dash = 'An item of a list starts with a dash: "- ". [Add a dash]';
  it.each([
    [
      'apiVersion',
      'apiversion',
      'error <apiversion> A manifest has no field "apiversion". Did you mean "apiVersion"? [Change to apiVersion]',
    ],
    ['kind', 'Kind', 'error <Kind> A manifest has no field "Kind". Did you mean "kind"? [Change to kind]'],
    ['kind: ', 'kind:', 'error <kind:Pod> A space is missing after the ":". [Add a space]'],
    ['apiVersion: v1\n', '', 'error <kind> apiVersion is missing [Add apiVersion: v1]'],
    ['kind: Pod\n', '', 'error <apiVersion> kind is missing [Add kind: Pod]'],
    [
      'api',
      '```yaml\napi',
      'error <```yaml> This line was copied with the manifest, but is not part of it. [Remove the line "```yaml"]',
    ],
    [
      'api',
      ' api',
      'error <apiVersion: v1> The first line and the lines below it must start in the same column. [Fix the indentation]',
    ],
    ['- name', '  name', `error <name> containers must be a list of Container, not a map\n${dash}`],
    ['- name', 'name', `error <name: web> ${dash}`],
    ['- containerPort: 81', '  containerPort: 81', `error <containerPort: 81> ${dash}`],
    ['metadata:\n', '', 'error <name: web> The line "metadata:" is missing above this line. [Add metadata:]'],
    ['spec:\n', '', 'error <containers> The line "spec:" is missing above this line. [Add spec:]'],
    [
      '512Mi',
      '512m',
      'warning <512m> 512m is 0.512 bytes, because "m" means a thousandth. Did you mean "512Mi"? [Change to 512Mi]',
    ],
    [
      'nginx',
      'ngnix',
      'warning <ngnix:1.27> The image "ngnix:1.27" looks mistyped. Did you mean "nginx:1.27"? [Change to nginx:1.27]',
    ],
  ])('%j written as %j', (right, wrong, said) => check(pod, pod.replace(right, wrong), said));

  it('a forgotten ---', () => {
    const service =
      '# its door\napiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  ports:\n  - port: 80\n';
    check(
      `${pod}---\n${service}`,
      pod + service,
      'error <apiVersion: v1> Another object starts here. A line with "---" must come before it. [Add the line "---"]',
    );
  });

  it('serviceName and servicePort in an Ingress of v1', () => {
    const start = 'apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: a\nspec:\n  defaultBackend:\n';
    check(
      `${start}    service:\n      name: web\n      port:\n        number: 80\n`,
      `${start}    serviceName: web\n    servicePort: 80\n`,
      'error <serviceName> This is the old form of a backend. Now it is service.name and service.port. [Change to service.name, service.port]',
    );
  });
});

describe('"Fix all"', () => {
  it('leaves the choice between two values to the user', () => {
    const text = pod.replace('    ports:', '    image: httpd\n    ports:');
    expect(inEditor(text).said()).toEqual(['error <image> image appears twice [Remove the second image]']);
    expect(inEditor(text).fixAll()).toBe(text);
  });
  it.each(['cat /etc/hosts', 'echo one two three', '> /tmp/log', '42'])(
    'keeps %j, a line of a script that has lost its indentation',
    (line) => {
      const text = `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  run.sh: |\n    date\n${line}\n`;
      expect(
        inEditor(text)
          .problems()
          .map(({ severity }) => severity),
      ).toEqual(['error']);
      expect(inEditor(text).fixAll()).toBe(text);
    },
  );
  it('makes no string of a whole object', () => {
    const text = '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}} x';
    expect(inEditor(text).fixAll()).toBe(text);
  });
  it('keeps the tabs of a Makefile', () => {
    const good = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  Makefile: |\n    all:\n    \techo\n';
    expect(inEditor(good.replace('  name', '\tname')).fixAll()).toBe(good);
  });
});

describe('an image', () => {
  it.each(['mysql', 'mongo', 'postgrest', 'postgis/postgis', 'httpbin', 'nginx2', 'me/ngnix', 'bitnami/redis'])(
    'such as %s is no typo, even if the lab lacks it',
    (image) => expect(inEditor(pod.replace('nginx', image)).said()).toEqual([]),
  );
  it('that the editor suggests is in the lab', () => {
    const registry = createRegistry(catalogWithAddOns);
    for (const image of usualImages) expect(() => registry.resolve(image), image).not.toThrow();
  });
});
