import type { Translate } from '../../base/index.ts';
import { documentAt, type PlacedDocument } from './documents/document.ts';
import { findTarget } from './documents/nodes.ts';
import { findGuide } from './guides/with-guides.ts';
import { shiftRange, type TextRange } from './problem.ts';
import { findKind, formatType, resolvePath, type SchemaSource } from './schema/schema.ts';

/** The text to show for the word under the pointer, as Markdown. */
export interface Hover {
  readonly range: TextRange;
  readonly markdown: string;
}

/**
 * The documentation of the field or kind at an offset of the file. Resolves with undefined if there is none.
 * meaning: what the value means in this file, as Markdown.
 * isBrief: leaves out the documentation, which would push VS Code's Quick Fix link out of sight.
 */
export async function hover(
  documents: readonly PlacedDocument[],
  offset: number,
  schema: SchemaSource,
  translate: Translate,
  meaning?: string,
  isBrief = false,
): Promise<Hover | undefined> {
  const placed = documentAt(documents, offset);
  if (placed === undefined || !placed.document.isManifest) return undefined;
  const known = findKind(schema, placed.document.header);
  const target = findTarget(placed.document.yaml.contents, offset - placed.start);
  if (known === undefined || target === undefined) return undefined;
  const range = shiftRange(target.range, placed.start);

  if (target.path.length === 1 && (target.path[0] === 'kind' || target.path[0] === 'apiVersion')) {
    if (isBrief) return undefined;
    const guide = await findGuide(schema, known.type, target.path[0]);
    const text = await schema.description(known.type);
    return { range, markdown: paragraphs([`**${known.kind}** \`${known.apiVersion}\``, guide, meaning, text]) };
  }
  const place = resolvePath(schema, known.type, target.path);
  if (place?.field === undefined || place.owner === undefined) return undefined;
  const { field, owner } = place;
  const text = await schema.description(owner, field.name);
  const guide = await findGuide(schema, owner, field.name);
  const lines = [
    `**${field.name}** \`${formatType(field.type)}\`${field.required ? ` — ${translate('required')}` : ''}`,
    // Below the guide, a decoded value would seem to be that of the guide's example.
    ...(place.type.kind === 'bytes' ? [meaning, guide] : [guide, meaning]),
    text,
  ];
  const command = `\`kubectl explain ${explainPath(known.kind, target.path)}\``;
  if (isBrief) return { range, markdown: paragraphs([lines[0], meaning, command]) };
  if (field.values !== undefined && !text?.includes('Possible enum values:'))
    lines.push(
      `${translate('One of:')} ${field.values.map((value) => `\`${value === '' ? '""' : value}\``).join(', ')}`,
    );
  lines.push(command);
  return { range, markdown: paragraphs(lines) };
}

/** The documentation of a suggested kind or field, as Markdown. Resolves with undefined if there is none. */
export async function documentSuggestion(
  schema: SchemaSource,
  type: string,
  field?: string,
): Promise<string | undefined> {
  const guide = field === undefined ? undefined : await findGuide(schema, type, field);
  return paragraphs([guide, await schema.description(type, field)]) || undefined;
}

const paragraphs = (parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join('\n\n');

const explainPath = (kind: string, path: readonly (string | number)[]) =>
  [kind.toLowerCase(), ...path.filter((step) => typeof step === 'string')].join('.');
