import type { Mapping } from '../../server/mapping.ts';

/** The parts of an OpenAPI document that `explain` needs. */
export interface OpenApiDocument {
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> };
}

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly allOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly externalDocs?: { readonly description?: string; readonly url?: string };
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

export interface ExplainOptions {
  readonly recursive: boolean;
  readonly depthMax: number;
}

/** The text to print. missing: the field or kind that the document lacks. Kubernetes: kubectl/pkg/explain/v2. */
export function explainSchema(
  document: OpenApiDocument,
  { group, version, kind }: Pick<Mapping, 'group' | 'version' | 'kind'>,
  fields: readonly string[],
  options: ExplainOptions,
): { readonly text: string; readonly missing: string | undefined } {
  const schemas = document.components?.schemas ?? {};
  const resolve = (schema: Schema): Schema => schemas[schema.$ref?.split('/').at(-1) ?? ''] ?? schema;
  const head = `${group === '' ? '' : `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${version}\n\n`;
  const root = Object.values(schemas).find((schema) =>
    schema['x-kubernetes-group-version-kind']?.some(
      (item) => item.kind === kind && item.version === version && item.group === group,
    ),
  );
  const found = root === undefined ? undefined : follow(root, fields);
  if (found === undefined) return { text: head, missing: fields.at(-1) ?? kind };

  const name = fields.at(-1);
  const intro = name === undefined ? '' : `FIELD: ${name} <${typeOf(found)}>\n${enumBlock(found)}\n\n`;
  const resolved = resolve(found);
  const fieldList = linesOf(resolved, 1, new Set()).join('');
  const text = [
    head,
    intro,
    `DESCRIPTION:\n${indent(wrapWords(descriptionOf(resolved) || '<empty>', 76), 4)}\n`,
    docsOf(resolved, 0),
    fieldList === '' ? '' : `FIELDS:\n${fieldList}`,
    '\n',
  ].join('');
  return { text, missing: undefined };

  /** Finds the schema of a field. Also looks into lists, maps and allOf. */
  function follow(schema: Schema, path: readonly string[]): Schema | undefined {
    const [field, ...rest] = path;
    if (field === undefined) return schema;
    const { properties, items, additionalProperties, allOf = [] } = resolve(schema);
    const property = properties !== undefined && Object.hasOwn(properties, field) ? properties[field] : undefined;
    if (property !== undefined) return follow(property, rest);
    if (items !== undefined) return follow(items, path);
    if (typeof additionalProperties === 'object') return follow(additionalProperties, path);
    for (const part of allOf) {
      const inPart = follow(part, path);
      if (inPart !== undefined) return inPart;
    }
    return undefined;
  }

  function descriptionOf(schema: Schema): string {
    const { description, allOf = [], items, additionalProperties } = resolve(schema);
    return [
      description === undefined ? '' : `${description}\n`,
      ...allOf.map(descriptionOf),
      items === undefined ? '' : descriptionOf(items),
      typeof additionalProperties === 'object' ? descriptionOf(additionalProperties) : '',
    ].join('');
  }

  /**
   * Entries for all fields: the description or, if recursive, the inner fields. Stops at a type that contains itself.
   */
  function linesOf(schema: Schema, level: number, above: ReadonlySet<string>): readonly string[] {
    const { $ref = '' } = schema;
    if ($ref !== '' && above.has($ref)) return [];
    const inside = new Set([...above, $ref]);
    const { properties = {}, required = [], allOf = [], items, additionalProperties } = resolve(schema);
    const own = Object.keys(properties)
      .sort()
      .flatMap((field) => {
        const property = properties[field] as Schema;
        const pad = ' '.repeat(level * 2);
        const line = `${pad}${field}\t<${typeOf(property)}>${required.includes(field) ? ' -required-' : ''}${enumLine(property, pad)}\n`;
        if (!options.recursive) {
          const text = wrapWords(property.description ?? '<no description>', 78 - level * 2);
          return [`${line}${indent(text, level * 2 + 2)}\n${docsOf(property, level * 2 + 2)}\n`];
        }
        return level < options.depthMax ? [line, ...linesOf(property, level + 1, inside)] : [line];
      });
    return [
      ...own,
      ...allOf.flatMap((part) => linesOf(part, level, inside)),
      ...(items === undefined ? [] : linesOf(items, level, inside)),
      ...(typeof additionalProperties === 'object' ? linesOf(additionalProperties, level, inside) : []),
    ];
  }

  function typeOf(schema: Schema): string {
    const { items, additionalProperties, allOf, properties, $ref, type } = schema;
    if (items !== undefined) return `[]${typeOf(items)}`;
    if (typeof additionalProperties === 'object') return `map[string]${typeOf(additionalProperties)}`;
    if (allOf?.length === 1 && properties === undefined) return typeOf(allOf[0] as Schema);
    if ($ref !== undefined) {
      const target = schemas[$ref.split('/').at(-1) ?? ''];
      if (target?.type !== undefined && target.type !== 'object') return target.type;
      return $ref.split('.').at(-1) || 'Object';
    }
    return type === undefined || type === 'object' ? 'Object' : type;
  }
}

const shownValue = (value: unknown): string => (value === '' ? '""' : String(value));

function enumBlock({ enum: values }: Schema): string {
  return values === undefined ? '' : `ENUM:${values.map((value) => `\n    ${shownValue(value)}`).join('')}`;
}

/** The line below a field with its allowed values; at most four. */
function enumLine({ enum: values }: Schema, pad: string): string {
  if (values === undefined) return '';
  return `\n${pad}enum: ${values.slice(0, 4).map(shownValue).join(', ')}${values.length > 4 ? ', ....' : ''}`;
}

function docsOf({ externalDocs }: Schema, margin: number): string {
  if (externalDocs === undefined) return '';
  const { description, url } = externalDocs;
  return [
    `\n${' '.repeat(margin)}EXTERNAL DOCS:\n`,
    description === undefined ? '' : `${indent(wrapWords(description, 76 - margin), margin + 4)}\n`,
    url === undefined ? '' : `${' '.repeat(margin + 4)}URL: ${url}\n`,
  ].join('');
}

function indent(text: string, by: number): string {
  const pad = ' '.repeat(by);
  return pad + text.replaceAll('\n', `\n${pad}`);
}

/**
 * Breaks lines at spaces so that no line is longer than width. Longer words stay whole. Keeps the text's own line
 * breaks and indentation. Kubernetes: term.NewWordWrapWriter.
 */
function wrapWords(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => {
      const lines: string[] = [];
      let current = '';
      for (const word of line.match(/\s*\S+|\s+/g) ?? []) {
        if (current !== '' && current.length + word.length > width) {
          lines.push(current);
          current = word.trimStart();
        } else current += word;
      }
      return [...lines, current].join('\n');
    })
    .join('\n');
}
