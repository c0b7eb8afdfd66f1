import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { type ClusterQuestions, createClusterChecks } from '../../../src/editor/language/checks/cluster-checks.ts';
import { createLanguageWorkspace } from '../../../src/editor/language/index.ts';

const configMap = (name: string, rest = '') => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n${rest}`;

/** A workspace with checks whose pauses end when the test says so. */
function start(questions: Partial<ClusterQuestions>) {
  const workspace = createLanguageWorkspace(loadApiSchema(), inEnglish);
  let waiting: (() => void)[] = [];
  const checks = createClusterChecks(
    () => workspace,
    { dryRun: async () => [], liveObjects: async () => undefined, ...questions },
    (_, run) => {
      waiting.push(run);
      return { dispose: () => (waiting = waiting.filter((other) => other !== run)) };
    },
    () => undefined,
  );
  return {
    checks,
    workspace,
    /** Ends the pause, and lets all answers arrive. */
    async pause() {
      for (const run of waiting.splice(0)) run();
      for (let turn = 0; turn < 50; turn++) await Promise.resolve();
    },
    write(text: string) {
      workspace.setText('a.yaml', text);
      checks.changed('a.yaml');
    },
    shown: () => workspace.problems('a.yaml').map(({ message }) => message),
  };
}

describe('the API server, while the user types', () => {
  it('is asked once after the last key, and its answer stands on the line of the field', async () => {
    const asked: unknown[] = [];
    const editor = start({
      async dryRun(manifest) {
        asked.push(manifest['metadata']);
        return [{ field: 'metadata.name', message: 'Invalid value: "abc": field is immutable' }];
      },
    });
    for (const name of ['a', 'ab', 'abc']) editor.write(configMap(name));
    await editor.pause();
    expect(asked).toEqual([{ name: 'abc' }]);
    const [problem] = editor.workspace.problems('a.yaml');
    expect(configMap('abc').slice(problem?.range.start, problem?.range.end)).toBe('abc');
  });

  it('is not asked about a manifest that has a problem, or that has not changed', async () => {
    const asked: unknown[] = [];
    const editor = start({
      async dryRun(manifest) {
        asked.push((manifest['metadata'] as { readonly name: string }).name);
        return [];
      },
    });
    editor.write(`${configMap('one')}---\n${configMap('two', 'daat: {}\n')}`);
    await editor.pause();
    expect(asked).toEqual(['one']);
    editor.write(`${configMap('one')}---\n${configMap('two')}`);
    await editor.pause();
    expect(asked).toEqual(['one', 'two']);
  });

  it('gets at most four questions at a time', async () => {
    let now = 0;
    let most = 0;
    const editor = start({
      async dryRun() {
        most = Math.max(most, ++now);
        await Promise.resolve();
        now--;
        return [];
      },
    });
    editor.write(Array.from({ length: 20 }, (_, number) => configMap(`a${number}`)).join('---\n'));
    await editor.pause();
    expect(most).toBe(4);
  });

  it('may lack what another manifest will create', async () => {
    const editor = start({
      dryRun: async ({ kind }) =>
        kind === 'Namespace' ? [] : [{ field: 'metadata.namespace', message: 'namespaces "team" not found' }],
    });
    editor.write(configMap('a', '  namespace: team\n'));
    await editor.pause();
    expect(editor.shown()).toEqual(['There is no namespace team.\nmetadata.namespace: namespaces "team" not found']);
    expect(editor.workspace.problems('a.yaml')).toMatchObject([
      { severity: 'warning', fix: { command: { id: 'drydock.createNamespace', argument: 'team' } } },
    ]);
    editor.write(
      `${configMap('a', '  namespace: team\n')}---\napiVersion: v1\nkind: Namespace\nmetadata: {name: team}\n`,
    );
    await editor.pause();
    expect(editor.shown()).toEqual([]);
  });

  it('is asked again after the cluster has changed', async () => {
    let answers = [{ field: '', message: 'exceeded quota: few, requested: configmaps=1' }];
    const editor = start({ dryRun: async () => answers });
    editor.write(configMap('a'));
    await editor.pause();
    expect(editor.shown()).toHaveLength(1);
    answers = [];
    editor.checks.restart(['a.yaml']);
    await editor.pause();
    expect(editor.shown()).toEqual([]);
  });
});
