import { type JsonObject, textOf, valueAtField } from '../../base/index.ts';
import type { Span } from '../../base/index.ts';
import type { Origin, OriginGap, OriginPart, SourcePlace, Trace, TracedObject } from '../../formats/index.ts';
import { dockerNameOf, hasBuildSuffix, withoutBuildSuffix } from '../../formats/index.ts';
import { canonicalQuantity, isJsonObject, isQuantity, type KubernetesObject } from '../../kubernetes/api/index.ts';
import { type FieldPath, type LiveField, pathInManifest } from '../../why/index.ts';
import { isSamePath } from '../files/paths.ts';

/** Where a field of a live object is written. */
export interface LiveOrigin {
  /** One for each file that has a part of the value. The first is where the field begins. */
  readonly places: readonly [SourcePlace, ...SourcePlace[]];
  /** The source lacks the field. The place is that of the nearest field around it. */
  readonly isMissing: boolean;
}

/**
 * Finds the origin of a live object's field in the trace of its source. Undefined if the source renders another value
 * now, because the source or the object has changed since the apply. So a line is that of today's file.
 */
export function originOfLiveField(trace: Trace, { live, path, span, isDefault }: LiveField): LiveOrigin | undefined {
  const traced =
    trace.objects[
      indexOfLive(
        trace.objects.map(({ object }) => object),
        live,
      )
    ];
  const own = traced && pathInManifest(path, live, traced.object);
  if (traced === undefined || own === undefined) return undefined;

  const [value, liveValue] = [valueAtField(traced.object, own), valueAtField(live, path)];
  if (value === undefined || value === null) {
    const parent = traced.originOf(existingPart(traced.object, own));
    return parent && (isEmpty(liveValue) || isDefault) ? { places: [placeOf(parent)], isMissing: true } : undefined;
  }
  if (own.length > 0 && !isRenderedAs(value, liveValue)) return undefined;

  const [first, ...others] = own.length === 0 ? [traced.originOf(own)] : originsBelow(traced, own, span);
  return (
    first && { places: [placeOf(first), ...others.flatMap((each) => (each ? placeOf(each) : []))], isMissing: false }
  );
}

/** The index of the rendered object from which a live one was made, or -1. One without a namespace fits any. */
export function indexOfLive(objects: readonly object[], live: object): number {
  const { kind, metadata } = live as KubernetesObject;
  const indexIn = (namespace: string | undefined): number =>
    (objects as readonly Partial<KubernetesObject>[]).findLastIndex(
      (each) =>
        each.kind === kind &&
        each.metadata?.name === metadata.name &&
        (metadata.namespace === undefined || (each.metadata.namespace || undefined) === namespace),
    );
  const exact = indexIn(metadata.namespace);
  return exact >= 0 ? exact : indexIn(undefined);
}

/** True if the server has made the live value of the rendered one. It adds defaults, and drops what is empty. */
export function isRenderedAs(rendered: unknown, live: unknown): boolean {
  if (rendered === null || rendered === undefined) return true;
  if (live === undefined) return isEmpty(rendered) || rendered === false || rendered === 0;
  if (Array.isArray(rendered))
    return (
      Array.isArray(live) &&
      live.length === rendered.length &&
      rendered.every((item, index) => isRenderedAs(item, live[index]))
    );
  if (isJsonObject(rendered))
    return (
      isJsonObject(live) &&
      Object.entries(rendered).every(([key, value]) => isSetForBuild(live, key) || isRenderedAs(value, live[key]))
    );
  const text = String(rendered);
  if (typeof live === 'string' && hasBuildSuffix(live) && withoutBuildSuffix(live) === dockerNameOf(text)) return true;
  return text === String(live) || (isQuantity(text) && canonicalQuantity(text) === live);
}

/** A container that runs a build has got another pull policy too. */
const isSetForBuild = (container: JsonObject, key: string): boolean =>
  key === 'imagePullPolicy' && hasBuildSuffix(textOf(container['image']));

/** The longest beginning of a path at which an object has a value. */
export function existingPart(object: object, path: FieldPath): FieldPath {
  const isThere = path.length === 0 || (valueAtField(object, path) ?? undefined) !== undefined;
  return isThere ? path : existingPart(object, path.slice(0, -1));
}

