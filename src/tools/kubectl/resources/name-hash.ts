import { encodeText } from '../../../base/index.ts';
import { sha256 } from '../../../platform/index.ts';
import { toCompactJson } from '../../../formats/index.ts';

const letters: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };

/** The name with a short hash of the contents at its end, for --append-hash. Kubernetes: kubectl/pkg/util/hash. */
export function withHash(name: string, contents: Readonly<Record<string, unknown>>): string {
  const hex = sha256(encodeText(toCompactJson({ ...contents, name }))).slice(0, 10);
  return `${name}-${hex.replace(/[013ae]/g, (letter) => letters[letter] as string)}`;
}
