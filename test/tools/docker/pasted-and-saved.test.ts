import { describe, expect, it } from 'vitest';
import { pairWordsOf, parseDockerfile, wordsOf } from '../../../src/formats/index.ts';
import { readTarEntries } from '../../../src/base/index.ts';
import type { Docker } from '../../../src/tools/docker/docker-command.ts';
import { type DockerMachine, runDocker } from '../../../src/tools/docker/index.ts';
import { readVariables } from '../../../src/tools/docker/input/container-flags.ts';
import { packContext } from '../../../src/tools/docker/input/pack-context.ts';
import { UserFiles } from '../../../src/tools/shared/index.ts';
import { machineWith, type SavedFiles } from './machine-with.ts';
import { asCp949, savedForms } from '../../saved-forms.ts';

async function errorsOf(line: string, files: SavedFiles = {}): Promise<string> {
  const machine = machineWith(files);
  await runDocker(machine as unknown as DockerMachine, line.split(' '));
  return machine.printed.errors;
}

function dockerWith(files: SavedFiles, warnings: string[] = []): Docker {
  const machine = machineWith(files);
  const warn = async (line: string) => void warnings.push(line);
  return { machine, userFiles: new UserFiles(machine.files), warn } as unknown as Docker;
}

describe('a docker command that fails', () => {
  it('names a pasted character of its arguments, once', async () => {
    expect(await errorsOf('image\u00a0ls \u2013a')).toMatch(
      /^docker: unknown command: docker image\\u00a0ls\n\nRun .*\nhint: the argument "image\\u00a0ls" has a no-break space .*\n$/,
    );
    expect(await errorsOf('run \u2013d nginx')).toMatch(/\nhint: the argument "–d" has a long dash .*\n$/);
  });

  it('names a pasted character of a Compose file', async () => {
    expect(await errorsOf('compose up', { 'compose.yaml': 'services:\n  w:\n    \u00a0image: a\n' })).toMatch(
      /^validating \S+ services.w additional properties '\\u00a0image' not allowed\nhint: line 3 of \/work\/compose.yaml has a no-break space .*\n$/,
    );
  });

  const notepad = ' Notepad adds ".txt", and Explorer may hide it.';
  it.each([
    ['build .', 'DockerFile', 'Dockerfile".'],
    ['build .', 'Dockefile', 'Dockerfile".'],
    ['build .', 'Dockerfile.txt', `Dockerfile".${notepad}`],
    ['compose up', 'compose.yaml.txt', `compose.yaml".${notepad}`],
    ['compose up', 'docker_compose.yml', 'docker-compose.yml".'],
    ['compose -f a.yaml up', 'a.yml', 'a.yaml".'],
    ['compose -f a.yaml up', 'b.yaml', undefined],
    ['build .', 'Dockerfile.dev', undefined],
  ])('%s looks at the file %s', async (line, name, advice) => {
    expect(/^hint: .*/m.exec(await errorsOf(line, { [name]: 'a' }))?.[0]).toBe(
      advice && `hint: The folder has "${name}". Rename it to "${advice}`,
    );
  });
});

describe('the files of docker', () => {
  it.each(Object.entries(savedForms))('mean the same as %s', async (_, save) => {
    const files = {
      Dockerfile: 'FROM a',
      '.dockerignore': save('가게\n*.env\n'),
      가게: '',
      'a.env': save('A=가게\nB=2\n'),
    };
    expect(await readVariables(dockerWith(files), [], ['a.env'])).toEqual(['A=가게', 'B=2']);
    const { archive } = await packContext(dockerWith(files), '.', '');
    expect(readTarEntries(archive).map(({ name }) => name)).toEqual(['.dockerignore', 'Dockerfile']);
  });

  it('are refused in CP949', async () => {
    expect(await errorsOf('run --env-file a.env a', { 'a.env': asCp949('A=가게') })).toMatch(
      'a.env: line 1: This is not UTF-8 text',
    );
  });

  it('cause a warning if the list of a command has curly quotes', async () => {
    const warnings: string[] = [];
    await packContext(dockerWith({ Dockerfile: 'FROM a\nENTRYPOINT ["a “b”"]\nCMD [“c”]\n' }, warnings), '.', '');
    expect(warnings).toEqual(['WARNING: this list has curly quotes. Type a plain " in their place: CMD [“c”]']);
  });

  it('cause a warning if the name of a variable has an invisible character', async () => {
    const warnings: string[] = [];
    await readVariables(dockerWith({ 'a.env': 'A\u200b=1' }, warnings), [], ['a.env']);
    expect(warnings).toEqual(["WARNING: in a.env, the name 'A\\u200b' has an invisible character. Delete it."]);
  });
});

it('takes a no-break space in a Dockerfile as a letter where Docker does', () => {
  expect(() => parseDockerfile('FROM\u00a0node x')).toThrow('unknown instruction: FROM\u00a0node');
  expect(() => parseDockerfile('RUN a \\\u00a0\n  b c')).toThrow('line 2: unknown instruction: b');
  expect(parseDockerfile('\u00a0FROM \u3000node\u00a0')).toMatchObject([{ name: 'FROM', rest: 'node' }]);
  expect(wordsOf('내\u3000파일 /app', new Map())).toEqual(['내\u3000파일', '/app']);
  expect(pairWordsOf('A=1\u00a0B=2', new Map())).toEqual(['A=1', 'B=2']);
});
