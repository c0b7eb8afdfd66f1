import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { createDeferred } from '../../../src/base/index.ts';
import type { ShellProcessOptions } from '../../../src/editor/extension/runtime/shell-process.ts';
import { startTabShell } from '../../../src/editor/web/tab-shell.ts';

function listen() {
  const seen: string[] = [];
  const options: ShellProcessOptions = {
    cliPath: '',
    environment: {},
    onEvent: ({ type }) => seen.push(type),
    onBadMessage: (reason) => seen.push(reason),
    onEnd: ({ reason }) => seen.push(`end: ${reason}`),
  };
  return { seen, options };
}

/** A shell that runs one command at each request. */
const loadShell = async () => (given: ShellProcessOptions) => ({
  send() {
    given.onEvent({ type: 'output', text: 'a' });
    given.onEvent({ type: 'ended', command: 'a', exitCode: 0 });
    given.onEvent({ type: 'prompt' });
  },
  async stop() {},
});

describe('a shell in a tab', () => {
  it.each([
    ['are stored', undefined, ['output', 'ended', 'prompt']],
    ['could not be stored', new Error('full'), ['output', 'full', 'ended', 'prompt']],
  ])('shows its next prompt only when the files %s', async (_, error, expected) => {
    const { seen, options } = listen();
    const saved = createDeferred<void>();
    startTabShell(options, loadShell, () => saved.promise).send({ type: 'keys', text: 'a\r' });
    await nextTurn();
    expect(seen).toEqual(['output']);

    if (error === undefined) saved.resolve();
    else saved.reject(error);
    await nextTurn();
    expect(seen).toEqual(expected);
  });

  it('ends with the reason if its code can’t be loaded', async () => {
    const { seen, options } = listen();
    const load = () => Promise.reject(new Error('gone'));
    startTabShell(options, load, async () => {});
    await nextTurn();
    expect(seen).toEqual(['end: gone']);
  });
});
