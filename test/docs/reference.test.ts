import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { usage } from '../../src/lab/cli/options.ts';

interface Contributions {
  readonly commands: readonly { readonly command: string; readonly title: string }[];
  readonly configuration: Configuration | readonly Configuration[];
}

interface Configuration {
  readonly properties: Readonly<Record<string, { readonly default: unknown }>>;
}

const read = (file: string) => readFileSync(path.join(root, file), 'utf8');
const reference = read('docs/reference.md');
const { contributes } = JSON.parse(read('package.json')) as { contributes: Contributions };
const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
const sorted = (items: readonly string[]) => [...new Set(items)].sort();

describe('The reference', () => {
  it('has every command with its titles, and no other', () => {
    const titles = ['package.nls.json', 'package.nls.ko.json'].map(
      (file) => JSON.parse(read(file)) as Record<string, string>,
    );
    const rows = contributes.commands.map(
      ({ command, title }) => `${titles.map((texts) => texts[title.slice(1, -1)]).join(' | ')} | \`${command}\``,
    );
    expect(sorted(matches(reference, /^\| (.*? \| .*? \| `drydock\.\w+`) \|/gm))).toEqual(sorted(rows));
  });

  it('has every setting with its default, and no other', () => {
    const rows = [contributes.configuration]
      .flat()
      .flatMap(({ properties }) => Object.entries(properties))
      .map(([name, setting]) => `\`${name}\` | \`${JSON.stringify(setting.default)}\``);
    expect(sorted(matches(reference, /^\| (`drydock\.\w+` \| `.*?`) \|/gm))).toEqual(sorted(rows));
  });

  it('has every command of drydock', () => {
    expect(sorted(matches(reference, /(?:^### |`)drydock ([a-z-]+)/gm))).toEqual(
      sorted(matches(usage, /^drydock ([a-z-]+)/gm)),
    );
  });
});

it('The Korean Getting started names commands and buttons as the UI does', () => {
  const labels = ['package.nls.ko.json', 'media/l10n/bundle.l10n.ko.json'].flatMap((file) =>
    Object.values(JSON.parse(read(file)) as Record<string, string>),
  );
  const notOurLabels = ['실습 환경', '+', '레슨에서 작성한 파일', '직접 작성한 파일'];
  const bold = matches(read('docs/getting-started.ko.md'), /\*\*(.+?)\*\*/g);
  expect(bold.filter((text) => !labels.includes(text) && !notOurLabels.includes(text))).toEqual([]);
});
