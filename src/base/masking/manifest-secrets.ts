// Finds the values of the Secrets in a file that a user has written. The file may not parse, may lack a `---`, or may
// have a mistyped key. So in a document with a Secret, a value is hidden unless its place is known to be public.
import { decodeBase64 } from '../base64.ts';
import { decodeText } from '../text.ts';
import { type DocumentKinds, dataKey, findPlaces, type Place, secretKind } from './manifest-places.ts';
import { readQuoted, type Value } from './read-value.ts';
import { matchAt, type Span, skipAt } from './spans.ts';
import { type OutlineNode, readOutline, yamlKey } from './yaml-outline.ts';

const documentStart = /^(?=---(?:\s|$))/m;
const kindField = /\bkind["']?[ \t]{0,40}[:=][ \t]{0,40}["']?(\w+)/gi;
const secretField = /string_?data|\bOpaque\b/i;
/** `${A}` for envsubst, and `{{ .Values.a }}` for Helm. */
const reference = /^(?:\$\{[A-Z_][A-Z\d_]*\}|\{\{[ \w.|-]*\}\})$/;
/** `*name`, also as a merge key's value. */
const alias = /^(?:<<: *)?\*(\S+)$/;
/** Looks back from a comment's text. */
const ownLine = /(?<=(?:^|\n)[ \t]{0,200}#)/y;
const publicInComment = /^(?:apiVersion|kind|type|name|namespace): [\w./-]+$/;

const isHidden = (place: Place | undefined): boolean => place === 'secret' || place === 'encoded' || place === 'note';

/** The values of a manifest's Secrets, and the comments around them. Keys stay. The lines must end with `\n`. */
export function findManifestSecrets(text: string): readonly Span[] {
  const documents = text.split(documentStart).map((each) => ({ text: each, ...kindsOf(each) }));
  let offset = 0;
  return documents.flatMap((document, at) => {
    const spans = findInDocument(document.text, document, documents[at + 1]?.hasSecret === true);
    const moved = spans.map((span) => ({ ...span, start: span.start + offset, end: span.end + offset }));
    offset += document.text.length;
    return moved;
  });
}

function kindsOf(text: string): DocumentKinds {
  const kinds = Array.from(text.matchAll(kindField), ([, kind = '']) => kind.toLowerCase());
  return {
    hasSecret: kinds.some((kind) => secretKind.test(kind)) || secretField.test(text),
    hasConfigMap: kinds.includes('configmap'),
    hasKind: kinds.length > 0,
  };
}

function findInDocument(text: string, kinds: DocumentKinds, isAboveSecret: boolean): readonly Span[] {
  const nodes = readOutline(text);
  const values = findValues(nodes, findPlaces(nodes, kinds));
  const hidesAllComments = kinds.hasSecret || !kinds.hasKind || values.length > 0;
  const lastComments = isAboveSecret ? nodes.slice(nodes.findLastIndex(({ type }) => type !== 'comment') + 1) : [];
  const spans = [...values, ...findInComments(text, hidesAllComments ? nodes : lastComments)];
  // Without a kind, the values may be ordinary words of another program's file.
  return kinds.hasSecret || kinds.hasKind ? spans : spans.map((span) => ({ ...span, secrets: [] }));
}

/** The scalars in hidden places, and those that an alias brings into one. */
function findValues(nodes: readonly OutlineNode[], places: Map<OutlineNode, Place>): readonly Span[] {
  const anchors = new Set(nodes.flatMap(({ anchor }) => anchor?.content.slice(1) ?? []));
  const aliasOf = ({ type, value }: OutlineNode): string | undefined => {
    const name = type === 'scalar' ? alias.exec(value.content)?.[1] : undefined;
    return name !== undefined && anchors.has(name) ? name : undefined;
  };

  const aliased = new Set(nodes.flatMap((node) => (isHidden(places.get(node)) && aliasOf(node)) || []));
  const brought = new Set<OutlineNode | undefined>();
  return nodes.flatMap((node) => {
    const { type, value, anchor, parent } = node;
    const isAliased = anchor !== undefined && aliased.has(anchor.content.slice(1));
    if (isAliased || brought.has(parent)) brought.add(node);
    const place = brought.has(node) && places.get(node) !== 'encoded' ? 'secret' : places.get(node);
    if (!isHidden(place)) return [];
    // An anchor without an alias is a password that starts with `&`.
    if (anchor !== undefined && !isAliased) return spanOf(anchor, place);
    const isValue = type === 'scalar' && value.content !== '' && !reference.test(value.content) && !aliasOf(node);
    return isValue ? spanOf(value, place) : [];
  });
}

/** Of a field that is commented out, the key stays. So do the kind and name of an object, unless they may be data. */
function findInComments(text: string, nodes: readonly OutlineNode[]): readonly Span[] {
  let isInData = false;
  const noteKey = (key: string): void => {
    isInData = dataKey.test(key) || (isInData && !/^(?:apiVersion|kind|metadata)$/.test(key));
  };
  return nodes.flatMap(({ type, value }): Span | Span[] => {
    if (type === 'key') noteKey(value.content);
    if (type !== 'comment' || /^[\s#-]*$/.test(value.content)) return [];
    const { start, end } = value;
    const field = matchAt(ownLine, text, start) && matchAt(yamlKey, text, skipAt(/[ \t#-]*/y, text, start));
    if (!field) return { start, end };

    const [whole, key = ''] = field;
    noteKey(key);
    const at = Math.min(end, field.index + whole.length);
    const content = text.slice(at, end);
    if (/^[|>]?-?$/.test(content) || (!isInData && publicInComment.test(`${key}: ${content}`))) return [];
    if (!isInData || /\s/.test(content)) return { start: at, end };
    return spanOf({ start: at, end, next: end, content: readQuoted(content, 0)?.content ?? content }, 'secret');
  });
}

function spanOf({ start, end, content }: Value, place: Place | undefined): Span {
  const bytes = decodeBase64(content);
  const secrets = place === 'note' ? [] : [content, bytes ? decodeText(bytes) : ''];
  return { start, end, value: (place === 'encoded' && bytes) || content, secrets };
}
