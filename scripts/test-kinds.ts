import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './root.ts';

/** npm test runs `core`, test:all adds `rest`, and test:long runs `long`. */
export type Suite = 'core' | 'rest' | 'long';

/** What a test file may declare, each in a line `// @module-tag NAME`. vitest refuses other names. */
export const tags = [
  { name: 'core', description: 'In npm test, though its folder is not.' },
  { name: 'rest', description: 'Only in test:all, though its folder is in npm test.' },
  { name: 'long', description: 'Only in test:long. Never for a test of stored data, or of what a release offered.' },
  { name: 'also-long', description: 'Runs again in test:long, where the variable LONG is set.' },
  { name: 'isolated', description: 'Needs its own process, for example to measure its memory.' },
  { name: 'virtual-time', description: 'Puts its whole process into virtual time.' },
  { name: 'mocks', description: 'Replaces modules.' },
  { name: 'mocks-vscode', description: 'Replaces vscode, or modules of the extension.' },
  { name: 'cpu-bound', description: 'Takes seconds and never waits in real time, so it runs at a low priority.' },
  {
    name: 'whole-machine',
    description: 'Measures real time, keeps all cores busy, or needs port 80. Runs alone in test:long.',
  },
  { name: 'browser-only', description: 'A walk that opens pages without VS Code.' },
  { name: 'fixed-ports', description: 'Needs certain ports of the computer. test:long runs one such file at a time.' },
  { name: 'hours', description: 'A walk that may take three hours.', timeout: 10_800_000 },
] as const;

type Tag = (typeof tags)[number]['name'];

/** The folders of test/ for the cluster, the YAML support, the graph, and the rules for code and docs. */
const coreFolders: readonly string[] =
  'base control-plane differential docs editor/graph editor/language formats kubernetes nodes platform tidy'.split(' ');

/** The folders of test/ whose files are in the long suite, unless a tag names another. */
const longFolders: readonly string[] = ['browser', 'long'];

const tagsByFile = new Map<string, readonly string[]>();

const findFiles = (pattern: string): string[] =>
  globSync(pattern, { cwd: root })
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort();

/** True for an end-to-end test in a browser. These have a configuration of their own, and need the packaged extension. */
const isWalk = (file: string): boolean => file.startsWith('test/browser/');

/** All of vitest's files but the walks, relative to the root. */
export const findTestFiles = (): string[] => findFiles('test/**/*.test.ts').filter((file) => !isWalk(file));

/** The files of the walks, relative to the root. */
export const findWalks = (): string[] => findFiles('test/browser/*.test.ts');

/** What the command line and the results call a walk, such as `walks/first`. */
export const nameOfWalk = (file: string): string => `walks/${path.basename(file, '.test.ts')}`;

/** vitest's configuration for the walks. */
export const walksConfig = 'test/browser/vitest.config.ts';

/** The suite that a file's tag names, or else that of its folder. The core takes no file that computes for seconds. */
export function suiteOf(file: string): Suite {
  const isIn = (folder: string): boolean => file.startsWith(`test/${folder}/`);
  const tagged = (['core', 'rest', 'long'] as const).find((suite) => hasTag(file, suite));
  if (tagged !== undefined) return tagged;
  if (longFolders.some(isIn)) return 'long';
  return coreFolders.some(isIn) && !hasTag(file, 'cpu-bound') ? 'core' : 'rest';
}

/** True if npm run test:long runs a test file. */
export const isInLongSuite = (file: string): boolean => suiteOf(file) === 'long' || hasTag(file, 'also-long');

/** True if a file has one of these tags. vitest's own filter would first load the file, which takes longer than most tests. */
export function hasTag(file: string, ...names: readonly Tag[]): boolean {
  const declared: readonly string[] =
    tagsByFile.get(file) ?? readFileSync(path.join(root, file), 'utf8').match(/(?<=^\/\/ @module-tag )\S+/gm) ?? [];
  tagsByFile.set(file, declared);
  return names.some((name) => declared.includes(name));
}
