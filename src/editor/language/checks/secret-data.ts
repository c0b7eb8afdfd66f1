import { isMap, isScalar, isSeq, type Scalar, type YAMLMap } from 'yaml';
import { decodeBase64, encodeBase64, encodeText, type Translate } from '../../../base/index.ts';
import { isList, type ManifestDocument } from '../documents/document.ts';
import { keyText, rangeOf, stringAt, valueOf } from '../documents/nodes.ts';
import { readableSecretValue } from '../documents/secret-value.ts';
import { flowOf } from '../documents/stringify.ts';
import { type DataEntry, moveToStringData } from '../fixes/string-data.ts';
import type { NodePath } from '../links/follow-path.ts';
import { type Fix, type Problem, quote } from '../problem.ts';

/** Larger documents are only checked by the API server. */
const charactersMax = 64 * 1024;
/** Keys of files, which end in a newline without harm. */
const fileKeys =
  /^(auth|users|known_hosts|authorized_keys)$|htpasswd|\.(conf|cnf|cfg|ini|env|properties|ya?ml|json|toml|xml|html|sh|sql|pub|pgpass|\w*rc)$/;
/** A pipeline or a template puts the real value there. */
const placeholder = /^\$(\{.+\}|\(.+\)|[A-Z_][A-Z_\d]*)$|^\{\{.+\}\}$|^<path:.+>$/;

/** Finds plain text and trailing newlines in the `data` of Secrets. No message quotes a value. */
export function findSecretProblems(document: ManifestDocument, translate: Translate): readonly Problem[] {
  const { header, yaml, text } = document;
  if ((header.kind !== 'Secret' && !isList(header)) || text.length > charactersMax) return [];
  const check = (root: unknown, path: NodePath): readonly Problem[] =>
    isMap(root) && stringAt(root, 'kind') === 'Secret' && stringAt(root, 'apiVersion') === 'v1'
      ? checkSecret(document, root, path, translate)
      : [];
  const items = valueOf(yaml.contents, 'items');
  return isSeq(items) ? items.items.flatMap((item, index) => check(item, ['items', index])) : check(yaml.contents, []);
}

function checkSecret(
  document: ManifestDocument,
  secret: YAMLMap,
  path: NodePath,
  translate: Translate,
): readonly Problem[] {
  const entries = entriesOf(secret);
  const plain = entries.filter(isPlainText);
  const move = moveToStringData(document, secret, path, plain, translate);
  const name = stringAt(secret, 'metadata', 'name') ?? '';
  return [
    ...plain.map((entry) => plainTextProblem(entry, move, translate)),
    ...entries.flatMap((entry) => trailingNewline(entry, name, translate) ?? []),
  ];
}

function entriesOf(secret: YAMLMap): readonly DataEntry[] {
  const data = valueOf(secret, 'data');
  return (isMap(data) ? data.items : []).flatMap((pair) => {
    const node = pair.value;
    // With `!!binary`, the value is not what is written.
    if (!isScalar(node) || node.value === null || node.tag?.endsWith('binary')) return [];
    const written = typeof node.value === 'string' ? node.value : (node.source ?? String(node.value));
    const bytes = typeof node.value === 'string' ? decodeBase64(written) : undefined;
    return placeholder.test(written) ? [] : { key: keyText(pair), node, written, bytes };
  });
}

/** `test1234` is valid base64 by chance. A real binary key is longer or padded, and 40% of its letters are capitals. */
function isPlainText({ written, bytes }: DataEntry): boolean {
  if (bytes === undefined) return true;
  if (written.length > 64 || written.includes('=') || readableSecretValue(bytes) !== undefined) return false;
  return written.length <= 16 || written.replace(/[^A-Z]/g, '').length <= written.length / 6;
}

function plainTextProblem(
  { key, node, written, bytes }: DataEntry,
  move: Fix | undefined,
  translate: Translate,
): Problem {
  // The value may also be base64 that was cut short, so Fix all leaves it alone.
  const encode = { ...encodedAs(node, written, translate('Encode the value in {0}', 'base64')), isManual: true };
  const about = { range: rangeOf(node), fix: move === undefined ? encode : { ...move, alternative: encode } };
  const values = [quote(key), 'base64', 'stringData'];
  if (bytes === undefined) {
    const message = translate('The value of {0} is not {1}. Plain text belongs in {2}.', ...values);
    return { ...about, severity: 'error', code: 'rule', message };
  }
  const message = translate(
    'The value of {0} looks like plain text. Kubernetes decodes it as {1}, so the program gets unreadable bytes. Plain text belongs in {2}.',
    ...values,
  );
  return { ...about, severity: 'warning', code: 'will-fail', message };
}

function trailingNewline({ key, node, bytes }: DataEntry, secret: string, translate: Translate): Problem | undefined {
  if (bytes?.at(-1) !== 0x0a || fileKeys.test(key)) return undefined;
  const line = /^(?!\{\s*")([^\r\n]+)\r?\n$/.exec(readableSecretValue(bytes) ?? '')?.[1];
  if (line === undefined) return undefined;
  const message = [
    translate('The value of “{0}” in the Secret {1} ends in a newline.', key, secret),
    translate('The program gets it as a part of the value. {0} adds one, and {1} does not.', 'echo', 'echo -n'),
  ].join(' ');
  const fix = encodedAs(node, line, translate('Remove the newline from the value'));
  return { range: rangeOf(node), severity: 'warning', code: 'will-fail', message, fix };
}

function encodedAs(node: Scalar, value: string, title: string): Fix {
  return { title, edits: [{ range: rangeOf(node), newText: flowOf(encodeBase64(encodeText(value))) }] };
}
