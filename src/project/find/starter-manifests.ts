import { crc32c, encodeText } from '../../base/index.ts';
import { fillSnippet, readYaml } from '../../formats/index.ts';

/** Leaves room in 63 characters for a prefix, and for the suffixes of a pod's name. */
const nameLengthMax = 40;

/** A Deployment and a Service, from the editor's snippets. A NodePort opens on the computer, and never clashes. */
export function starterManifests(name: string, image: string, port: number): string {
  return [
    fillSnippet('Deployment', [name, 1, name, image, port]),
    `${fillSnippet('Service', [name, name, port, port])}  type: NodePort\n`,
  ].join('---\n');
}

/** Turns any text into a name that is valid for a Service and an image, and needs no quotes in YAML. */
export function validNameOf(text: string): string {
  const plain = text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  const words =
    plain
      .match(/[a-z0-9]+/g)
      ?.join('-')
      .slice(0, nameLengthMax)
      .replace(/-$/, '') ?? '';
  // Two names in another script must not become the same.
  const hasLostLetters = /(?![a-z0-9])[\p{L}\p{N}]/u.test(plain);
  const mark = hasLostLetters ? crc32c(encodeText(plain)).toString(16).padStart(8, '0').slice(0, 4) : '';
  const isUsable = /^[a-z]/.test(words) && words !== 'kubernetes' && readYaml(words) === words;
  return [isUsable ? '' : 'app', words, mark].filter(Boolean).join('-');
}
