import { type Document, isMap, type Node, type ParsedNode, type YAMLError } from 'yaml';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import type { TextRange } from '../problem.ts';
import { stringAt } from './nodes.ts';
import { parseYaml } from './parse-yaml.ts';
import { type Purpose, purposeOf } from './purpose.ts';
import { readDocument } from './read-document.ts';
import { splitDocuments } from './split.ts';

/** A parsed YAML document. Offsets start at the document: it can move in the file without being parsed again. */
export interface ManifestDocument {
  readonly text: string;
  readonly yaml: Document.Parsed;
  /** The fields that say which object this is. Only those that are strings. */
  readonly header: ManifestHeader;
  readonly purpose: Purpose;
  /** True if the purpose is `manifest`. Only such a document is checked, and gets code lenses. */
  readonly isManifest: boolean;
  /** True if the document has anchors or aliases. Then an edit of one field can change others. */
  readonly hasAnchors: boolean;
  /** In a long document that is being edited: the field that YAML cannot read. All errors are from there. */
  readonly unread?: TextRange;
}

export interface ManifestHeader {
  readonly apiVersion?: string | undefined;
  readonly kind?: string | undefined;
  readonly name?: string | undefined;
  readonly generateName?: string | undefined;
  readonly namespace?: string | undefined;
}

/** A document with its place in the file. */
export interface PlacedDocument {
  readonly start: number;
  readonly end: number;
  readonly document: ManifestDocument;
}

/** The document as an object, as kubectl reads it. Undefined if it has an error or is no map. */
export function toObject({
  text,
  yaml,
}: Pick<ManifestDocument, 'text' | 'yaml'>): Readonly<Record<string, unknown>> | undefined {
  const read = yaml.errors.length > 0 ? undefined : readDocument(text);
  return read !== undefined && 'value' in read && isJsonObject(read.value) ? read.value : undefined;
}

/** apiVersion, kind, name and namespace of an object. */
export function headerOf(object: Readonly<Record<string, unknown>>): ManifestHeader {
  const metadata = isJsonObject(object['metadata']) ? object['metadata'] : {};
  const text = (value: unknown) => (typeof value === 'string' ? value : undefined);
  return {
    apiVersion: text(object['apiVersion']),
    kind: text(object['kind']),
    name: text(metadata['name']),
    generateName: text(metadata['generateName']),
    namespace: text(metadata['namespace']),
  };
}

/** True for a v1 List, whose items are manifests. */
export const isList = ({ apiVersion, kind }: ManifestHeader): boolean => apiVersion === 'v1' && kind === 'List';

/** Parses one document. Never throws; errors are in yaml.errors. */
export function parseManifestDocument(text: string): ManifestDocument {
  const yaml = parseYaml(text);
  const hasAnchors = /(^|[\s[{,])[&*][\w-]/.test(text);
  // The tree does not show what aliases and merges add.
  const object = hasAnchors || yaml.contents === null ? toObject({ text, yaml }) : undefined;
  return describeDocument({ text, yaml, hasAnchors }, object === undefined ? readHeader(yaml, text) : headerOf(object));
}

/** The document with another text and the tree that belongs to it. */
export function withTree(
  document: ManifestDocument,
  text: string,
  contents: Node,
  errors: readonly YAMLError[],
): ManifestDocument {
  const { yaml, hasAnchors } = document;
  yaml.contents = contents as ParsedNode;
  yaml.errors = [...errors];
  return describeDocument({ text, yaml, hasAnchors }, readHeader(yaml, text));
}

function describeDocument(
  { text, yaml, hasAnchors }: Pick<ManifestDocument, 'text' | 'yaml' | 'hasAnchors'>,
  header: ManifestHeader,
): ManifestDocument {
  const purpose = purposeOf(header, yaml.errors.length > 0 ? null : yaml.contents, text);
  return { text, yaml, hasAnchors, header, purpose, isManifest: purpose === 'manifest' };
}

/** Parses a file. Documents with unchanged text are taken from `previous` and not parsed again. */
export function parseManifestFile(text: string, previous: readonly PlacedDocument[] = []): readonly PlacedDocument[] {
  const known = new Map(previous.map((placed) => [placed.document.text, placed.document]));
  return splitDocuments(text).map((chunk) => {
    const document = known.get(chunk.text) ?? parseManifestDocument(chunk.text);
    known.delete(chunk.text); // two documents never share a tree, because an edit changes it
    return { start: chunk.start, end: chunk.end, document };
  });
}

/** The document at an offset of the file. Between two documents, the earlier one. */
export function documentAt(documents: readonly PlacedDocument[], offset: number): PlacedDocument | undefined {
  return documents.find((placed) => offset >= placed.start && offset <= placed.end);
}

function readHeader(yaml: Document.Parsed, text: string): ManifestHeader {
  const root = yaml.contents;
  if (!isMap(root)) return yaml.errors.length > 0 ? headerFromText(text) : {};
  return {
    apiVersion: stringAt(root, 'apiVersion'),
    kind: stringAt(root, 'kind'),
    name: stringAt(root, 'metadata', 'name'),
    generateName: stringAt(root, 'metadata', 'generateName'),
    namespace: stringAt(root, 'metadata', 'namespace'),
  };
}

/** Finds apiVersion and kind in a text with a syntax error, so that it still counts as a manifest. */
function headerFromText(text: string): ManifestHeader {
  const apiVersion = /^apiVersion:[ \t]+["']?([\w./-]+)/m.exec(text)?.[1];
  const kind = /^kind:[ \t]+["']?(\w+)/m.exec(text)?.[1];
  return { apiVersion, kind };
}
