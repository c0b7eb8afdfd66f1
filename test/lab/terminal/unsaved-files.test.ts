import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const program = await buildProgram();
const folder = temporaryFolder();
const file = path.join(folder, 'a');
const terminal = new TerminalProcess(
  program.cliPath,
  {
    settings: { labFolder: path.join(folder, 'lab'), ownFolder: path.join(folder, 'own'), language: 'en' },
    place: { workspaceFolders: [folder], kubeconfig: path.join(folder, 'kubeconfig') },
    isTrusted: true,
  },
  { PATH: process.env['PATH'], HOME: folder, XDG_CACHE_HOME: sharedCacheFolder },
);
const question = 'a has unsaved changes in the editor. Save it first? [Y/n] ';
const notice = 'a is not saved, so this command reads its old content. Save it, and run the command again.\n';
let canSave = true;

function save(): void {
  fs.writeFileSync(file, 'newer\n');
  terminal.send({ type: 'unsaved', files: [] });
}

/** Runs a command, and reacts to its question. */
async function answer(command: string, react: () => void): Promise<string> {
  const output = terminal.run(command);
  await terminal.next('started');
  if ((await Promise.race([terminal.shows(question), output])) === undefined) react();
  return output;
}

terminal.on('perform', ({ id }) => {
  if (canSave) save();
  terminal.send({ type: 'performed', id, outcome: { isDone: canSave } });
});
await terminal.next('prompt');
fs.writeFileSync(path.join(folder, 'script'), 'cat a\n');

beforeEach(() => {
  canSave = true;
  fs.writeFileSync(file, 'old\n');
  terminal.send({ type: 'unsaved', files: [{ path: file, isAutoSaved: false }] });
});

afterAll(() => terminal.close());

it.each([
  'cat a',
  'cat < a',
  'echo $(cat a 2>&1)',
  'cat a | grep -f a',
  'cp a b; cat b',
  'kubectl create configmap c --from-file=a --dry-run=client -o jsonpath={.data.a}',
  'helm create c >/dev/null; echo "x: {{ .Values.x }}" >c/templates/x.yaml; helm template c --set-file x=a | grep -o newer',
])('saves the file before %s reads it', async (command) => {
  expect(await answer(command, () => terminal.type('\r'))).toBe(`${question}\nSaved a.\nnewer\n`);
});

it('asks once for a command line, and reads the old file after a no', async () => {
  expect(await answer('cat a; cat a', () => terminal.type('n\r'))).toBe(`${question}n\n${notice}old\nold\n`);
});

it('asks again after a line that is neither yes nor no', async () => {
  const output = answer('cat a', () => terminal.type('\x1b[A\r'));
  await Promise.race([terminal.shows(`\n${question}`), output]);
  terminal.type('\r');
  expect(await output).toBe(`${question}^[[A\n${question}\nSaved a.\nnewer\n`);
});

it('saves the files of the folder before git reads them', async () => {
  expect(await answer('git init -q -b main', () => terminal.type('\x03'))).toBe('');
  expect(await answer('git add a; git show :a', () => terminal.type('\r'))).toBe(`${question}\nSaved a.\nnewer\n`);
});

it('ends the command at Ctrl-C', async () => {
  expect(await answer('cat a', () => terminal.type('\x03'))).toMatch(/\] \^C\s*\[130\]$/);
});

it('goes on when the file is saved in the editor', async () => {
  expect(await answer('cat a', save)).toBe(`${question}\nSaved a.\nnewer\n`);
});

it('says so if the file can’t be saved', async () => {
  canSave = false;
  expect(await answer('cat a', () => terminal.type('y\r'))).toBe(`${question}y\n${notice}old\n`);
});

it('does not ask if the editor saves by itself', async () => {
  terminal.send({ type: 'unsaved', files: [{ path: file, isAutoSaved: true }] });
  expect(await terminal.run('cat a')).toBe('newer\n');
});

it.each(['bash script', '. ./script', 'sh -c "cat a"', 'cat script | bash', '(cat a & wait)', 'cat a & wait'])(
  'only prints a notice for %s',
  async (command) => {
    const output = await answer(command, () => terminal.type('\x03'));
    expect(output.replace(/^\[1\].*\n/gm, '')).toBe(`${notice}old\n`);
  },
);
