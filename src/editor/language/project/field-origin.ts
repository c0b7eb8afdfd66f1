/** Where a field of a rendered view or of a live object came from. */
import { isScalar } from 'yaml';
import { valueAtField } from '../../../base/index.ts';
import type { Translate } from '../../../base/index.ts';
import type { Origin, OriginPart, OriginRole, SourcePlace } from '../../../formats/index.ts';
import type { ProjectSource } from '../../../formats/messages/index.ts';
import { type FieldPath, pathInManifest } from '../../../why/index.ts';
import {
  documentAt,
  type ManifestDocument,
  parseManifestDocument,
  type PlacedDocument,
  toObject,
} from '../documents/document.ts';
import { lineStartOf } from '../documents/lines.ts';
import { findTarget, rangeOf } from '../documents/nodes.ts';
import { splitDocuments } from '../documents/split.ts';
import { followPath } from '../links/follow-path.ts';
import { firstFew, inlineCode } from '../meanings/subject.ts';
import { shiftRange, type TextRange } from '../problem.ts';
import { findRendered, refOfHeader, type RenderedRef, type TargetResult } from '../project-requests.ts';
import { localUriOf, shownPath } from '../tool-files/node/file-paths.ts';
import type { Rendering, Renderings } from './renderings.ts';
import { targetName } from '../../../formats/messages/index.ts';

/** What finding an origin needs from the language server. Files are named by their URIs. */
export interface OriginSurroundings {
  readonly renderings: Renderings;
  askTarget(uri: string): Promise<TargetResult>;
  isCauseHidden(uri: string): Promise<boolean>;
  translate: Translate;
}

/** The origin of the field at an offset. */
export interface FieldOrigin {
  readonly range: TextRange;
  readonly markdown: string;
  /** Of a composed string, that of the part at the offset. */
  readonly place: SourcePlace;
}

/** A field whose origin is known. */
interface TracedField {
  readonly source: ProjectSource;
  readonly root: string | undefined;
  readonly origin: Origin;
  /** As it is rendered now. */
  readonly value: unknown;
  /** False if the document has another value, which did not come from that origin. */
  readonly isSame: boolean;
  /** Those that the cursor means: one, or all. */
  readonly parts: readonly OriginPart[];
  readonly isSecret: boolean;
}

/** Undefined if it is unknown, or if a lesson asks for it. */
export async function fieldOriginAt(
  uri: string,
  documents: readonly PlacedDocument[],
  offset: number,
  around: OriginSurroundings,
): Promise<FieldOrigin | undefined> {
  const placed = documentAt(documents, offset);
  const target = placed && findTarget(placed.document.yaml.contents, offset - placed.start);
  if (placed === undefined || target === undefined) return undefined;
  // An edit changes the tree, so all is read from it before the first wait.
  const [object, shown] = [refOfHeader(placed.document.header), toObject(placed.document) ?? {}];
  const index = indexInString(placed.document, target.path, offset - placed.start);
  const { source, root } = await around.askTarget(uri);
  if (source === undefined || (await around.isCauseHidden(uri))) return undefined;

  const rendering = await around.renderings.last(source);
  const rendered = renderedObject(rendering, object) ?? {};
  const path = pathInManifest(target.path, shown, rendered);
  const value = path && valueAtField(rendered, path);
  const [origin] = path && value !== undefined ? (await rendering.trace([{ object, path }])).origins : [];
  if (origin === undefined || (await around.isCauseHidden(localUriOf(origin.file)))) return undefined;

  const isSame = isCollection(value) || value === valueAtField(shown, target.path);
  const all = (isSame && origin.parts) || [];
  const part = all.find(({ start, end }) => start <= index && index < end) ?? all.find(({ end }) => end === index);
  // A colon between two values is not worth a line.
  const parts = part ? [part] : all.filter(({ start, end }) => /[\p{L}\d]/u.test(String(value).slice(start, end)));
  const field = { source, root, origin, value, isSame, parts, isSecret: object.kind === 'Secret' };
  return {
    range: shiftRange(target.range, placed.start),
    markdown: describeOrigin(field, around.translate),
    place: part?.origin ?? origin,
  };
}

const isCollection = (value: unknown): boolean => typeof value === 'object' && value !== null;

function describeOrigin(
  { source, root, origin, value, isSame, parts, isSecret }: TracedField,
  translate: Translate,
): string {
  const placeOf = ({ file, line }: SourcePlace): string => inlineCode(`${shownPath(file, root)}:${line}`);
  const quoted = (text: unknown): string => inlineCode(isSecret ? '…' : String(text));
  const withSteps = (words: string, { steps }: Origin): string => {
    const lines = steps.map((step) => describeStep(step.role, placeOf(step), translate));
    return [words, ...firstFew(lines, translate).map((line) => `- ${line}`)].join('\n');
  };
  const describePart = (part: OriginPart): string => {
    const text = quoted(String(value).slice(part.start, part.end));
    return withSteps(translate('{0} comes from {1}', text, placeOf(part.origin)), part.origin);
  };
  if (parts.length > 0) return firstFew(parts.map(describePart), translate).join('\n\n');
  if (isCollection(value)) return withSteps(translate('It begins at {0}', placeOf(origin)), origin);
  if (isSame) return withSteps(translate('The value comes from {0}', placeOf(origin)), origin);
  const name = inlineCode(targetName(source));
  return withSteps(
    translate('{0} renders {1} here, which comes from {2}', name, quoted(value), placeOf(origin)),
    origin,
  );
}

function describeStep(role: OriginRole, place: string, translate: Translate): string {
  if (role === 'template') return translate('through the template at {0}', place);
  if (role === 'patch') return translate('after the patch at {0}', place);
  if (role === 'values') return translate('after the value at {0}', place);
  return translate('after {0}', place);
}

/** Parses only the documents that may be the object. */
function renderedObject({ text }: Rendering, wanted: RenderedRef): object | undefined {
  const candidates = splitDocuments(text)
    .filter((chunk) => chunk.text.includes(wanted.kind) && chunk.text.includes(wanted.name))
    .map((chunk) => parseManifestDocument(chunk.text))
    .map((document) => ({ ...refOfHeader(document.header), document }));
  const found = findRendered(candidates, wanted);
  return found && toObject(found.document);
}

/** The index in a string for an offset in its written form. -1 outside it, or if it is folded or escaped. */
function indexInString({ text, yaml }: ManifestDocument, path: FieldPath, offset: number): number {
  const node = followPath(yaml.contents, ...path);
  if (!isScalar(node) || typeof node.value !== 'string' || offset < rangeOf(node).start) return -1;
  const { start, end } = rangeOf(node);
  if (node.type !== 'BLOCK_LITERAL') {
    const at = text.slice(start, end).indexOf(node.value);
    return at < 0 ? -1 : offset - start - at;
  }
  const [, ...written] = text.slice(start, lineStartOf(text, offset)).split('\n');
  if (written.length === 0) return -1;
  const before = node.value.split('\n').slice(0, written.length - 1);
  const indent = (/\n( *)\S/.exec(text.slice(start, end))?.[1] ?? '').length;
  return (
    before.reduce((sum, line) => sum + line.length + 1, 0) + Math.max(0, offset - lineStartOf(text, offset) - indent)
  );
}
