import type { Translate } from '../../../base/index.ts';
import { snippets } from '../../../formats/index.ts';
import { documentAt, type PlacedDocument } from '../documents/document.ts';
import { firstContentOf } from '../documents/lines.ts';
import { isToolFile } from '../documents/purpose.ts';
import { factsOf } from '../links/facts.ts';
import type { LiveObjects, Neighbourhood } from '../links/neighbourhood.ts';
import { shiftRange } from '../problem.ts';
import {
  type FieldType,
  findKind,
  formatType,
  type ResolvedPath,
  resolvePath,
  type SchemaSource,
} from '../schema/schema.ts';
import { type Cursor, findCursor } from './cursor.ts';
import { suggestOffers } from './suggest-offers.ts';
import type { Completion, Suggestion } from './suggestion.ts';
import { booleansAt, type ValueShape, writeKey, writeValue } from './written-form.ts';

export type { Completion };

interface Surroundings {
  readonly file?: string;
  readonly around?: () => Neighbourhood;
  readonly live?: LiveObjects;
}

/** The fields that the snippets use. They come right after the required ones. */
const commonFields: ReadonlySet<string> = new Set(snippets.flatMap(({ text }) => text.match(/\w+(?=:\s)/g) ?? []));

/** The suggestions for an offset of the file. None in documents that are not manifests. */
export function complete(
  documents: readonly PlacedDocument[],
  offset: number,
  schema: SchemaSource,
  translate: Translate,
  { file = '', around, live = new Map() }: Surroundings = {},
): readonly Completion[] {
  const placed = documentAt(documents, offset);
  if (placed === undefined || placed.document.purpose === 'tool') return [];
  const cursor = findCursor(placed.document.text, offset - placed.start);
  if (cursor === undefined) return [];
  // An empty document gets manifests only in a file that may be for them.
  const isOther = (other: PlacedDocument) => other !== placed && firstContentOf(other.document.text) !== undefined;
  const mayHoldManifests =
    documents.some(({ document }) => document.isManifest) || (!isToolFile(file) && !documents.some(isOther));
  if (cursor.documentIsEmpty && !mayHoldManifests) return [];
  const replace = shiftRange(cursor.replace, placed.start);
  const fixed = completionsFor(cursor, schema, translate);
  if (fixed.length > 0 || around === undefined) return fixed.map((item) => ({ ...item, replace }));
  const { document, path } = cursor;
  const [facts] = factsOf(document, schema);
  if (facts === undefined) return [];
  const context = { own: { file, start: placed.start, document, facts }, path, around, live, translate };
  return suggestOffers(cursor, schema, context).map((item) => ({ ...item, replace }));
}

function completionsFor(cursor: Cursor, schema: SchemaSource, translate: Translate): readonly Suggestion[] {
  const { apiVersion, kind } = cursor.header;
  if (cursor.position === 'value' && cursor.path.length === 1) {
    if (cursor.path[0] === 'apiVersion') return apiVersions(cursor, schema);
    if (cursor.path[0] === 'kind') return kinds(cursor, schema);
  }
  if (cursor.documentIsEmpty && !cursor.isInFlow)
    return [...manifestSnippets(translate), header(cursor, 'apiVersion'), header(cursor, 'kind')];
  const hasHeader =
    (apiVersion ?? kind) !== undefined || cursor.siblings.has('apiVersion') || cursor.siblings.has('kind');
  if (!hasHeader) return [];
  const known =
    apiVersion === undefined && cursor.path.length > 0
      ? schema.kinds.find((each) => each.kind === kind)
      : findKind(schema, cursor.header);
  if (known === undefined) {
    if (cursor.position !== 'key' || cursor.path.length > 0) return [];
    return ['apiVersion', 'kind', 'metadata']
      .filter((name) => !cursor.siblings.has(name))
      .map((name) => header(cursor, name));
  }
  const place = resolvePath(schema, known.type, cursor.path);
  if (place === undefined) return [];
  if (cursor.position === 'value') return values(cursor, place);
  if (place.type.kind === 'object') return fields(cursor, schema, place.type.type, '', translate);
  if (place.type.kind === 'array') {
    // the cursor is below a line such as `containers:`, and the dash is not written yet
    return place.type.items.kind === 'object' && cursor.dashWidth === 0 && !cursor.isInFlow
      ? fields(cursor, schema, place.type.items.type, '- ', translate)
      : [];
  }
  // after a dash in a list of plain values: only because of the placeholder, it looks like a map
  return cursor.dashWidth > 0 ? values(cursor, place) : [];
}

function apiVersions(cursor: Cursor, schema: SchemaSource): readonly Suggestion[] {
  const fitting = new Set(
    schema.kinds.filter((known) => known.kind === cursor.header.kind).map((known) => known.apiVersion),
  );
  return [...new Set(schema.kinds.filter((known) => known.isRare !== true).map((known) => known.apiVersion))]
    .filter((apiVersion) => fitting.size === 0 || fitting.has(apiVersion))
    .map((apiVersion) => ({
      ...writeValue(apiVersion, 'value', '', cursor),
      sort: `${apiVersion.includes('.') ? 1 : 0}${apiVersion}`,
    }));
}

function kinds(cursor: Cursor, schema: SchemaSource): readonly Suggestion[] {
  return schema.kinds
    .filter((known) => known.isRare !== true)
    .filter((known) => cursor.header.apiVersion === undefined || known.apiVersion === cursor.header.apiVersion)
    .map((known) => ({
      ...writeValue(known.kind, 'kind', known.apiVersion, cursor),
      sort: `${snippets.some(({ kind }) => kind === known.kind) ? 0 : 1}${known.kind}`,
      documents: { type: known.type },
    }));
}

function header(cursor: Cursor, name: string): Suggestion {
  return {
    ...writeKey(name, name === 'metadata' ? 'map' : 'scalar', cursor),
    detail: name === 'metadata' ? 'ObjectMeta' : 'string',
    sort: `0${name}`,
  };
}

function manifestSnippets(translate: Translate): readonly Suggestion[] {
  return snippets.map((snippet) => ({
    label: snippet.kind,
    kind: 'snippet',
    detail: translate('A whole manifest: {0}', snippet.kind),
    insert: snippet.text,
    sort: `1${snippet.kind}`,
  }));
}

function fields(
  cursor: Cursor,
  schema: SchemaSource,
  typeName: string,
  prefix: string,
  translate: Translate,
): readonly Suggestion[] {
  const type = schema.type(typeName);
  if (type === undefined) return [];
  const isRoot = cursor.path.length === 0;
  return [...type.fields.values()]
    .filter((field) => !cursor.siblings.has(field.name) && !(isRoot && field.name === 'status'))
    .map((field) => ({
      ...writeKey(field.name, shapeOf(field.type), cursor, prefix),
      detail: `${formatType(field.type)}${field.required ? ` · ${translate('required')}` : ''}`,
      sort: `${field.required || field.name === 'name' ? 0 : commonFields.has(field.name) ? 1 : 2}${field.name}`,
      documents: { type: typeName, field: field.name },
    }));
}

function shapeOf({ kind }: FieldType): ValueShape {
  if (kind === 'array') return 'list';
  return kind === 'object' || kind === 'map' ? 'map' : 'scalar';
}

function values(cursor: Cursor, { type, field }: ResolvedPath): readonly Suggestion[] {
  const known = type.kind === 'boolean' ? booleansAt(cursor) : type.kind === 'string' ? (field?.values ?? []) : [];
  return known.map((value, index) => ({
    ...writeValue(value, 'value', field?.name ?? '', cursor),
    sort: String(index).padStart(3, '0'),
  }));
}
