import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { noticeOf } from '../../scripts/notice.ts';
import { copyPythonFiles } from '../../scripts/python/python-files.ts';
import { root } from '../../scripts/root.ts';
import { postgresExtensions } from '../../src/images/postgres/server/engine-events.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const python = temporaryFolder();
await copyPythonFiles(python);

/** A string that each library leaves in a binary. Some are in no binary yet, but an update may bring them. */
const signatures = {
  PostgreSQL: 'PostgreSQL',
  libxml2: 'Opening and ending tag mismatch',
  libxslt: 'xsl:template',
  ICU: 'icudt',
  OpenSSL: 'OPENSSLDIR',
  'OSSP uuid': 'This is OSSP uuid',
  Snowball: 'dsnowball_lexize',
  zlib: 'incorrect header check',
  bzip2: 'BZ2_bzCompress',
  liblzma: 'lzma_code',
  Zstandard: 'ZSTD_compress',
  liblz4: 'LZ4_compress',
  SQLite: 'sqlite3_open',
  Expat: 'expat_2',
  libffi: 'ffi_call',
  libmpdec: 'libmpdec',
  HACL: 'Hacl_Hash',
  mimalloc: 'mimalloc: ',
  hiwire: 'hiwire_',
  Oniguruma: 'invalid pattern in look-behind',
};

it.each([
  ['@electric-sql/pglite', ['dist/*.{wasm,data}', ...postgresExtensions.map((name) => `dist/${name}.tar.gz`)]],
  ['@electric-sql/pglite-tools', ['dist/*.wasm']],
  ['pyodide', ['*.wasm']],
  ['jq-wasm', ['dist/build/*.wasm']],
])('NOTICE.txt names the libraries in the binaries of %s', (name, patterns) => {
  const cwd = path.join(root, 'node_modules', name);
  const binaries = globSync(patterns, { cwd }).map((file) => {
    const bytes = readFileSync(path.join(cwd, file));
    return file.endsWith('.gz') ? gunzipSync(bytes) : bytes;
  });
  const found = Object.entries(signatures).filter(([, text]) => binaries.some((bytes) => bytes.includes(text)));
  const [named = ''] = /^It contains these programs.*/m.exec(noticeOf([`node_modules/${name}/a.js`], python)) ?? [];
  expect(found).not.toEqual([]);
  expect(found.filter(([library]) => !named.includes(library))).toEqual([]);
});

it('NOTICE.txt has each wheel, and the packages inside pip', ({ skip }) => {
  const wheels = globSync('*/*.whl', { cwd: python }).map((file) => path.basename(file));
  skip(wheels.length === 0, 'needs a package index');
  const lines = noticeOf([], python).split('\n');
  expect([...wheels, 'pip/_vendor/certifi/LICENSE'].filter((line) => !lines.includes(line))).toEqual([]);
});
