/** The field tables of Chart.yaml and values.yaml, for completion. */
import { addTo } from '../../../base/index.ts';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import type { Form } from '../../../tools/docker/index.ts';
import { metadataShape, resolveSchemaReference } from '../../../tools/helm/index.ts';
import { type FieldTable, formOfGoType, formOfKind } from '../tool-files/forms.ts';

type JsonSchema = Readonly<Record<string, unknown>>;

/** How many schemas one value takes from `$ref`, `allOf` and the like. */
const partsMax = 100;

const chartTable: FieldTable = {
  form: {
    ...formOfKind('mapping'),
    fields: {
      ...formOfGoType(metadataShape).fields,
      apiVersion: { ...formOfKind('string'), choices: ['v2', 'v1'] },
      type: { ...formOfKind('string'), choices: ['application', 'library'] },
    },
  },
  commonFields: ['apiVersion', 'name', 'version', 'appVersion', 'dependencies', 'repository'],
  ignoresCase: true,
};

/** Undefined for other files, and for values without a readable values.schema.json. */
export function fieldTableOf(file: string, textOf: (file: string) => string): FieldTable | undefined {
  const [, folder, name] = /^((?:charts\/[^/]+\/)*)(Chart|values)\.yaml$/.exec(file) ?? [];
  if (name !== 'values') return name === 'Chart' ? chartTable : undefined;
  try {
    const root: JsonSchema = JSON.parse(textOf(`${folder}values.schema.json`).trimStart());
    return { form: formOfSchemas([root], root), commonFields: [], ignoresCase: false };
  } catch {
    return undefined;
  }
}

/** The forms below are computed on demand, because a schema may refer to itself. */
function formOfSchemas(schemas: readonly unknown[], root: JsonSchema): Form {
  const parts = partsOf(schemas, root);
  const all = (keyword: string): readonly unknown[] => parts.flatMap((part) => part[keyword] ?? []);
  const strings = (keyword: string): readonly string[] => all(keyword).filter((each) => typeof each === 'string');
  const scalars = (['string', 'integer', 'number', 'boolean'] as const).filter((kind) => all('type').includes(kind));
  const form = { expected: '', choices: [...new Set(strings('enum'))], required: strings('required') };
  if (all('properties').length > 0)
    return {
      ...form,
      kinds: [...scalars, 'mapping'],
      get fields() {
        const fields = new Map<string, unknown[]>();
        for (const [name, field] of all('properties').filter(isJsonObject).flatMap(Object.entries))
          addTo(fields, name, field);
        return Object.fromEntries([...fields].map(([name, field]) => [name, formOfSchemas(field, root)]));
      },
    };
  if (all('items').length > 0 || all('type').includes('array'))
    return {
      ...form,
      kinds: [...scalars, 'array'],
      get items() {
        return formOfSchemas(all('items'), root);
      },
    };
  return {
    ...form,
    kinds: all('type').includes('object') ? [...scalars, 'mapping'] : scalars,
    get values() {
      return formOfSchemas(all('additionalProperties'), root);
    },
  };
}

/** The schemas, and those that they include. */
function partsOf(schemas: readonly unknown[], root: JsonSchema): readonly JsonSchema[] {
  const parts = new Set<JsonSchema>(schemas.filter(isJsonObject));
  for (const { $ref, allOf, anyOf, oneOf } of parts)
    for (const part of [referredBy($ref, root), allOf, anyOf, oneOf].flat())
      if (isJsonObject(part) && parts.size < partsMax) parts.add(part);
  return [...parts];
}

function referredBy(reference: unknown, root: JsonSchema): unknown {
  try {
    return typeof reference === 'string' ? resolveSchemaReference(root, reference) : undefined;
  } catch {
    return undefined; // the chart's check reports it
  }
}