/** The paths of the scalars at and below a field. An empty map or list counts as one. */
export function leavesAt(object: object, path: FieldPath): readonly FieldPath[] {
  const value = valueAtField(object, path);
  const keys = Array.isArray(value) ? [...value.keys()] : isJsonObject(value) ? Object.keys(value) : [];
  return keys.length === 0 ? [path] : keys.flatMap((key) => leavesAt(object, [...path, key]));
}

/** The parts of a composed string that have some of these characters. For an empty span, those that touch it. */
export function partsAt({ parts = [] }: Origin, span: Span): readonly OriginPart[] {
  const inside = parts.filter(({ start, end }) => start < span.end && span.start < end);
  return inside.length > 0 ? inside : parts.filter(({ start, end }) => start <= span.end && span.start <= end);
}

/** True for a text with a letter or a digit. */
export const isWord = (text = ''): boolean => /[\p{L}\p{N}]/u.test(text);

/** The empty values that leave a separator alone, as in `nginx:`. One beside a word is an optional prefix or suffix. */
export const lackingValues = ({ gaps = [] }: Origin, text: string): readonly OriginGap[] =>
  gaps.filter(({ start, end }) => start === end && !isWord(text[start - 1]) && !isWord(text[end]));

/** The origins of the blamed characters of a scalar. None if a value without an origin is among them. */
function blamedOrigins(origin: Origin, text: string, span: Span | undefined): readonly Origin[] {
  const { start, end } = span ?? { start: 0, end: text.length };
  const touches = (gap: OriginGap): boolean => gap.start <= end && start <= gap.end;
  const overlaps = (gap: OriginGap): boolean => gap.start < end && start < gap.end;
  // Of a whole file, the other lines are still worth naming.
  const gaps = span === undefined && text.trim().includes('\n') ? [] : (origin.gaps ?? []);
  const isUnknown = (gap: OriginGap): boolean => !gap.origin && gap.start < gap.end;
  const lacking = lackingValues({ ...origin, gaps }, text).filter(touches);
  if (gaps.filter(isUnknown).some(start === end ? touches : overlaps)) return [];
  if (lacking.length > 0 && span !== undefined) return lacking.flatMap((gap) => gap.origin ?? []);

  const parts = span === undefined ? (origin.parts ?? []) : partsAt(origin, span);
  // A template's own characters between two values, such as a colon, are rarely the mistake.
  const values = parts.filter((part) => part.origin.role !== 'template');
  const chosen = (values.length > 0 ? values : parts).map((part) => part.origin);
  return [...(chosen.length > 0 ? chosen : [origin]), ...lacking.flatMap((gap) => gap.origin ?? [])];
}

/** The first origin in each file. A map whose values are all in another file, as with toYaml, is only their frame. */
function originsBelow(traced: TracedObject, path: FieldPath, span: Span | undefined): readonly Origin[] {
  const leaves = leavesAt(traced.object, path);
  const origins = leaves.flatMap((leaf) => {
    const origin = traced.originOf(leaf);
    const value = valueAtField(traced.object, leaf);
    return origin === undefined ? [] : blamedOrigins(origin, typeof value === 'string' ? value : '', span);
  });
  if (leaves.length === 1) return distinctBy(origins, (a, b) => isSameFile(a, b) && a.line === b.line);

  const frame = traced.originOf(path);
  const hasValues = frame !== undefined && origins.some((origin) => isSameFile(origin, frame));
  return distinctBy(hasValues ? [frame, ...origins] : origins, isSameFile);
}

const isSameFile = (a: SourcePlace, b: SourcePlace): boolean => isSamePath(a.file, b.file);

function distinctBy(origins: readonly Origin[], isSame: (a: Origin, b: Origin) => boolean): readonly Origin[] {
  const kept: Origin[] = [];
  for (const origin of origins) if (!kept.some((each) => isSame(each, origin))) kept.push(origin);
  return kept;
}

const placeOf = ({ file, line, column }: SourcePlace): SourcePlace => ({ file, line, column });

const isEmpty = (value: unknown): boolean =>
  value === undefined ||
  value === null ||
  value === '' ||
  (typeof value === 'object' && Object.keys(value).length === 0);
