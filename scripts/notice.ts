import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { descriptionPackages } from './api-descriptions.ts';
import { root } from './root.ts';

/** Drydock's schema and its documentation come from the Kubernetes API, partly through these packages. */
const generated = { from: 'src/kubernetes/api/generated/', packages: descriptionPackages };

const heading = `Drydock contains parts of the programs below, under their licences.

It follows the API and the messages of Kubernetes (https://kubernetes.io), Copyright The Kubernetes Authors, under the Apache License 2.0, whose text is in LICENSE.
`;

/** The package pyodide has no file with its licence. */
const pythonText = `Pyodide is under the Mozilla Public License 2.0 (https://mozilla.org/MPL/2.0/). Its source is at https://github.com/pyodide/pyodide.

It contains CPython, Copyright (c) 2001 Python Software Foundation; All Rights Reserved, under the PSF License (https://docs.python.org/3/license.html).

python/pip.zip and each wheel in python/drydock-wheels contain their own licence and source.`;

/** Returns the licences of all bundled packages as one text. inputs: the bundled files, from esbuild's metafiles. */
export function noticeOf(inputs: Iterable<string>): string {
  const folders = new Set<string>();
  for (const input of inputs) {
    const sources = input.startsWith(generated.from) ? generated.packages : [packageFolder(input)];
    for (const folder of sources) if (folder !== undefined) folders.add(folder);
  }
  return [heading, ...[...folders].sort().map(section)].join(`\n${'-'.repeat(80)}\n\n`);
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
  // The package has only the licence of its JavaScript.
  if (name === 'jq-wasm') texts.push(readFileSync(path.join(root, 'scripts', 'jq-licences.txt'), 'utf8').trim());
  if (name === 'pyodide') texts.push(pythonText);
  return [`${name} ${version} (${license ?? 'see below'})`, ...texts].join('\n\n').concat('\n');
}
