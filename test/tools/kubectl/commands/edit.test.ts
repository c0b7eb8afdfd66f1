import { describe, expect, it } from 'vitest';
import type { ProgramCall } from '../../../../src/tools/shared/machine.ts';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine } from '../fake-machine.ts';

const path = '/api/v1/namespaces/default/configmaps/a';
const configMap = {
  kind: 'ConfigMap',
  apiVersion: 'v1',
  metadata: { name: 'a', namespace: 'default', uid: 'u1' },
  data: { x: '1' },
};

/** Plays a user whose editor changes the text. */
async function edit(change: (text: string) => string, platform = 'linux', editor = 'code --wait') {
  const plain = createFakeMachine({
    answers: { [`GET ${path}`]: configMap, [`PATCH ${path}`]: configMap },
    environment: { KUBE_EDITOR: editor },
  });
  const calls: ProgramCall[] = [];
  const machine = {
    ...plain,
    platform,
    async run(call: ProgramCall) {
      calls.push(call);
      const path = call.args.at(-1) as string;
      plain.written.set(path, change(plain.written.get(path) as string));
      return { exitCode: 0, output: '', errors: '' };
    },
  };
  const exitCode = await runKubectl(machine, ['edit', 'configmap', 'a']);
  const sent = plain.requests.filter(({ method }) => method === 'PATCH').map(({ body }) => body);
  return { exitCode, ...plain.printed, sent, calls, left: [...plain.written.keys()] };
}

describe('kubectl edit', () => {
  it('sends what was changed, and leaves no file behind', async () => {
    expect(await edit((text) => text.replace('x: "1"', 'x: "2"'))).toEqual({
      exitCode: 0,
      output: 'configmap/a edited\n',
      errors: '',
      sent: ['{"data":{"x":"2"}}'],
      calls: [{ command: 'code', args: ['--wait', '/tmp/kubectl-edit-1/configmap-a.yaml'] }],
      left: [],
    });
  });

  it('sends nothing where nothing was changed', async () => {
    const { errors, sent } = await edit((text) => `${text}# a comment\n`);
    expect({ errors, sent }).toEqual({ errors: 'Edit cancelled, no changes made.\n', sent: [] });
  });

  it('keeps the lines of a value that begin with #', async () => {
    const { sent } = await edit((text) => text.replace('x: "1"', '# a comment\n  x: |\n    # kept\n    a'));
    expect(sent).toEqual(['{"data":{"x":"# kept\\na\\n"}}']);
  });

  it('opens the file again with what is wrong', async () => {
    const seen: string[] = [];
    const { errors } = await edit((text) => {
      seen.push(text);
      return text.replace('kind: ConfigMap\n', '');
    });
    expect(seen[1]).toContain(
      '# configmaps "a" was not valid:\n# * <nil>: Invalid value: "The edited file failed validation": kind not set\n#\n',
    );
    expect(errors).toContain('error: Edit cancelled, no valid changes were saved.\n');
  });

  it('ends lines as Windows does there, and quotes the path', async () => {
    const { calls, sent } = await edit(
      (text) => text.replace('x: "1"\r\n', 'x: "2"\r\n'),
      'win32',
      '"C:\\Program Files\\Code\\code.cmd" --wait',
    );
    expect(sent).toEqual(['{"data":{"x":"2"}}']);
    expect(calls).toEqual([
      { command: 'C:\\Program Files\\Code\\code.cmd', args: ['--wait', '/tmp/kubectl-edit-1/configmap-a.yaml'] },
    ]);
  });
});
