/**
 * The programs that are compiled into a package's WebAssembly or its loader. The packages ship no licence for them.
 * test/scripts/notice.test.ts looks for them in the binaries.
 */
export interface Embedded {
  readonly title: string;
  readonly packages: readonly string[];
  readonly notice?: string;
  /** A text file of this folder. */
  readonly licence?: string;
}

const [jq, pglite, pgDump, pyodide] = [
  'jq-wasm',
  '@electric-sql/pglite',
  '@electric-sql/pglite-tools',
  'pyodide',
] as const;
const all = [jq, pglite, pgDump, pyodide];

const mit = (title: string, packages: readonly string[], holder: string): Embedded => ({
  title,
  packages,
  notice: `Copyright (c) ${holder}`,
  licence: 'mit',
});
const mpl = (title: string, source: string): Embedded => ({
  title,
  packages: [pyodide],
  notice: `Under the Mozilla Public License 2.0 (https://mozilla.org/MPL/2.0/). Its source is at ${source}.`,
});

export const embedded: readonly Embedded[] = [
  mit('Emscripten', all, '2010-2014 Emscripten authors; Joyent, Inc. and other Node contributors'),
  { title: 'musl', packages: all, licence: 'musl' },
  {
    title: "LLVM's runtime libraries",
    packages: all,
    notice: 'Under the Apache License 2.0 (see LICENSE) with LLVM Exceptions.',
  },
  { title: 'zlib', packages: [pglite, pgDump, pyodide], licence: 'zlib' },

  { title: 'jq, with decNumber and dtoa', packages: [jq], licence: 'jq' },
  { title: 'Oniguruma', packages: [jq], notice: 'Copyright (c) 2002-2020 K.Kosako', licence: 'bsd-2-clause' },

  { title: 'PostgreSQL, with its extensions and Snowball', packages: [pglite, pgDump], licence: 'postgresql' },
  { title: 'libxml2', packages: [pglite], licence: 'libxml2' },
  { title: 'ICU', packages: [pglite], licence: 'icu' },
  {
    title: 'OpenSSL 3',
    packages: [pglite],
    notice: 'Copyright The OpenSSL Project Authors. Under the Apache License 2.0 (see LICENSE).',
  },
  { title: 'OSSP uuid', packages: [pglite], licence: 'ossp-uuid' },
  { title: 'The IANA time zone database', packages: [pglite], notice: 'In the public domain.' },
  mit('pg-protocol', [pglite], '2010 - 2021 Brian Carlson'),
  mit('tinytar', [pglite], '2016 Levko Kravets'),
  mit('async-mutex', [pglite], '2016 Christian Speckner'),

  mpl('Pyodide', 'https://github.com/pyodide/pyodide'),
  mpl('hiwire', 'https://github.com/hoodmane/hiwire'),
  {
    title: 'CPython, with Expat, libffi and libmpdec',
    packages: [pyodide],
    notice: 'Copyright (c) 2001 Python Software Foundation; All Rights Reserved. Pyodide has ported it to WebAssembly.',
    licence: 'cpython',
  },
  mit('HACL*', [pyodide], '2016-2022 INRIA, CMU and Microsoft Corporation; 2022-2023 HACL* Contributors'),
  mit('mimalloc', [pyodide], '2018-2025 Microsoft Corporation, Daan Leijen'),
  mit('Parts of uvloop', [pyodide], '2015-2021 MagicStack Inc.'),
  {
    title: 'Global Unbounded Sequences',
    packages: [pyodide],
    notice: 'Copyright (c) 2019,2020 Jeffrey Roberson',
    licence: 'bsd-2-clause',
  },
  { title: 'bzip2', packages: [pyodide], licence: 'bzip2' },
  { title: 'Zstandard', packages: [pyodide], licence: 'zstd' },
  { title: 'Parts of pyzstd', packages: [pyodide], licence: 'pyzstd' },
  { title: 'liblzma', packages: [pyodide], notice: 'In the public domain, or under the BSD Zero Clause License.' },
  { title: 'SQLite', packages: [pyodide], notice: 'In the public domain.' },
  mit('MiniLZ4', [pyodide], '2012 Pierre Curto'),
  mit('error-stack-parser and stackframe', [pyodide], '2017 Eric Wendelin and other contributors'),
];
