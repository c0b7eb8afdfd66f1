import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import { commandIds } from '../../../src/editor/extension/command-ids.ts';

const readJson = (file: string) => JSON.parse(readFileSync(path.join(root, file), 'utf8')) as Record<string, unknown>;

describe('what users read', () => {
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
