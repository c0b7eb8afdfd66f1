import { execFileSync, spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { checkNodeOptions } from '../../../src/images/nodejs/node-options.ts';

const check = (args: readonly string[], variables: Record<string, string> = {}) =>
  checkNodeOptions(['node', ...args], new Map(Object.entries(variables)));

describe('the options of node', () => {
  it.each([
    ['--greeting welcome', ''],
    ['--port=80 -z --no-greeting', ''],
    ['--title web -C dev --Version', ''],
    ['-e 1 --after-code', ''],
    ['-p 1 --after-code', ''],
    ['-p -1', ''],
    ['--experimental-policy=a.json', ''],
    ['-e 1 word --for-the-program', ''],
    ['-e 1 -- --for-the-program', ''],
    ['--max_old_space_size=99 -expose-gc --noopt --no_warnings --warnings', ''],
    ['', '--no-warnings --greeting=hi'],
    ['', '--title="a --b" --max-old-space-size=99'],
  ])('are judged as by the real Node.js: %j with NODE_OPTIONS=%j', (line, NODE_OPTIONS) => {
    const args = `-v ${line}`.trim().split(' ');
    const real = spawnSync(process.execPath, args, { argv0: 'node', env: { NODE_OPTIONS }, encoding: 'utf8' });
    const ours = check(args, { NODE_OPTIONS });
    expect('errors' in ours ? [9, `${ours.errors.join('\n')}\n`] : [0, '']).toEqual([
      real.status,
      real.stderr.replaceAll('\r', ''),
    ]);
  });

  // If it fails with a new Node.js, run scripts/record-node-options.ts.
  it('include all that Node.js and V8 list', () => {
    const help = ['--help', '--v8-options'].map((flag) => execFileSync(process.execPath, [flag], { encoding: 'utf8' }));
    const listed = help.join('').match(/(?<=^ {2}(?:-\w, )?)--?\w[\w-]*(?=$|[[=,]| {2}| \([^b])/gm) ?? [];
    const isExample = (name: string) => /^--(?:no-)?flag$/.test(name);
    const names = [...listed.filter((name) => !isExample(name)), ...process.allowedNodeEnvironmentFlags];
    expect(names.length).toBeGreaterThan(1000);
    // The table was recorded on Linux x64, like the images.
    const isRecorded = process.platform === 'linux' && process.arch === 'x64';
    expect(
      (isRecorded ? names : [...process.allowedNodeEnvironmentFlags]).filter(
        (name) => 'errors' in check([name], { NODE_VERSION: process.versions.node }),
      ),
    ).toEqual([]);
  });

  it('of any version pass in an image of another version', () => {
    const old = ['--experimental-policy', 'a.json', '--harmony_destructuring', '--policy-integrity=x', 'app.js'];
    expect(check(old, { NODE_VERSION: '18.20.8' })).toHaveProperty('args');
    expect(check(['--greeting'], { NODE_VERSION: '18.20.8' })).toEqual({ errors: ['node: bad option: --greeting'] });
    expect(check(['--greeting'], { NODE_VERSION: '99.0.0' })).toEqual({ args: ['--greeting'] });
  });

  it("keep their values, so that no value is taken for the program's file", () => {
    expect(check(['--title', 'web', '-r', './a.js', 'app.js', '--title', 'x'])).toEqual({
      args: ['--title=web', '-r', './a.js', 'app.js', '--title', 'x'],
    });
  });
});
