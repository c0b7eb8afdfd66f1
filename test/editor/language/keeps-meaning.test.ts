import { describe, expect, it } from 'vitest';
import { inEditor } from './editor.ts';

const object = (kind: string, rest: string) => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: web\n${rest}`;
const pod = (lines: string) => object('Pod', `spec:\n  containers:\n  - name: c\n    image: nginx\n    ${lines}\n`);
const containerAfterFixAll = (text: string) =>
  (inEditor(inEditor(text).fixAll()).bodies()[0] as any).spec.containers[0];

describe('Fix all keeps what a manifest means', () => {
  it.each([
    [
      'type',
      object('Service', 'spec:\n  type: ClusterIP\n  ports:\n  - port: 80\n  selector:\n    a: b\n  type: NodePort\n'),
    ],
    ['namespace', object('ConfigMap', '  namespace: dev\n  labels:\n    a: b\n  namespace: prod\n')],
  ])('makes no label of a second %s', (key, text) => {
    expect(inEditor(text).said()).toEqual([`error <${key}> ${key} appears twice [Remove the second ${key}]`]);
    expect(inEditor(text).fixAll()).toBe(text);
  });

  it('still moves a key into a map that has none', () => {
    const text = object('ConfigMap', '  labels:\n  name: shop\n');
    expect(inEditor(text).fixAll()).toBe(text.replace('  name: shop', '    name: shop'));
  });

  it.each(['', '    echo done\n'])("does not remove the end of a script's here-document before %j", (rest) => {
    const text = object('ConfigMap', `data:\n  run.sh: |\n    cat > /a <<'EOF'\n    hi\nEOF\n${rest}`);
    expect(inEditor(text).fixAll()).toContain('EOF\n');
    expect(inEditor(text).said()).toEqual([expect.stringMatching(/^error <EOF> .*\[Fix the indentation\]$/)]);
  });

  it('mends the quotes inside a command too', () => {
    expect(containerAfterFixAll(pod('command: [“sh”, “-c”, “echo “hi there” > /a”]')).command).toEqual([
      'sh',
      '-c',
      'echo "hi there" > /a',
    ]);
    expect(inEditor(pod('command: [sh, -c, "echo “hi”"]')).said()).toEqual([
      expect.stringMatching(/^warning <“>/),
      expect.stringMatching(/^warning <”>/),
    ]);
  });

  it.each(['\\d+', 'C:\\Users\\new'])('keeps the backslashes of %j, which are no escapes', (value) => {
    expect(containerAfterFixAll(pod(`env:\n    - name: A\n      value: “${value}”`)).env).toEqual([
      { name: 'A', value },
    ]);
  });

  it.each([
    ['two commands', pod('command:\n    - sleep\n    - "10"\n    command:\n    - sleep\n    - "20"')],
    ['a Korean name', object('ConfigMap', '').replace('web', '설정1')],
    [
      'another version in a label',
      object(
        'ReplicationController',
        'spec:\n  selector: {app: web-v1}\n  template:\n    metadata:\n      labels:\n        app: web-v2\n    spec: {containers: [{name: a, image: nginx}]}\n',
      ),
    ],
    [
      'an old backend without a port',
      object('Ingress', 'spec:\n  defaultBackend:\n    serviceName: web\n').replace('v1', 'networking.k8s.io/v1'),
    ],
  ])('leaves the choice to the learner for %s', (_, text) => {
    expect(inEditor(text).problems()[0]?.fix).toMatchObject({ isManual: true });
    expect(inEditor(text).fixAll()).toBe(text);
  });

  describe.each([
    ['apiVersion:', 'apiversion:'],
    ['apiVersion:', 'apiVerison:'],
    ['kind:', 'Kind:'],
    ['kind: ', 'kind:'],
    ['metadata:', 'metdata:'],
  ])('with a forgotten --- and %j written as %j', (right, wrong) => {
    const [first, second] = [object('ConfigMap', ''), object('Secret', '')];
    it.each([
      ['first', first.replace(right, wrong) + second],
      ['second', first + second.replace(right, wrong)],
    ])('in the %s object', (_, text) => expect(inEditor(text).fixAll()).toBe(`${first}---\n${second}`));
  });

  it('hides no field below one that the kind does not have', () => {
    const text = object('Pod', 'spec:\n  replicas:\n  selector:\n    matchLabels: {a: b}\n  template:\n    spec: {}\n');
    expect(inEditor(text).fixAll()).toBe(text);
  });

  it('removes the exact copy of a list', () => {
    expect(containerAfterFixAll(pod('args:\n    - a\n    args:\n    - a')).args).toEqual(['a']);
  });

  it('gives two long names of ports two short ones', () => {
    const ports =
      'ports:\n    - {name: first-long-http-port, containerPort: 1}\n    - {name: second-long-http-port, containerPort: 2}';
    expect(containerAfterFixAll(pod(ports)).ports.map(({ name }: any) => name)).toEqual(['http', 'second-long']);
  });

  it('leaves a placeholder in a name', () => {
    const text = object('ConfigMap', '').replace('web', 'web-{{uid}}');
    expect(inEditor(text).fixAll()).toBe(text);
  });

  it('leaves the entities of a web page that a command writes', () => {
    expect(inEditor(pod(`command: ["sh", "-c", "echo '<p>a &lt; b</p>' > /a"]`)).said()).toEqual([]);
  });
});
