import { describe, expect, it } from 'vitest';
import { runKubectl } from '../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine, type FakeMachineOptions } from './fake-machine.ts';

async function kubectl(line: string, options: FakeMachineOptions = {}) {
  const machine = createFakeMachine(options);
  const exitCode = await runKubectl(
    machine,
    line.split(' ').filter((word) => word !== ''),
  );
  return { exitCode, ...machine.printed };
}

describe('a command line is read as kubectl reads it', () => {
  it('says what is wrong with a flag', async () => {
    const refusals = {
      'version --foo': "error: unknown flag: --foo\nSee 'kubectl version --help' for usage.\n",
      'version -Z': "error: unknown shorthand flag: 'Z' in -Z\nSee 'kubectl version --help' for usage.\n",
      'version -n': "error: flag needs an argument: 'n' in -n\nSee 'kubectl version --help' for usage.\n",
      'version --client=maybe':
        'error: invalid argument "maybe" for "--client" flag: strconv.ParseBool: parsing "maybe": invalid syntax\nSee \'kubectl version --help\' for usage.\n',
      'version --request-timeout=abc':
        'error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)\n',
    };
    for (const [line, errors] of Object.entries(refusals))
      expect(await kubectl(line), line).toEqual({ exitCode: 1, output: '', errors });
  });

  it('names commands that look like an unknown one', async () => {
    expect(await kubectl('versoin')).toEqual({
      exitCode: 1,
      output: '',
      errors: 'error: unknown command "versoin" for "kubectl"\n\nDid you mean this?\n\tversion\n',
    });
  });

  it('knows what people mean who know other programs', async () => {
    for (const [word, meant] of [
      ['list', 'get'],
      ['rm', 'delete'],
      ['start', 'run'],
    ])
      expect((await kubectl(word as string)).errors).toContain(`\t${meant}\n`);
  });

  it('takes global flags before the command', async () => {
    expect((await kubectl('-n default version --client')).exitCode).toBe(0);
  });
});
