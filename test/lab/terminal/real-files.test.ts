import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { createOrdinaryUser } from '../../ordinary-user.ts';
import { needsLinux, needsPosix } from '../../support/needs.ts';

const user = await createOrdinaryUser(['cli', 'shell', 'shell-tools']);
afterAll(() => user.remove());

const ourShell = [user.nodePath, user.cliPath, 'shell'];

/** Runs a script as the user, and returns its output and errors. `limits` is a command for the computer's shell. */
function run(cwd: string, script: string, shell = ourShell, limits = ':'): string {
  const args = ['-c', `umask 022; ${limits}; exec "$@" 2>&1`, 'sh', ...shell, '-c', script];
  return spawnSync('/bin/sh', args, { ...user.spawnOptions, cwd, encoding: 'utf8', input: '' }).stdout;
}

/** Makes the files that each case starts with. `old` is from 2020, `ro` and `locked` are read-only. */
function fill(folder: string): string {
  const at = (name: string): string => path.join(folder, name);
  for (const name of ['', 'd', 'e', 'o', 'locked']) {
    fs.mkdirSync(at(name), { recursive: true });
    fs.chmodSync(at(name), 0o755);
  }
  for (const name of ['a', 'b', 'old', 'ro', 'd/f', 'e/f', 'locked/g']) {
    fs.writeFileSync(at(name), `${name}\n`);
    fs.chmodSync(at(name), name === 'ro' ? 0o444 : 0o644);
  }
  for (const [name, target] of Object.entries({ la: 'a', ld: 'd', dangling: 'none' })) fs.symlinkSync(target, at(name));
  fs.utimesSync(at('old'), new Date('2020-01-01'), new Date('2020-01-01'));
  fs.chmodSync(at('locked'), 0o555);
  return folder;
}

/** One line for each entry. Bytes are read as Latin-1, and only a time before 2022 is shown. */
function treeOf(root: string, folder = ''): string[] {
  const raw = (name: string): Buffer => Buffer.concat([Buffer.from(`${root}/`), Buffer.from(name, 'latin1')]);
  return fs
    .readdirSync(raw(folder), 'latin1')
    .sort()
    .flatMap((entry) => {
      const name = folder + entry;
      const facts = fs.lstatSync(raw(name));
      const time = facts.mtime.getUTCFullYear() < 2022 ? ` ${facts.mtime.toISOString()}` : '';
      if (facts.isSymbolicLink()) return [`${name} -> ${fs.readlinkSync(raw(name))}${time}`];
      const start = `${name} ${(facts.mode & 0o7777).toString(8)}${time}`;
      if ((facts.mode & 0o400) === 0) return [start];
      if (facts.isDirectory()) return [start, ...treeOf(root, `${name}/`)];
      return [`${start} ${JSON.stringify(fs.readFileSync(raw(name), 'latin1'))}${facts.nlink > 1 ? ' linked' : ''}`];
    });
}

/** Runs each command in a folder of its own. Returns its output, whether it failed, and the changes to the files. */
function outcomesOf(commands: readonly string[], shell: string[]): string[] {
  const root = user.makeFolder();
  const before = treeOf(fill(path.join(root, 'before')));
  for (const [index, command] of commands.entries())
    fs.writeFileSync(`${fill(path.join(root, String(index)))}.sh`, command);
  user.own(root);
  const loop = `for i in {0..${commands.length - 1}}; do (cd $i; bash ../$i.sh || echo fails) >$i.out 2>/dev/null; done`;
  expect(run(root, loop, shell)).toBe('');
  return commands.map((_, index) => {
    const after = treeOf(path.join(root, String(index)));
    const names = (lines: string[]) => lines.map((line) => line.split(' ', 1)[0]);
    const removed = names(before).filter((name) => !names(after).includes(name));
    const changes = [
      ...removed.map((name) => `- ${name}\n`),
      ...after.filter((line) => !before.includes(line)).map((line) => `+ ${line}\n`),
    ];
    return fs.readFileSync(path.join(root, `${index}.out`), 'utf8') + changes.join('');
  });
}

// The results are Linux's: other systems refuse names that are not UTF-8, or have no modes.
describe("An ordinary user's files end as with bash and GNU's tools", needsLinux, () => {
  const golden = path.join(import.meta.dirname, 'testdata', 'real-files.txt');
  const read = () => fs.readFileSync(golden, 'utf8').split(/^\$ /m).slice(1);
  const commands = read().map((block) => block.slice(0, block.indexOf('\n')));
  let outcomes: string[] = [];
  beforeAll(() => {
    // UPDATE=1 records the real bash, never our own shell.
    if (process.env['UPDATE'] === '1')
      fs.writeFileSync(
        golden,
        outcomesOf(commands, ['bash'])
          .map((outcome, index) => `$ ${commands[index]}\n${outcome}`)
          .join(''),
      );
    outcomes = outcomesOf(commands, ourShell);
  }, 120_000);

  it.each(commands.map((command, index) => [command, index] as const))('%s', (command, index) => {
    expect(`${command}\n${outcomes[index]}`).toBe(read()[index]);
  });
});

