// Writes which of the lab's packages each release of Debian has. Each file is a plain `Packages` list of main on amd64.
// Usage: node scripts/record-debian-names.ts 11=FILE 12=FILE 13=FILE
import { readFileSync, writeFileSync } from 'node:fs';
import { isRecordedName } from '../src/images/apt-apk-yum/packages.ts';

const relations = /^(?:Provides|Depends|Pre-Depends|Recommends|Suggests|Conflicts|Breaks|Replaces|Enhances)$/;

const lists = process.argv.slice(2).map((argument) => {
  const [major, file = ''] = argument.split('=');
  return { release: Number(major) * 100, ...readList(file) };
});
const names = new Set(lists.flatMap(({ available, mentioned }) => [...available, ...mentioned]));

const namesByReleases = new Map<string, string[]>();
for (const name of [...names].filter(isRecordedName).sort()) {
  const available = lists.filter((list) => list.available.has(name)).map(({ release }) => release);
  const mentioned = lists.filter((list) => list.mentioned.has(name)).map(({ release }) => release);
  const key = JSON.stringify({ available, mentioned: mentioned.filter((release) => !available.includes(release)) });
  if (!namesByReleases.has(key)) namesByReleases.set(key, []);
  namesByReleases.get(key)?.push(name);
}

const groups = [...namesByReleases].map(([key, own]) => ({
  ...JSON.parse(key),
  names: own.join(' ').match(/\S.{0,108}(?= |$)/g),
}));
const table = { releases: lists.map(({ release }) => release), groups };
writeFileSync(
  new URL('../src/images/apt-apk-yum/debian-names.json', import.meta.url),
  `${JSON.stringify(table, null, 2)}\n`,
);

/** apt installs a package by its name, or by a name that it alone provides. */
function readList(file: string): { readonly available: ReadonlySet<string>; readonly mentioned: ReadonlySet<string> } {
  const available = new Set<string>();
  const mentioned = new Set<string>();
  const providers = new Map<string, Set<string>>();
  let current = '';
  for (const [, field = '', value = ''] of readFileSync(file, 'utf8').matchAll(/^([\w-]+): (.*)/gm)) {
    if (field === 'Package') {
      current = value;
      available.add(value);
    }
    if (!relations.test(field)) continue;
    for (const [, name = ''] of value.matchAll(/(?:^|[,|] )([^ ,:]+)/g)) {
      mentioned.add(name);
      if (field === 'Provides') providers.set(name, (providers.get(name) ?? new Set<string>()).add(current));
    }
  }
  for (const [name, own] of providers) if (own.size === 1) available.add(name);
  return { available, mentioned };
}
