/** The format that the client gets. */
export interface Negotiated {
  readonly encoding: Encoding;
  /** Every resource can be converted to Table and PartialObjectMetadata. */
  readonly as: 'object' | 'Table' | 'PartialObjectMetadata' | 'PartialObjectMetadataList' | 'APIGroupDiscoveryList';
  /** The version of the conversion: v1 or v1beta1, or v2 for discovery. */
  readonly asVersion: string;
  /** True if the client wants indented JSON. */
  readonly pretty: boolean;
}

export type Encoding = 'json' | 'yaml' | 'protobuf';

/** What a path can return: objects, custom resources (never as protobuf), groups, or a plain document. */
export type Offer = 'resource' | 'custom-resource' | 'resource-without-table' | 'discovery' | 'plain';

interface MediaRange {
  readonly type: string;
  readonly parameters: ReadonlyMap<string, string>;
  readonly quality: number;
}

/** The media type of each encoding. The server's preferred one comes first. */
export const mediaTypeOf: Readonly<Record<Encoding, string>> = {
  json: 'application/json',
  yaml: 'application/yaml',
  protobuf: 'application/vnd.kubernetes.protobuf',
};
const encodings: readonly Encoding[] = ['json', 'yaml', 'protobuf'];

/** The format if the client has no wish. */
export const plainJson: Negotiated = { encoding: 'json', as: 'object', asVersion: '', pretty: false };
const cacheSizeMax = 256;
const cachedLengthMax = 1000;
const cache = new Map<string, readonly MediaRange[]>();

/**
 * The best format that both sides know, or undefined (406). If the client lists several, the first one that fits
 * counts, even with quality 0. Kubernetes: negotiation.NegotiateMediaTypeOptions.
 */
export function negotiate(accept: string | undefined, offer: Offer): Negotiated | undefined {
  if (accept === undefined || accept === '' || accept === '*/*' || accept === 'application/json') return plainJson;
  for (const range of parseAccept(accept)) {
    for (const encoding of encodings) {
      if (!matches(range, mediaTypeOf[encoding])) continue;
      const negotiated = transformOf(range, encoding, offer);
      if (negotiated !== undefined) return negotiated;
    }
  }
  return undefined;
}

function matches({ type }: MediaRange, mediaType: string): boolean {
  return type === mediaType || type === 'application/*' || type === '*/*';
}

/** The format that the parameters of a media type ask for, or undefined if the path doesn't have it. */
function transformOf({ parameters }: MediaRange, encoding: Encoding, offer: Offer): Negotiated | undefined {
  const stream = parameters.get('stream') ?? '';
  if (stream !== '' && (stream !== 'watch' || encoding === 'yaml')) return undefined;
  const serverVersion = parameters.get('sv') ?? '';
  if (serverVersion !== '' && ((offer !== 'resource' && offer !== 'resource-without-table') || serverVersion !== 'v1'))
    return undefined;
  const pretty = parameters.get('pretty') === '1';
  const as = parameters.get('as');
  const group = parameters.get('g');
  const version = parameters.get('v');
  if (as === undefined && group === undefined && version === undefined)
    return encoding === 'protobuf' && offer === 'custom-resource' ? undefined : plain(encoding, pretty);
  return isOffered(as ?? '', group ?? '', version ?? '', encoding, offer)
    ? { encoding, as: as as Negotiated['as'], asVersion: version ?? '', pretty }
    : undefined;
}

function plain(encoding: Encoding, pretty: boolean): Negotiated {
  return encoding === 'json' && !pretty ? plainJson : { encoding, as: 'object', asVersion: '', pretty };
}

function isOffered(as: string, group: string, version: string, encoding: Encoding, offer: Offer): boolean {
  const ofResource =
    (offer === 'resource' || offer === 'custom-resource' || offer === 'resource-without-table') &&
    group === 'meta.k8s.io' &&
    (version === 'v1' || version === 'v1beta1');
  switch (as) {
    case 'Table':
      return ofResource && offer !== 'resource-without-table' && encoding !== 'protobuf';
    case 'PartialObjectMetadata':
    case 'PartialObjectMetadataList':
      return ofResource;
    case 'APIGroupDiscoveryList':
      return offer === 'discovery' && group === 'apidiscovery.k8s.io' && version === 'v2';
    default:
      return false;
  }
}

/** The first of the offered media types that the client accepts, for documents that are not objects. */
export function bestMediaType(accept: string | undefined, offered: readonly string[]): string | undefined {
  for (const range of parseAccept(accept || '*/*')) {
    const found = offered.find((type) => matches(range, type));
    if (found !== undefined) return found;
  }
  return undefined;
}

/** True if the path has none of the header's media types. Parameters don't matter. Kubernetes: go-restful's router. */
export function acceptsNone(accept: string | undefined, mediaTypesOfPath: readonly string[]): boolean {
  if (accept === undefined || accept === '') return false;
  return !accept.split(',').some((part) => {
    const type = (part.split(';', 1)[0] ?? '').trim();
    return type === '*/*' || mediaTypesOfPath.includes(type);
  });
}

/** The parts of an Accept header, sorted by quality. Kubernetes: goautoneg.ParseAccept. */
function parseAccept(header: string): readonly MediaRange[] {
  const known = cache.get(header);
  if (known !== undefined) return known;
  const ranges: MediaRange[] = [];
  // Go's comparison is not consistent, so the algorithm matters: for short lists, Go uses an insertion sort.
  for (const range of header.split(',').map(parseRange)) {
    if (range === undefined) continue;
    let at = ranges.length;
    while (at > 0 && comesBefore(range, ranges[at - 1] as MediaRange)) at--;
    ranges.splice(at, 0, range);
  }
  if (header.length > cachedLengthMax) return ranges;
  if (cache.size >= cacheSizeMax) cache.clear();
  cache.set(header, ranges);
  return ranges;
}

function comesBefore(a: MediaRange, b: MediaRange): boolean {
  if (a.quality > b.quality) return true;
  if (!a.type.startsWith('*/') && b.type.startsWith('*/')) return true;
  return !a.type.endsWith('/*') && b.type.endsWith('/*');
}

function parseRange(text: string): MediaRange | undefined {
  const [typeText = '', ...rest] = text.split(';');
  const slashed = typeText.split('/').map((part) => part.trim());
  const type =
    slashed.length === 1 && slashed[0] === '*' ? '*/*' : slashed.length === 2 ? slashed.join('/') : undefined;
  if (type === undefined) return undefined;
  const parameters = new Map<string, string>();
  let quality = 1;
  for (const parameter of rest) {
    const [name = '', value = '', more] = parameter.split('=');
    if (value === '' || more !== undefined) continue;
    if (name.trim() === 'q') quality = Number.isFinite(Number(value)) ? Number(value) : 0;
    else parameters.set(name.trim(), value.trim());
  }
  return { type, parameters, quality };
}

/** The media type in a Content-Type header, without parameters. */
export function mediaType(contentType: string | undefined): string {
  if (contentType === undefined) return '';
  const semicolon = contentType.indexOf(';');
  return (semicolon < 0 ? contentType : contentType.slice(0, semicolon)).trim().toLowerCase();
}
