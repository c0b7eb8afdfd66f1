import {
  type CollectionTag,
  type Document,
  isCollection,
  isNode,
  isPair,
  isScalar,
  Lexer,
  LineCounter,
  parseDocument,
  type Tags,
} from 'yaml';
import { describeJsonError, messageOf } from '../../base/index.ts';
import {
  duplicateFields,
  isJsonObject,
  newStatusError,
  openProtobuf,
  splitApiVersion,
  type StatusError,
  undecodableError,
} from '../../api/index.ts';
import type { PatchType } from '../../client/index.ts';
import { newBadRequest, notAnObjectText } from '../errors.ts';
import { mediaType, mediaTypeOf } from './content-negotiation.ts';
import { expandAliases } from './yaml-aliases.ts';

/** Kubernetes' objects have a few dozen levels at most. A deeper body could overflow the stack. */
const depthMax = 1000;

/** An ordered map is a plain list, as upstream. The library would compare each of its keys with all others. */
const orderedMap: CollectionTag = { tag: 'tag:yaml.org,2002:omap', collection: 'seq', resolve: (list) => list };

/**
 * If a key appears twice, the last value counts, as in JSON. Pretty errors are off, because the library reads the whole
 * line for each of them, which takes minutes in a long line.
 */
const yamlOptions = {
  merge: true,
  logLevel: 'silent',
  uniqueKeys: false,
  prettyErrors: false,
  customTags: (tags: Tags) => [orderedMap, ...tags],
} as const;

const patchTypes: readonly PatchType[] = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  'application/apply-patch+yaml',
];

/** A request's body, parsed. */
export interface Decoded {
  readonly body: unknown;
  /** Finds the keys that appear twice, with upstream's message: duplicate field "spec.replicas". */
  readonly duplicates: () => readonly string[];
}

/** Reads the object in a request's body. Throws 415 for an unknown content type, 400 if the body can't be parsed. */
export function decodeObject(bytes: Buffer, contentType: string | undefined, kind: string): Decoded {
  switch (mediaType(contentType)) {
    case '':
    case 'application/json':
      return readText(bytes, kind, parseJson);
    case 'application/yaml':
      return readText(bytes, kind, parseYamlText);
    case 'application/vnd.kubernetes.protobuf':
      return { body: readProtobuf(bytes, kind), duplicates: () => [] };
    default:
      throw unsupportedMediaType(Object.values(mediaTypeOf));
  }
}

/** Reads the patch in a request's body. */
export function decodePatch(
  bytes: Buffer,
  contentType: string | undefined,
  accepted: readonly PatchType[] = patchTypes,
): Decoded & { readonly patchType: PatchType } {
  const type = mediaType(contentType);
  const patchType = accepted.find((item) => item === type);
  if (patchType === undefined && accepted !== patchTypes) throw unsupportedMediaType(accepted);
  // For built-in resources, upstream's router checks the type first, and has another message.
  if (patchType === undefined) throw newStatusError(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {});
  const isApply = patchType === 'application/apply-patch+yaml';
  const text = bytes.toString('utf8');
  try {
    if (isApply && !looksLikeJson(text)) return { patchType, ...parseYamlText(bytes, text) };
    return { patchType, ...parseJson(bytes, text, patchType === 'application/json-patch+json' ? 'json patch ' : '') };
  } catch (error) {
    throw newBadRequest(`error decoding ${isApply ? 'YAML' : 'patch'}: ${messageOf(error)}`);
  }
}

/** kubectl sends JSON where YAML is expected. A JSON parser is a hundred times faster. */
function looksLikeJson(text: string): boolean {
  return text.trimStart().startsWith('{');
}

function readProtobuf(bytes: Buffer, kind: string): unknown {
  let envelope: ReturnType<typeof openProtobuf>;
  try {
    envelope = openProtobuf(bytes);
  } catch (error) {
    // For DeleteOptions, upstream's message is shorter.
    throw kind === 'DeleteOptions' ? newBadRequest(messageOf(error)) : unrecognized(kind, messageOf(error), bytes);
  }
  try {
    return envelope.decode();
  } catch (error) {
    const { apiVersion, kind: given } = envelope;
    const version = splitApiVersion(apiVersion).version;
    throw undecodableError(kind, version, messageOf(error), given);
  }
}

/** Every API object is a JSON object, also if it is written as YAML. */
function readText(bytes: Buffer, kind: string, parse: typeof parseJson): Decoded {
  let decoded: Decoded;
  try {
    decoded = parse(bytes, bytes.toString('utf8'));
  } catch (error) {
    const why = `${parse === parseJson ? 'json parse error: ' : ''}${messageOf(error)}`;
    throw unrecognized(kind, `couldn't get version/kind; ${why}`, bytes);
  }
  const { body } = decoded;
  if (body === null) return { ...decoded, body: {} }; // Go reads null as an empty object without version and kind
  if (!isJsonObject(body)) throw unrecognized(kind, notAnObjectText(body), bytes);
  return decoded;
}

