import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { descriptionPackages } from './api-descriptions.ts';
import { type Embedded, embedded } from './licences/embedded.ts';
import { root } from './root.ts';

/** Drydock's schema and its documentation come from the Kubernetes API, partly through these packages. */
const generated = { from: 'src/kubernetes/api/generated/', packages: descriptionPackages };

const heading = `Drydock contains parts of the programs below, under their licences.

It follows the API and the messages of Kubernetes (https://kubernetes.io), Copyright The Kubernetes Authors, under the Apache License 2.0, whose text is in LICENSE.
`;

/**
 * Returns the licences of all that Drydock ships as one text. inputs: the bundled files, from esbuild's metafiles.
 * pythonFolder: what copyPythonFiles has filled. Undefined for the site, which has neither Python nor PostgreSQL.
 */
export function noticeOf(inputs: Iterable<string>, pythonFolder?: string): string {
  const folders = new Set<string>();
  for (const input of inputs) {
    const sources = input.startsWith(generated.from) ? generated.packages : [packageFolder(input)];
    for (const folder of sources) if (folder !== undefined) folders.add(folder);
  }
  const isBundled = ({ packages }: Embedded) => packages.some((name) => folders.has(`node_modules/${name}`));
  return [
    heading,
    ...[...folders].sort().map(section),
    ...(pythonFolder === undefined ? embedded.filter(isBundled) : embedded).map(embeddedSection),
    ...(pythonFolder === undefined ? [] : wheelSections(pythonFolder)),
  ].join(`\n${'-'.repeat(80)}\n\n`);
}

/** The folder of a file's package: node_modules/a/node_modules/@b/c/d.js → node_modules/a/node_modules/@b/c */
function packageFolder(input: string): string | undefined {
  return /^(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(input)?.[1];
}

function section(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(path.join(root, folder, 'package.json'), 'utf8')) as {
    name: string;
    version: string;
    license?: string;
  };
  const files = readdirSync(path.join(root, folder))
    .filter((file) => /^(licen[cs]e|notice|copying)/i.test(file))
    .sort();
  if (files.length === 0 && license === undefined) throw new Error(`${folder} has no licence`);
  const texts = files.map((file) => readFileSync(path.join(root, folder, file), 'utf8').trim());
  const inside = embedded.filter(({ packages }) => packages.includes(name)).map(({ title }) => title);
  if (inside.length > 0) texts.push(`It contains these programs, whose licences follow below: ${inside.join('; ')}.`);
  return [`${name} ${version} (${license ?? 'see below'})`, ...texts].join('\n\n').concat('\n');
}

function embeddedSection({ title, packages, notice, licence }: Embedded): string {
  const texts = [notice, licence && readLicence(licence)].filter(Boolean);
  return `${[`${title}, in ${packages.join(', ')}`, ...texts].join('\n\n')}\n`;
}

/** A build without a package index has no wheels. */
function wheelSections(pythonFolder: string): readonly string[] {
  const file = path.join(pythonFolder, 'wheel-licences.json');
  if (!existsSync(file)) return [];
  const gpl = `The GNU LGPL of the Python packages above refers to this licence. The wheels contain their source.\n\n${readLicence('gpl-3')}\n`;
  return [...(JSON.parse(readFileSync(file, 'utf8')) as string[]), gpl];
}

const readLicence = (name: string): string =>
  readFileSync(path.join(import.meta.dirname, 'licences', `${name}.txt`), 'utf8').trimEnd();
