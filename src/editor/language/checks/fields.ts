import { isAlias, isMap, isScalar, isSeq, type Node, type Pair, type Scalar, type YAMLMap } from 'yaml';
import { closest, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import {
  errorAt,
  isMergeKey,
  keyOf,
  keyText,
  mapsAt,
  rangeOf,
  resolved,
  stringAt,
  valueOf,
} from '../documents/nodes.ts';
import { fieldsBesidesText } from '../documents/reparse-document.ts';
import { flowOf } from '../documents/stringify.ts';
import { insertField } from '../fixes/field-edits.ts';
import { isGuessedValue, newFieldLines, newFieldValue } from '../fixes/new-field.ts';
import { type Fix, type Problem, quote, shift, type TextRange } from '../problem.ts';
import { type FieldType, findKind, type SchemaField, type SchemaSource, shortName } from '../schema/schema.ts';
import { mistyped } from '../fixes/mistyped.ts';
import { fixOldBackend } from '../fixes/old-versions.ts';
import { checkBareValue } from './bare-value.ts';
import { checkDoubtfulValue } from './doubtful-values.ts';
import { unknownKind } from './unknown-kind.ts';
import { checkValue } from './values.ts';

/** Deeper fields are not checked. The schema of CustomResourceDefinitions contains itself. */
const depthMax = 64;
/** Aliases can make a small document endless. After so many, no more are followed. */
const aliasesMax = 1000;

/** Shorter maps, in characters, are checked again: that is as quick as remembering them. */
const rememberedMin = 300;
const checked = new WeakMap<
  YAMLMap,
  {
    readonly schema: SchemaSource;
    readonly translate: Translate;
    readonly typeName: string;
    readonly start: number;
    readonly problems: readonly Problem[];
  }
>();

/**
 * Checks a manifest against the schema: unknown kind or field, wrong type, missing field, value that is not allowed.
 */
export function validateManifest(
  document: ManifestDocument,
  schema: SchemaSource,
  translate: Translate,
): readonly Problem[] {
  const root = document.yaml.contents;
  if (!isMap(root)) return [];
  const validation = new Validation(document, schema, translate);
  validation.manifest(root);
  return validation.problems;
}

class Validation {
  readonly problems: Problem[] = [];
  private aliasCount = 0;
  private readonly document: ManifestDocument;
  private readonly schema: SchemaSource;
  private readonly translate: Translate;

  constructor(document: ManifestDocument, schema: SchemaSource, translate: Translate) {
    this.document = document;
    this.schema = schema;
    this.translate = translate;
  }

  /** Checks a top-level object, or an item of a v1 List. */
  manifest(root: YAMLMap): void {
    const apiVersion = stringAt(root, 'apiVersion');
    const kind = stringAt(root, 'kind');
    if (apiVersion === undefined || kind === undefined) return;
    if (apiVersion === 'v1' && kind === 'List') {
      for (const item of mapsAt(root, 'items')) this.remember(item, 'List', () => this.manifest(item));
      return;
    }
    const known = findKind(this.schema, { apiVersion, kind });
    if (known === undefined) return this.add(unknownKind(this.document, root, this.schema, this.translate));
    const kindNode = valueOf(root, 'kind') as Scalar;
    this.fields(root, known.type, rangeOf(kindNode), 0);
    this.name(root, kindNode);
  }

  private name(root: YAMLMap, kindNode: Scalar): void {
    if (findKind(this.schema, { apiVersion: 'v1', kind: 'Pod' }) === undefined) return; // a schema without the core kinds has no ObjectMeta
    const given = valueOf(root, 'metadata');
    if ([root, given].some((map) => isMap(map) && map.items.some(({ key }) => isMergeKey(key)))) return; // it may bring the name
    const metadata = isScalar(given) && given.value === null ? undefined : given;
    if (metadata !== undefined && !isMap(metadata)) return; // this is reported as a wrong type already
    if (isMap(metadata) && (!isEmpty(valueOf(metadata, 'name')) || !isEmpty(valueOf(metadata, 'generateName')))) return;
    if (this.isMisspelt(metadata ?? root, metadata === undefined ? 'metadata' : 'name')) return;
    const key = keyOf(root, 'metadata');
    const fix = this.newName(root, metadata, String(kindNode.value));
    this.add(errorAt(key ?? kindNode, 'missing-field', this.translate('metadata.name is missing'), fix));
  }

  /** True if a map has an unknown field that was reported as a misspelling of this name. */
  private isMisspelt(map: YAMLMap, name: string): boolean {
    const places = new Set(
      this.problems
        .filter(({ code, fix }) => code === 'unknown-field' && fix?.edits[0]?.newText === name)
        .map(({ range }) => range.start),
    );
    return map.items.some(({ key }) => isScalar(key) && places.has(rangeOf(key).start));
  }

  /** Offers the value of the label app as a name, or else the kind. */
  private newName(root: YAMLMap, metadata: YAMLMap | undefined, kind: string): Fix | undefined {
    const { text } = this.document;
    if (valueOf(metadata, 'name') !== undefined) return undefined; // `name:` is there, and the user is writing the value
    const line = `name: ${flowOf(stringAt(metadata, 'labels', 'app') ?? kind.toLowerCase())}`;
    const edit =
      metadata !== undefined
        ? insertField(text, metadata, [line])
        : insertField(text, root, ['metadata:', `  ${line}`], 'kind');
    return { title: this.translate('Add {0}', line), edits: [edit] };
  }

  private value(
    given: Node | null,
    type: FieldType,
    field: SchemaField | undefined,
    name: string,
    at: TextRange,
    depth: number,
  ): void {
    if (isAlias(given) && ++this.aliasCount > aliasesMax) return;
    const node = resolved(given);
    if (node === null || depth > depthMax || (isScalar(node) && node.value === null)) return; // null is "not set"
    if (type.kind === 'object' && isMap(node)) {
      this.remember(node, type.type, () => this.fields(node, type.type, at, depth + 1));
    } else if (type.kind === 'map' && isMap(node)) {
      for (const pair of type.values.kind === 'string' ? fieldsBesidesText(node) : node.items) {
        if (this.isDirective(pair)) continue;
        if (isMergeKey(pair.key)) continue; // the merged map is checked where it is written
        this.value(pair.value as Node | null, type.values, undefined, keyText(pair), keyRange(pair) ?? at, depth + 1);
      }
    } else if (type.kind === 'array' && isSeq(node)) {
      for (const item of node.items as readonly (Node | null)[])
        if (!isMap(item) || item.items.length !== 1 || !this.isDirective(item.items[0]))
          this.value(item, type.items, field, name, isScalar(item) || isMap(item) ? firstOf(item, at) : at, depth + 1);
    } else {
      const { document, schema, translate } = this;
      const bare = isScalar(node) ? checkBareValue(node, type, name, { document, schema, translate }) : undefined;
      const doubt = isScalar(node) ? checkDoubtfulValue(node, type, name, document.text, translate) : undefined;
      this.add(bare ?? checkValue(node, type, field, name, document, translate) ?? doubt);
    }
  }

  /** Checks a map. Takes the problems of a long one that has not changed from the last time. */
  private remember(map: YAMLMap, typeName: string, check: () => void): void {
    const [start = 0, end = 0] = map.range ?? [];
    if (end - start < rememberedMin) return check();
    const before = checked.get(map);
    if (before?.schema === this.schema && before.translate === this.translate && before.typeName === typeName) {
      for (const problem of before.problems) this.problems.push(shift(problem, start - before.start));
      return;
    }
    const count = this.problems.length;
    check();
    const { schema, translate } = this;
    checked.set(map, { schema, translate, typeName, start, problems: this.problems.slice(count) });
  }

  private fields(map: YAMLMap, typeName: string, at: TextRange, depth: number): void {
    const type = this.schema.type(typeName);
    if (type === undefined || type.fields.size === 0) return; // a type without fields allows everything
    const oldBackend = typeName.endsWith('.IngressBackend') ? keyOf(map, 'serviceName') : undefined;
    if (oldBackend !== undefined) {
      const message = this.translate(
        'This is the old form of a backend. Now it is {0} and {1}.',
        'service.name',
        'service.port',
      );
      return this.add(
        errorAt(oldBackend, 'unknown-field', message, fixOldBackend(this.document.text, map, this.translate)),
      );
    }
    const given = new Set<string>();
    let merged = false;
    /** The fields that the map does not have. An unknown field may mean one of them. */
    let absent: readonly string[] | undefined;
    for (const pair of map.items) {
      if (!isScalar(pair.key) || this.isDirective(pair)) continue;
      const name = keyText(pair);
      if (isMergeKey(pair.key)) merged = true;
      else if (type.fields.has(name) || !given.has(name)) {
        given.add(name);
        const field = type.fields.get(name);
        if (field === undefined) {
          // A misspelt field counts as given, so that it is not also reported as missing.
          const meant = this.unknownField(pair.key, name, (absent ??= absentFields(map, type.fields)), typeName);
          if (meant !== undefined) given.add(meant);
        } else this.value(pair.value as Node | null, field.type, field, name, rangeOf(pair.key), depth);
      }
    }
    if (merged || this.schema.isPatch) return; // the merged map or the base may have the missing fields
    for (const field of type.fields.values()) {
      if (!field.required || given.has(field.name)) continue;
      if (field.name === 'selector' && this.schema.getsSelector) continue;
      const message = this.translate('{0} is missing', `${shortName(typeName)}.${field.name}`);
      const fix = this.newField(map, field.name);
      this.add({ range: at, severity: 'error', code: 'missing-field', message, missingField: field.name, fix });
    }
  }

  /** Kubernetes: apimachinery/pkg/util/strategicpatch. */
  private isDirective(pair: Pair | undefined): boolean {
    return (
      this.schema.isPatch === true &&
      /^\$(patch$|retainKeys$|setElementOrder\/|deleteFromPrimitiveList\/)/.test(keyText(pair))
    );
  }

  private newField(map: YAMLMap, name: string): Fix | undefined {
    const value = newFieldValue(name, map, this.document);
    if (value === undefined) return undefined;
    const line = `${name}: ${value}`;
    return {
      title: this.translate('Add {0}', line),
      edits: [insertField(this.document.text, map, newFieldLines(name, value))],
      isManual: isGuessedValue(name, value, map),
    };
  }

  /** Returns the field that is probably meant. */
  private unknownField(key: Scalar, name: string, absent: readonly string[], typeName: string): string | undefined {
    const meant = name === 'backend' && absent.includes('defaultBackend') ? 'defaultBackend' : closest(name, absent);
    const message = this.translate('{0} has no field {1}', shortName(typeName), quote(name));
    this.add(mistyped(key, 'unknown-field', message, meant, this.translate));
    return meant;
  }

  private add(problem: Problem | undefined): void {
    if (problem !== undefined) this.problems.push(problem);
  }
}

function absentFields(map: YAMLMap, fields: ReadonlyMap<string, SchemaField>): readonly string[] {
  const given = new Set(map.items.map(keyText));
  return [...fields.keys()].filter((name) => !given.has(name));
}

function firstOf(node: Node, fallback: TextRange): TextRange {
  const range = isMap(node) ? (node.items[0]?.key as Node | undefined)?.range : node.range;
  return range === null || range === undefined ? fallback : { start: range[0], end: range[1] };
}

const keyRange = (pair: Pair): TextRange | undefined => (isScalar(pair.key) ? rangeOf(pair.key) : undefined);
const isEmpty = (node: Node | undefined) =>
  node === undefined || (isScalar(node) && (node.value === null || node.value === ''));
