// What tutorials type and only the lab's terminal has. The rest of the shell is in test/linux/shell/shell-corpus.test.ts.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { needsPosix } from '../../support/needs.ts';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder();
const workspace = path.join(folder, 'workspace');
fs.mkdirSync(workspace);
await buildParts(['shell', 'jq', 're2js', 'yaml'], path.join(folder, 'dist'));

/** Starts `drydock shell -c`. `output` has both streams, and the exit code unless it is 0. */
function start(script: string) {
  const env = { DRYDOCK_LAB: path.join(folder, 'lab'), KUBECONFIG: path.join(folder, 'none') };
  const args = [path.join(folder, 'dist', 'shell.js'), '-c', `exec 2>&1; ${script}`];
  const child = spawn(process.execPath, args, { cwd: workspace, env });
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
  return { child, output: once(child, 'close').then(([code]) => (code === 0 ? text : `${text}[${code}]`)) };
}

const run = (script: string) => start(script).output;

describe("The lab's terminal", () => {
  it('runs scripts with CRLF, a byte order mark or UTF-16 like clean ones', async () => {
    const text = '\ufeff#!/bin/bash\r\ncat <<EOF | \\\r\n  wc -c\r\n"a"\r\nEOF\r\n';
    fs.writeFileSync(path.join(workspace, 'a.sh'), text, { mode: 0o755 });
    fs.writeFileSync(path.join(workspace, 'b.sh'), text, 'utf16le');
    expect(await run('./a.sh; bash a.sh; . ./a.sh; bash < a.sh; bash <(cat a.sh); bash b.sh')).toBe('4\n'.repeat(6));
  });

  it("expands aliases, and takes macOS's sed -i ''", async () => {
    expect(await run("alias s=sed\necho a > f; s -i '' s/a/b/ f; s -i '' -e s/b/c/ f; cat f")).toBe('c\n');
  });

  it('reads a backslash in a script and after -c as bash does', async () => {
    fs.writeFileSync(path.join(workspace, 's.sh'), 'f() { cat dir\\file; }; f; : C:\\a\n', { mode: 0o755 });
    const script = `mkdir dir; echo slash > dir/file; echo bash > dirfile
      ./s.sh; bash s.sh; . ./s.sh; f; bash < s.sh; sh -c "$(cat s.sh)"; eval "$(cat s.sh)"; cat dir\\file`;
    expect(await run(script)).toBe('bash\n'.repeat(8));
  });

  it("goes up from the computer's own path of the workspace", async () => {
    const real = `'${fs.realpathSync(workspace)}'`;
    expect(await run(`cd ${real}; pwd; cd ..; pwd; pushd ${real} > /dev/null; cd ../workspace; pwd`)).toBe(
      '/workspaces/workspace\n/workspaces\n/workspaces/workspace\n',
    );
  });

  it("takes the computer's own paths of the workspace, and no others", async () => {
    fs.writeFileSync(path.join(folder, 'outside'), '');
    const real = (...names: string[]) => `'${[fs.realpathSync(workspace), ...names].join(path.sep)}'`;
    const script = `mkdir -p ${real('x', 'y')}; echo 1 > ${real('x', 'a')}; ls x; cat ${real('x', 'a')}; echo ${real()}
      rm -rf ${real()} 2> /dev/null; cd ${real('x')}; cat a; test -e ${real('..', 'outside')}`;
    expect(await run(script)).toBe(`a\ny\n1\n${fs.realpathSync(workspace)}\n1\n[1]`);
  });

  it("matches patterns against macOS's decomposed names", async () => {
    fs.writeFileSync(path.join(workspace, '배포.txt'.normalize('NFD')), 'in\n');
    expect(await run(`cat 배* ?포.txt ${'배'.normalize('NFD')}*; GLOBIGNORE='배*'; echo *포.txt`)).toBe(
      'in\nin\nin\n*포.txt\n',
    );
  });

  it('matches a pattern below the real path, and takes \\_ for _', needsPosix, async () => {
    expect(await run(`echo in > real_a; cat '${workspace}'/real_* real\\_a`)).toBe('in\nin\n');
  });

  it('has paste, comm, fold and envsubst', async () => {
    const script = `seq 3 | paste -sd, -; seq 4 | paste - -; paste <(seq 1) <(seq 2); comm <(seq 2) <(seq 2 3)
      echo 'aa bb cc' | fold -s -w 5; export A=1; echo '$A \${A} $B \${A:-x} $1' | envsubst; printf '$A $B' | envsubst '$B'`;
    expect(await run(script)).toBe('1,2,3\n1\t2\n3\t4\n1\t1\n\t2\n1\n\t\t2\n\t3\naa \nbb cc\n1 1  ${A:-x} $1\n$A ');
  });
});

describe('jq', () => {
  it('has the files, variables and exit codes of its process', async () => {
    const script = `echo '{"a":" 한 "}' > f; echo 'def m: 7;' > m.jq
      A=5 jq -L . -j --slurpfile x <(echo 6) 'include "m"; .a, env.A, $x[0], m' f
      jq -e .b < f; echo $?; jq . none; echo $?`;
    expect(await run(script)).toBe(
      ' 한 567null\n1\njq: error: Could not open file none: No such file or directory\n2\n',
    );
  });

  it('answers each input at once, and Ctrl-C ends an endless program', async ({ skip }) => {
    skip(process.platform === 'win32', 'Windows sends Ctrl-C only through a console');
    const { child, output } = start(`jq 'if . == 1 then . else def f: f; f end'`);
    child.stdin.write('1\n');
    await once(child.stdout, 'data');
    child.stdin.write('2\n', () => child.kill('SIGINT'));
    expect(await output).toBe('1\n[130]');
  });

  it('ends when its reader does, and when its memory is full', async () => {
    expect(await run(`jq -n 'repeat(1)' | head -n 1; jq -n '"x" * 3e8'`)).toBe(
      '1\njq: error: cannot allocate memory\n[134]',
    );
  });
});
