// PGlite's C library is musl, whose strcoll compares bytes in every locale. This gives a backend glibc's order.
import type { PGlite } from '@electric-sql/pglite';
import type { WasmModule } from './engine-internals.ts';
import { compareAsGlibc } from './glibc-order.ts';
import { addresses, layouts } from './pglite-addresses.ts';

/** Replaces PostgreSQL's strncoll_libc. Do this before the backend uses an index on text. */
export function sortAsGlibc(pglite: PGlite): void {
  const wasm = pglite.Module as unknown as WasmModule;
  const read = (address: number): number => wasm.HEAPU32[address >>> 2] ?? 0;
  // A length of -1 means that the text ends with a zero.
  const bytesAt = (at: number, length: number) =>
    wasm.HEAPU8.subarray(at, length < 0 ? wasm.HEAPU8.indexOf(0, at) : at + length);
  // A backend frees no locale.
  const isBytewise = new Map<number, boolean>();

  const compare = (one: number, oneLength: number, other: number, otherLength: number, locale: number): number => {
    if (!isBytewise.has(locale)) {
      const category = read(read(locale + layouts.localeOfLibc) + layouts.localeCollation);
      isBytewise.set(locale, category === 0 || wasm.UTF8ToString(category + layouts.localeName).startsWith('C.'));
    }
    const order = isBytewise.get(locale) ? Buffer.compare : compareAsGlibc;
    return order(bytesAt(one, oneLength), bytesAt(other, otherLength));
  };
  wasm.HEAPU32[addresses.collate_methods_libc >>> 2] = wasm.addFunction(compare, 'iiiiii');
}
