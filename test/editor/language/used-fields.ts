import { readdirSync, readFileSync } from 'node:fs';
import { snippets } from '../../../src/formats/index.ts';
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { root } from '../../../scripts/root.ts';
import { type FieldType, findKind, type SchemaSource } from '../../../src/editor/language/schema/schema.ts';
import { withFields } from '../../../src/editor/practice/fields.ts';
import { fromSketch } from '../../../src/editor/practice/sketch.ts';
import { builtinResources } from '../../../src/kubernetes/api/index.ts';

/** A field, by the full name of the type that has it. */
export interface UsedField {
  readonly type: string;
  readonly field: string;
}

/** A manifest or a part of one. kind: any name that kubectl takes. */
interface Use {
  readonly kind: string;
  readonly apiVersion?: string;
  readonly value: unknown;
}

/** The fields in the manifests, edits, patches and `kubectl explain` lines of the course, practice and the snippets. */
export async function findUsedFields(schema: SchemaSource): Promise<readonly UsedField[]> {
  const catalog = await readPracticeCatalog();
  const files = readdirSync(path.join(root, 'lessons'), { recursive: true, encoding: 'utf8' });
  const read = (pattern: RegExp): readonly string[] =>
    files.filter((file) => pattern.test(file)).map((file) => readFileSync(path.join(root, 'lessons', file), 'utf8'));
  const uses: readonly Use[] = [
    ...usesIn(read(/^(?!practice).*\.ya?ml$/).map(parseLoosely)),
    ...usesIn(read(/\b(en|ko)\.md$/).map((text) => text.split(/```\w*/))),
    ...usesIn(catalog),
    ...usesIn(snippets.map(({ text }) => text.replace(/\$\{\d[^}]*\}/g, 'a'))),
    ...catalog.faults.map(({ kind, field, becomes, besides }) =>
      edit(kind, { [field.replaceAll('*', '0')]: becomes ?? '', ...besides }),
    ),
  ];
  const fields = uses.flatMap((use) => fieldsOf(schema, { kind: 'object', type: typeOf(schema, use) }, use.value));
  return [...new Map(fields.map((used) => [`${used.type}.${used.field}`, used])).values()];
}

/** Also reads templates and manifests that are broken on purpose. */
const parseLoosely = (text: string): readonly unknown[] =>
  parseAllDocuments(text.replace(/^ *\{\{.*\}\}$/gm, '').replace(/\{\{.*?\}\}/g, 'a'), { logLevel: 'silent' }).map(
    (document) => document.toJS({ maxAliasCount: -1 }),
  );

const edit = (kind: string, fields: object): Use => ({ kind, value: withFields({}, { ...fields }) });

function usesIn(value: unknown): readonly Use[] {
  if (typeof value === 'string') return usesInString(value);
  if (typeof value !== 'object' || value === null) return [];
  const isSketch = 'make' in value && typeof value.make === 'string';
  const object: Readonly<Record<string, unknown>> = { ...(isSketch ? fromSketch(value) : value) };
  const { kind, apiVersion, edit: edited, set } = object;
  if (typeof kind === 'string' && typeof apiVersion === 'string') return [{ kind, apiVersion, value: object }];
  if (typeof edited === 'string') return [edit(edited.split(/[ /]/)[0] ?? '', set ?? {})];
  return Object.values({ ...object, setUp: undefined }).flatMap(usesIn); // no learner sees the lines of a set-up
}

function usesInString(text: string): readonly Use[] {
  if (/^ *apiVersion: /m.test(text)) return usesIn(parseLoosely(text).filter((value) => typeof value === 'object'));
  return [
    ...[...text.matchAll(/kubectl explain (\w+)\.([\w.]+)/g)].map(([, kind = '', field = '']) =>
      edit(kind, { [field]: '' }),
    ),
    ...[...text.matchAll(/kubectl patch (\w+).* (?:-p|--patch)[ =](['"])(.*)\2/g)].map(
      ([, kind = '', , patch = '']) => ({
        kind,
        value: parseLoosely(patch),
      }),
    ),
  ];
}

function typeOf(schema: SchemaSource, use: Use): string {
  if (use.apiVersion !== undefined) return findKind(schema, use)?.type ?? '';
  const resource = builtinResources.find(({ kind, resource: plural, shortNames }) =>
    [kind.toLowerCase(), plural, ...shortNames].includes(use.kind.toLowerCase()),
  );
  return schema.kinds.findLast(({ kind }) => kind === resource?.kind)?.type ?? '';
}

/** A list and its item count as the same, because the paths of `kubectl explain` have no indices. */
function fieldsOf(schema: SchemaSource, type: FieldType, value: unknown): readonly UsedField[] {
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(schema, type, item));
  if (type.kind === 'array') return fieldsOf(schema, type.items, value);
  if (type.kind === 'map') return fieldsOf(schema, type.values, Object.values(value));
  if (type.kind !== 'object') return [];
  return Object.entries(value).flatMap(([field, child]) => {
    const known = schema.type(type.type)?.fields.get(field);
    return known === undefined ? [] : [{ type: type.type, field }, ...fieldsOf(schema, known.type, child)];
  });
}
