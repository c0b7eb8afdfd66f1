import path from 'node:path';
import { readTypedLine } from '../../../../formats/index.ts';

/** A command reads whole folders if it has one word of each list. */
const folderTools = ['docker', 'podman', 'docker-compose', 'kubectl', 'helm'];
const folderWords = [
  'build',
  'up',
  '-f',
  '--filename',
  '-k',
  'kustomize',
  'install',
  'upgrade',
  'template',
  'lint',
  'package',
];
const wordsMax = 200;

/** Guesses from its words which of some files a command line reads. It runs in `folder`. Paths are absolute. */
export function filesNamedBy(commandLine: string, folder: string, files: readonly string[]): readonly string[] {
  const words = readTypedLine(commandLine)
    .flatMap((command) => [...command.words, ...command.redirections])
    .slice(0, wordsMax)
    .flatMap((word) => (word.includes('=') ? [word, ...word.split('=')] : word))
    .map((word) => word.replace(/^@/, ''))
    .filter((word) => word !== '');
  const hasOneOf = (some: readonly string[]) => some.some((word) => words.includes(word));
  const readsFolders = hasOneOf(folderTools) && hasOneOf(folderWords);
  const named = hasOneOf(['compose', 'docker-compose']) ? [...words, '.'] : words;
  return files.filter((file) =>
    named.some((word) => {
      const below = path.relative(path.resolve(folder, word), file);
      return below === '' || (readsFolders && below.split(path.sep)[0] !== '..' && !path.isAbsolute(below));
    }),
  );
}