// These tests start the shell through /bin/sh.
describe("The terminal keeps an ordinary user's files", needsPosix, () => {
  /** Runs a script that must leave the workspace as it was. Returns its output. */
  function runHarmless(script: string, prepare: (folder: string) => void = () => undefined, limits?: string): string {
    const folder = fill(user.makeFolder());
    prepare(folder);
    user.own(folder);
    const before = treeOf(folder);
    const output = run(folder, script, ourShell, limits);
    expect(treeOf(folder)).toEqual(before);
    return output;
  }

  it('from a command that comes from above, and still works afterwards', () => {
    const commands = [
      'rm -rf /*',
      'rm -rf /*/',
      'rm -rf /*/*',
      'rm -rf /*/*/*',
      'rm -rf ../*',
      'rm -rf d ~',
      'rm -rf "$PWD/$NOPE"',
      'find / -delete',
      'find /* -type f -delete',
      'find .. -name a -delete',
      'find ~ -delete',
      'find $PWD -delete -name x',
      '(cd /; find -delete)',
      'find / -type f -exec rm {} +',
      'find / -type f | xargs rm -f',
      'chmod -R 0 /',
      'mv /* o',
    ];
    const tries = commands.map((command) => `${command} 2>&1 | grep -c 'is protected'`);
    const script = `echo kept >~/f; ${tries.join('\n')}\n/bin/sh -c 'cat ~/f; whoami'`;
    expect(runHarmless(script)).toBe(`${'1\n'.repeat(commands.length)}kept\nlearner\n`);
  });

  it('after a move to the root, and from one onto a device', () => {
    expect(runHarmless('mv a "$NOPE/"; mv /a .; mv a /dev/null')).toBe(
      "mv: cannot move 'a' to '/dev/null': Read-only file system\n",
    );
  });

  it('when a write fails half way, also in a hard link and in a read-only folder', () => {
    const script = 'for to in a b locked/g new; do cp big $to; done';
    const prepare = (folder: string): void => {
      fs.writeFileSync(path.join(folder, 'big'), 'x'.repeat(200_000));
      fs.linkSync(path.join(folder, 'b'), path.join(folder, 'b2'));
    };
    expect(runHarmless(script, prepare, 'ulimit -f 100')).toBe(
      ['a', 'b', 'locked/g', 'new'].map((to) => `cp: error writing '${to}': File too large\n`).join(''),
    );
  });

  it('when the command that replaces one is killed', () => {
    const script =
      'cp <(echo new; sleep 60) a & until [ -s .drydock-* ]; do sleep 0.01; done; kill -9 $!; wait $!; echo $?';
    expect(runHarmless(script)).toBe('137\n');
  });

  it('when the window closes during a copy', async () => {
    const folder = fill(user.makeFolder());
    user.own(folder);
    const before = treeOf(folder);
    const ownFolder = user.makeFolder();
    const place = { workspaceFolders: [folder], kubeconfig: '' };
    const start = { settings: { labFolder: ownFolder, ownFolder, language: 'en' }, place, isTrusted: true } as const;
    const terminal = new TerminalProcess(
      user.cliPath,
      start,
      {},
      { ...user.spawnOptions, execPath: user.nodePath, cwd: folder },
    );
    await terminal.next('prompt');
    await terminal.run('cp <(echo new; sleep 60) a & until [ -s .drydock-* ]; do sleep 0.01; done');
    await terminal.close();
    expect(treeOf(folder)).toEqual(before);
  });

  it('and names its own limits', () => {
    expect(runHarmless('truncate -s 2G a')).toBe(
      "truncate: a: Drydock's limit is reached: one terminal may add 1024 MiB to this folder\n",
    );
  });

  it('through a move to its home and back, and from /', () => {
    expect(
      runHarmless(
        'mv d ro la ~ && mv ~/{d,ro,la} . && cp -a e old ld / && rm -r e old ld && mv /e /old /ld . && ls /e',
      ),
    ).toMatch(/^ls: .*No such file or directory\n$/);
  });

  it('outside of its folders, although it copies a link to them', () => {
    const secret = path.join(user.makeFolder(), 'secret');
    fs.writeFileSync(secret, 'secret');
    user.own(secret);
    const script =
      'cp -P out copy; readlink copy; { cat copy; echo x >copy; cp a copy; cp -L copy c; ln copy h; cat h; } 2>/dev/null; rm copy h';
    expect(runHarmless(script, (folder) => fs.symlinkSync(secret, path.join(folder, 'out')))).toBe(`${secret}\n`);
    expect(fs.readFileSync(secret, 'utf8')).toBe('secret');
  });

  it('and closes each one that it has opened', () => {
    const uses =
      'cp a t; cat <a >>t; tee t <a; dd if=a of=t; sed -i s/x/y/ t; sort -o t t; head -1 t; grep -q a t; cmp a b; awk \'{print >"t"}\' a; sed q a; paste a b; gzip t; gunzip t.gz; tar cf t a; tar tf t';
    expect(
      runHarmless(`for i in {1..50}; do { ${uses}; } >/dev/null; done; rm t`, undefined, 'ulimit -n 60').match(
        /.*open files.*/,
      ),
    ).toBeNull();
  });
});
