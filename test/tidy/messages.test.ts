import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import {
  addOnAdvice,
  createServerTranslator,
  createTranslate,
  inEnglish,
  isServerKey,
  serverKeySuffix,
} from '../../src/base/index.ts';
import { korean } from '../../src/base/korean.ts';
import { messageKeys, undeclaredHints } from '../support/message-keys.ts';
import { readSourceFiles } from '../support/source-files.ts';

/** Where our own words stay English. docs/terminal.md says so. */
const englishPaths: Readonly<Record<string, RegExp>> = {
  'has tests of its own': /^(?:webview|src\/editor|src\/why)\//,
  'descriptions of fields and metrics': /^src\/kubernetes\/api\/lab\/|\/(?:definition|metrics|help)\.ts$/,
  'the log of drydock up':
    /^src\/(?:platform|lab\/cli)\/|\/cluster\/(?:host|check-encryption|cluster-setup|external-etcd)\.ts$|\/cluster\/migrations\/|\/lab-kubeconfig\.ts$/,
  'logs and pages of add-ons':
    /^src\/add-ons\/(?!argo-cd\/(?:controller|repo-server)\/)|^src\/images\/(?:prometheus|shared|agnhost)\//,
  'files in images': /^src\/images\/catalog\//,
  "errors that the user's code catches": /^src\/images\/nodejs\/preload\//,
  'drawn by columns': /^src\/linux\/commands\/vi\//,
};

/** The same for single lines: banners, bodies of responses, files, help, and patterns. */
const englishLines: readonly string[] = [
  "The lab keeps etcd's keys outside",
  "The lab's etcd serves only gRPC",
  "did you mean|this lab's registry",
  'The lab computes at most',
  '(?:drydock|hint)',
  'inBoth(',
  "`the lab's Python ",
  'from PGlite',
  'Redis is starting',
  'built-in buildx',
  'KUBE_EDITOR=',
  "the lab's nodes are simulated",
];

const sources = readSourceFiles('src', 'webview');
const pythonSources = globSync('src/**/*.py', { cwd: root }).map((file) => ({
  path: file,
  text: readFileSync(path.join(root, file), 'utf8'),
}));
const keys = new Set([...Object.values(addOnAdvice), ...[...sources, ...pythonSources].flatMap(messageKeys)]);
const placeholdersOf = (text: string): string => [...new Set(text.match(/\{\d+\}/g))].sort().join();

describe('the Korean bundle', () => {
  it('has each text of the source', () => {
    expect(keys.size).toBeGreaterThan(3000);
    expect([...keys].filter((key) => !Object.hasOwn(korean, key))).toEqual([]);
  });

  it('is bypassed by no hint', () => {
    const checked = sources.filter((source) => !Object.values(englishPaths).some((paths) => paths.test(source.path)));
    const hints = checked.flatMap((source) => undeclaredHints(source).map((line) => `${source.path}: ${line}`));
    expect(hints.filter((hint) => !englishLines.some((words) => hint.includes(words)))).toEqual([]);
  });

  it.each([
    ["warn('hint: Add -y.')", [], 1],
    ['refuse(400, `the lab has no ${name}`)', [], 1],
    ['errors.t("hint: Don\'t.\\n")', ["hint: Don't.\n"], 0],
    ["serverText(\n  'the lab has no {0}', name)", ['the lab has no {0}/server'], 0],
  ])('would notice the new hint %j', (text, needed, undeclared) => {
    const source = { path: 'src/tools/new.ts', text };
    expect([messageKeys(source), undeclaredHints(source).length]).toEqual([needed, undeclared]);
  });

  it('keeps the placeholders', () =>
    expect(Object.entries(korean).filter(([key, text]) => placeholdersOf(key) !== placeholdersOf(text))).toEqual([]));

  it('has both forms of a particle after a value', () =>
    expect(
      Object.values(korean).filter((text) => /\}[’”]?(이라|가|이|을|를|은|는|와|과|로|으로)(?=[ .,?는고])/.test(text)),
    ).toEqual([]));
});

describe('a server text', () => {
  const serverKeys = Object.keys(korean).filter(isServerKey);
  const translate = createServerTranslator(korean);

  it('is declared by the source, and has Korean', () => {
    expect(serverKeys.length).toBeGreaterThan(500);
    expect(serverKeys.filter((key) => !keys.has(key) || !/[가-힣]/.test(korean[key] ?? ''))).toEqual([]);
  });

  it("is found again with its values, also between the original's words and in a terminal", () => {
    const values = ['v1.36', 'node-1', 'web', 'nginx:1.27'];
    const printed = (text: string): string => `Error: ${text}\nnext`.replaceAll('\n', '\r\n');
    const found = serverKeys.map((key) =>
      translate(
        printed(inEnglish(key.slice(0, key.lastIndexOf('/')), ...values)),
        key.endsWith(serverKeySuffix) ? 'server' : 'workflow',
      ),
    );
    expect(found).toEqual(serverKeys.map((key) => printed(createTranslate(korean)(key, ...values))));
  });

  it.each([
    ["The version '2' was not found.", ['workflow']],
    ["the lab's sample 12 refused by the lab", ['server', 'workflow']],
    ['Eating is not supported in this lab', ['server', 'workflow']],
    ['web-1 | drydock: apt has no lists of packages. Run apt-get update first.', ['program', 'server', 'workflow']],
    ["Drydock's built-in helm does not have plugins", ['program', 'server', 'workflow']],
    ["awk: this lab's awk has no getline", ['program', 'server', 'workflow']],
  ])('is looked for only where it can appear: %s', (text, expected) => {
    const textSources = ['program', 'server', 'workflow'] as const;
    expect(textSources.filter((source) => translate(text, source) !== text)).toEqual(expected);
  });

  it('is translated inside another', () =>
    expect(
      translate(
        'drydock: With real Docker this would stop at a question if other packages had to change. Add -y.',
        'program',
      ),
    ).toBe('drydock: 실제 도커에서는 다른 패키지도 바꿔야 할 때 확인 질문에서 멈춥니다. -y를 붙이세요.'));

  it.each([
    'Did you mean this?',
    'Bind for 0.0.0.0:8080 failed: port is already allocated',
    'Delete it.',
    'it has no effect in the label',
    'error: 이(가) {0} $&',
    'the lab keeps '.repeat(5000),
  ])('is not seen in other words: %#', (text) => expect(translate(text, 'workflow')).toBe(text));
});
