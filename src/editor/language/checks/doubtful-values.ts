import type { Scalar } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import { rangeOf } from '../documents/nodes.ts';
import { changeTo, type Problem, quote, withMeant } from '../problem.ts';
import type { FieldType } from '../schema/schema.ts';

/** The images of the lab that learners type most often. */
export const usualImages: readonly string[] = [
  ...['alpine', 'busybox', 'centos', 'debian', 'httpd', 'nginx', 'postgres', 'redis', 'ubuntu'],
  ...['curlimages/curl', 'hashicorp/http-echo', 'luksa/kubia', 'nicolaka/netshoot', 'traefik/whoami'],
];
/** Real images whose names are one letter away from those. */
const otherImages: ReadonlySet<string> = new Set(['postgrest']);

/** Warns of a string that Kubernetes accepts, but that is hardly meant. name: the field's. */
export function checkDoubtfulValue(
  node: Scalar,
  type: FieldType,
  name: string,
  text: string,
  translate: Translate,
): Problem | undefined {
  const { value } = node;
  if (typeof value !== 'string') return undefined;
  const range = rangeOf(node);
  // kubectl itself prints 1.2Gi as 1288490188800m.
  if (type.kind === 'quantity' && /(memory|storage|sizeLimit)$/.test(name) && /^\d{1,6}m$/.test(value)) {
    const message = translate(
      '{0} is {1} bytes, because "m" means a thousandth',
      value,
      Number.parseInt(value, 10) / 1000,
    );
    const meant = value.replace('m', 'Mi');
    const fix = changeTo(range, meant, translate);
    return { range, severity: 'warning', code: 'bad-value', message: withMeant(message, meant, translate), fix };
  }
  const image = name === 'image' ? imageMeant(value) : undefined;
  if (image !== undefined) {
    const message = withMeant(translate('The image {0} looks mistyped', quote(value)), image, translate);
    return { range, severity: 'warning', code: 'not-there', message, fix: changeTo(range, image, translate) };
  }
  return node.type === 'PLAIN' && value.includes(' - ') ? swallowedItem(node, text, translate) : undefined;
}

/** The image of the lab that is one typo away. A number at the end makes another name on purpose. */
function imageMeant(image: string): string | undefined {
  const [, registry = '', name = '', version = ''] =
    /^((?:docker\.io\/)?(?:library\/)?)([^:@]*)(.*)$/s.exec(image) ?? [];
  if (usualImages.includes(name) || otherImages.has(name) || /\d$/.test(name)) return undefined;
  const meant = usualImages.find((usual) => isOneTypoAway(name, usual));
  return meant === undefined ? undefined : registry + meant + version;
}

/** True if one letter is wrong, missing or too much, or if two neighbours are swapped. */
function isOneTypoAway(word: string, right: string): boolean {
  let same = 0;
  while (same < right.length && word[same] === right[same]) same++;
  const [a, b] = [word.slice(same), right.slice(same)];
  const swapped = b.charAt(1) + b.charAt(0) + b.slice(2);
  return a.slice(1) === b.slice(1) || a.slice(1) === b || a === b.slice(1) || a === swapped;
}

/** An item that is indented more than the item before it becomes a part of that one's text. */
function swallowedItem(node: Scalar, text: string, translate: Translate): Problem | undefined {
  const { start, end } = rangeOf(node);
  const found = /\n( *)- /.exec(text.slice(start, end));
  if (found === null) return undefined;
  const lineStart = start + found.index + 1;
  const dash = lineStart + (found[1] ?? '').length;
  const column = /^( *)- +$/.exec(text.slice(text.lastIndexOf('\n', start) + 1, start))?.[1];
  const edit = column === undefined ? undefined : { range: { start: lineStart, end: dash }, newText: column };
  return {
    range: { start: dash, end: dash + 1 },
    severity: 'warning',
    code: 'bad-value',
    message: translate('This line is not a separate item. YAML appends it to the string on the line above.'),
    fix: edit && { title: translate('Fix the indentation'), edits: [edit] },
  };
}
