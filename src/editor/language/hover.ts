import { documentAt, type PlacedDocument } from './documents/document.ts';
import { findTarget } from './documents/nodes.ts';
import { shiftRange, type TextRange, type Translate } from './problem.ts';
import { findKind, formatType, resolvePath, type SchemaSource } from './schema/schema.ts';

/** The text to show for the word under the pointer, as Markdown. */
export interface Hover {
  readonly range: TextRange;
  readonly markdown: string;
}

/** The documentation of the field or kind at an offset of the file. Resolves with undefined if there is none. */
export async function hover(
  documents: readonly PlacedDocument[],
  offset: number,
  schema: SchemaSource,
  translate: Translate,
): Promise<Hover | undefined> {
  const placed = documentAt(documents, offset);
  if (placed === undefined || !placed.document.isManifest) return undefined;
  const known = findKind(schema, placed.document.header);
  const target = findTarget(placed.document.yaml.contents, offset - placed.start);
  if (known === undefined || target === undefined) return undefined;
  const range = shiftRange(target.range, placed.start);

  if (target.path.length === 1 && (target.path[0] === 'kind' || target.path[0] === 'apiVersion')) {
    const text = await schema.description(known.type);
    return {
      range,
      markdown: [`**${known.kind}** \`${known.apiVersion}\``, text].filter((part) => part !== undefined).join('\n\n'),
    };
  }
  const place = resolvePath(schema, known.type, target.path);
  if (place?.field === undefined || place.owner === undefined) return undefined;
  const { field, owner } = place;
  const lines = [
    `**${field.name}** \`${formatType(field.type)}\`${field.required ? ` — ${translate('required')}` : ''}`,
  ];
  const text = await schema.description(owner, field.name);
  if (text !== undefined && text !== '') lines.push(text);
  if (field.values !== undefined)
    lines.push(
      `${translate('One of:')} ${field.values.map((value) => `\`${value === '' ? '""' : value}\``).join(', ')}`,
    );
  lines.push(`\`kubectl explain ${explainPath(known.kind, target.path)}\``);
  return { range, markdown: lines.join('\n\n') };
}

const explainPath = (kind: string, path: readonly (string | number)[]) =>
  [kind.toLowerCase(), ...path.filter((step) => typeof step === 'string')].join('.');
