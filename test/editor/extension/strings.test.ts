import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import { addOnAdvice } from '../../../src/base/index.ts';
import { commandIds } from '../../../src/editor/extension/command-ids.ts';

const readJson = (file: string) => JSON.parse(readFileSync(path.join(root, file), 'utf8')) as Record<string, unknown>;
const files = (folder: string): string[] =>
  readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => path.join(folder, file));

/** English texts that code hands to a translating function: a literal in the first place. */
function textsIn(folder: string, call: RegExp): readonly string[] {
  return files(folder).flatMap((file) =>
    [...readFileSync(path.join(root, file), 'utf8').matchAll(call)].map((match) =>
      (match[1] ?? '').replaceAll("\\'", "'").replaceAll('\\n', '\n'),
    ),
  );
}

describe('what users read', () => {
  const korean = readJson('media/l10n/bundle.l10n.ko.json') as Record<string, string>;
  const english = new Set([
    ...Object.values(addOnAdvice),
    ...textsIn('src/editor/extension', /\bt\('((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/extension', /\btext\('((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/lessons', /\bmissing\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/extension', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/kubernetes/health', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/lessons', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/tools/why', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/images/add-ons', /\bt\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/lab/cluster', /\bt\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/graph', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/dashboard', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/traces', /\bmessage\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('src/editor/language', /\btranslate\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('webview', /\btranslate\(\s*'((?:\\'|[^'])*)'/g),
    ...textsIn('webview', /\blabel: '((?:\\'|[^'])*)'/g),
  ]);

  it('is all there in Korean', () => expect([...english].filter((text) => !Object.hasOwn(korean, text))).toEqual([]));
  it('keeps its placeholders', () => {
    const placeholders = (text: string) => [...new Set(text.match(/\{\d+\}/g))].sort().join();
    expect(
      Object.entries(korean).filter(([text, translation]) => placeholders(text) !== placeholders(translation)),
    ).toEqual([]);
  });
  it('has both forms of a Korean particle after a value', () =>
    expect(
      Object.values(korean).filter((text) => /\}[’”]?(이라|가|이|을|를|은|는|와|과|로|으로)(?=[ .,?는고])/.test(text)),
    ).toEqual([]));
  it('has the same keys in both languages of the manifest, and each is used', () => {
    const keys = Object.keys(readJson('package.nls.json'));
    expect(Object.keys(readJson('package.nls.ko.json'))).toEqual(keys);
    const used = new Set(
      [...readFileSync(path.join(root, 'package.json'), 'utf8').matchAll(/"%([\w.]+)%"/g)].map(
        (match) => match[1] ?? '',
      ),
    );
    expect([...used].sort()).toEqual([...keys].sort());
  });
});

describe('the manifest', () => {
  it('names every command that the extension has, and no other', () => {
    const { contributes } = readJson('package.json') as {
      readonly contributes: { readonly commands: readonly { readonly command: string }[] };
    };
    expect(contributes.commands.map(({ command }) => command).sort()).toEqual([...commandIds].sort());
  });
});
