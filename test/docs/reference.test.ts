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

/** The text from one string up to the next place where another one stands. */
function between(text: string, start: string, end: string): string {
  const from = text.indexOf(start);
  if (from < 0) throw new Error(`"${start}" was not found`);
  return text.slice(from, text.indexOf(end, from + start.length));
}

/** The flags that a function of `drydock` gives to parseArgs. */
const parsedIn = (name: string) =>
  matches(between(read('src/lab/cli/options.ts'), `function ${name}(`, '\n}\n'), /([\w-]+)'?: \{ type:/g);
/** The flags in a tool's table. */
const declaredIn = (file: string) => matches(between(read(file), 'const flags = {', '\n};'), /^ {2}'?([\w-]+)'?:/gm);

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

  it.each([
    ['up', parsedIn('parseUpOptions')],
    ['kubeconfig', parsedIn('parseKubeconfigOptions')],
    ['etcd-env', parsedIn('parseEtcdEnvOptions')],
    ['doctor', parsedIn('parseDoctorOptions')],
    ['files', parsedIn('parseFilesOptions')],
    ['restore', declaredIn('src/tools/kubectl/restore.ts')],
    ['workflow', declaredIn('src/tools/workflow/command.ts')],
  ])('has every flag of drydock %s, and no other', (command, flags) => {
    const section = between(reference, `### drydock ${command}\n`, '\n#');
    expect(sorted(matches(section, /--([a-z][a-z-]*)/g))).toEqual(sorted(flags.filter((flag) => flag !== 'help')));
  });
});