function unrecognized(kind: string, why: string, bytes: Buffer): StatusError {
  return newBadRequest(`the object provided is unrecognized (must be of type ${kind}): ${why} (${summarize(bytes)})`);
}

function parseJson(bytes: Buffer, text: string, duplicatePrefix = ''): Decoded {
  checkDepth(bytes);
  let body: unknown;
  try {
    body = JSON.parse(text);
  } catch {
    throw new Error(describeJsonError(text));
  }
  if (text.includes('__proto__') || /\\u00[5-7]/.test(text)) checkKeys(body);
  return { body, duplicates: () => duplicateJsonKeys(text, duplicatePrefix) };
}

function parseYamlText(bytes: Buffer, text: string): Decoded {
  checkDepth(bytes);
  try {
    const lineCounter = new LineCounter();
    const document = parseLimited(text, lineCounter);
    const [mistake] = document.errors;
    if (mistake !== undefined) {
      const { line, col } = lineCounter.linePos(mistake.pos[0]);
      throw new Error(`yaml: ${mistake.message} at line ${line}, column ${col}`.replace(/:?\n.*/s, ''));
    }
    expandAliases(document);
    const body: unknown = document.toJS();
    checkKeys(body); // YAML has many ways to spell a key
    return {
      body,
      duplicates: () => (looksLikeJson(text) ? duplicateJsonKeys(text) : duplicateYamlKeys(document, lineCounter)),
    };
  } catch (error) {
    throw error instanceof RangeError ? new Error('yaml: exceeded max depth') : error;
  }
}

/** About 25,000 lines. The library needs up to a second for so many tokens, and nothing else runs meanwhile. */
const yamlTokensMax = 200_000;

function parseLimited(text: string, lineCounter: LineCounter): Document.Parsed {
  let count = 0;
  if (text.length * 2 > yamlTokensMax)
    for (const _token of new Lexer().lex(text))
      if (++count > yamlTokensMax)
        throw new Error(`yaml: more than ${yamlTokensMax} tokens; use kubectl, which sends JSON`);
  // The library makes an Error for each mistake. Their stacks would take most of the time.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return parseDocument(text, { ...yamlOptions, lineCounter });
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

function duplicateJsonKeys(text: string, prefix = ''): readonly string[] {
  return duplicateFields(text).map((path) => `${prefix}duplicate field ${JSON.stringify(path)}`);
}

/**
 * The library's own check compares each key with all others, which takes minutes in a large map. Aliases are expanded
 * already, so a node with an anchor counts only at its first place.
 */
function duplicateYamlKeys(document: Document, lineCounter: LineCounter): readonly string[] {
  const anchored = new Set<unknown>();
  const found: string[] = [];
  const search = (node: unknown): void => {
    if (!isNode(node) || anchored.has(node)) return;
    if (node.anchor !== undefined) anchored.add(node);
    if (!isCollection(node)) return;
    const keys = new Set<unknown>();
    for (const item of node.items) {
      const { key, value } = isPair(item) ? item : { key: undefined, value: item };
      if (isScalar(key)) {
        if (keys.has(key.value)) {
          const { line } = lineCounter.linePos(key.range?.[0] ?? 0);
          found.push(`line ${line}: key ${JSON.stringify(key.source)} already set in map`);
        }
        keys.add(key.value);
      }
      search(key);
      search(value);
    }
  };
  search(document.contents);
  return found;
}

/** Refuses the key __proto__, which has a special meaning in JavaScript. Kubernetes never needs it. */
function checkKeys(value: unknown): void {
  if (hasProtoKey(value)) throw new Error('the key "__proto__" is not supported');
}

function hasProtoKey(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (Object.hasOwn(value, '__proto__')) return true;
  return Object.values(value).some(hasProtoKey);
}

/** Counts brackets outside of strings. A text that is shorter than the limit can't have too many levels. */
function checkDepth(bytes: Buffer): void {
  if (bytes.length < depthMax) return;
  let depth = 0;
  let inString = false;
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index];
    if (inString) {
      if (byte === 0x5c) index++;
      else if (byte === 0x22) inString = false;
    } else if (byte === 0x22) {
      inString = true;
    } else if (byte === 0x7b || byte === 0x5b) {
      if (++depth > depthMax) throw new Error('exceeded max depth');
    } else if (byte === 0x7d || byte === 0x5d) {
      depth--;
    }
  }
}

/** The start of a body, for error messages. Kubernetes: handlers, summarizeData. */
function summarize(bytes: Buffer): string {
  if (bytes.length === 0) return '<empty>';
  const text = bytes.toString(bytes[0] === 0x7b ? 'utf8' : 'hex', 0, 30);
  return bytes.length > 30 ? `${text} ...` : text;
}

function unsupportedMediaType(accepted: readonly string[]): StatusError {
  return newStatusError(
    415,
    'UnsupportedMediaType',
    `the body of the request was in an unknown format - accepted media types include: ${accepted.join(', ')}`,
  );
}
