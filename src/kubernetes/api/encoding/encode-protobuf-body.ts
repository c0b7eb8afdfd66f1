import { concatBytes, encodeText } from '../../../base/index.ts';
import { splitApiVersion } from '../api-version.ts';
import type { ObjectSchema } from '../schema/schema.ts';
import { builtInSchema, builtInSchemaOfKind } from '../schema/built-in-schemas.ts';
import { encodeMessage } from './encode-protobuf-message.ts';
import { WireWriter } from './wire-writer.ts';

/** The first bytes of every protobuf body: "k8s" and a zero byte. */
export const protobufMagic: readonly number[] = [0x6b, 0x38, 0x73, 0x00];

const meta = 'io.k8s.apimachinery.pkg.apis.meta.v1.';
/** Kinds of meta/v1 that are registered in every group. */
const kindsOfAllGroups = new Set([
  'ListOptions',
  'GetOptions',
  'DeleteOptions',
  'CreateOptions',
  'UpdateOptions',
  'PatchOptions',
]);

/** The protobuf schema of a kind. Returns undefined for kinds without one, e.g. custom resources and Tables. */
export function protobufSchemaOf(apiVersion: string, kind: string): ObjectSchema | undefined {
  if (kindsOfAllGroups.has(kind)) return builtInSchema(meta + kind);
  const { group, version } = splitApiVersion(apiVersion);
  if (group === 'meta.k8s.io') return kind.startsWith('PartialObjectMetadata') ? builtInSchema(meta + kind) : undefined;
  // Some discovery documents have no version.
  return builtInSchemaOfKind(group, version || 'v1', kind);
}

const messages = new WeakMap<object, Uint8Array>();

/** The message of a frozen object, without its envelope. Each object is encoded only once. Do not change the bytes. */
function messageOf(object: object, schema: ObjectSchema): Uint8Array {
  const known = messages.get(object);
  if (known !== undefined) return known;
  const bytes = encodeMessage(object, schema);
  if (Object.isFrozen(object)) messages.set(object, bytes);
  return bytes;
}

/** Encodes an object or list as a response body. Returns undefined if its kind has no protobuf schema. */
export function encodeProtobuf(object: object): Uint8Array | undefined {
  const { apiVersion = '', kind = '' } = object as { readonly apiVersion?: string; readonly kind?: string };
  const schema = protobufSchemaOf(apiVersion, kind);
  if (schema === undefined) return undefined;
  const { items } = object as { readonly items?: unknown };
  if (!Array.isArray(items)) return envelope(apiVersion, kind, [messageOf(object, schema)]);
  const itemSchema = schema.fields.get('items')?.schema;
  const of = itemSchema?.type === 'list' && itemSchema.items.type === 'object' ? itemSchema.items : undefined;
  if (of === undefined) return envelope(apiVersion, kind, [encodeMessage(object, schema)]);
  // A list consists of the bytes of its items. All other fields have lower numbers, so they come first.
  const parts = [encodeMessage({ ...object, items: [] }, schema)];
  for (const item of items as readonly object[]) {
    const message = messageOf(item, of);
    parts.push(itemStart(message.length), message);
  }
  return envelope(apiVersion, kind, parts);
}

const listItemsNumber = 2;

function itemStart(length: number): Uint8Array {
  scratch.varint(length);
  scratch.tag(listItemsNumber, 2);
  return scratch.take();
}

const scratch = new WireWriter();
const envelopeEnd = Uint8Array.of(0x1a, 0, 0x22, 0); // contentEncoding and contentType, both empty
const starts = new Map<string, Uint8Array>();

/** Puts `k8s\0` and a runtime.Unknown around the parts of a message. */
function envelope(apiVersion: string, kind: string, parts: readonly Uint8Array[]): Uint8Array {
  const typeMeta = typeMetaOf(apiVersion, kind);
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  scratch.varint(length);
  scratch.tag(2, 2);
  return concatBytes([typeMeta, scratch.take(), ...parts, envelopeEnd]);
}

/** The first bytes and the type. They are the same for all objects of a kind. */
function typeMetaOf(apiVersion: string, kind: string): Uint8Array {
  const key = `${apiVersion} ${kind}`;
  let start = starts.get(key);
  if (start === undefined) {
    const before = scratch.length;
    for (const [number, text] of [
      [2, kind],
      [1, apiVersion],
    ] as const) {
      const bytes = encodeText(text);
      scratch.bytes(bytes);
      scratch.varint(bytes.length);
      scratch.tag(number, 2);
    }
    scratch.close(1, before);
    scratch.bytes(Uint8Array.from(protobufMagic));
    start = scratch.take();
    starts.set(key, start);
  }
  return start;
}

const eventTypes = new Map<string, Uint8Array>();

/**
 * Encodes a watch event as a frame: four bytes for the length, then a metav1.WatchEvent with the object's whole body.
 * Kubernetes: serializer/protobuf, LengthDelimitedFramer.
 */
export function encodeProtobufEvent(type: string, body: Uint8Array): Uint8Array {
  let typePart = eventTypes.get(type);
  if (typePart === undefined) {
    const before = scratch.length;
    scratch.text(type);
    scratch.close(1, before);
    eventTypes.set(type, (typePart = scratch.take()));
  }
  // object is a RawExtension: a message with the body as its field 1.
  scratch.varint(body.length);
  scratch.tag(1, 2);
  const raw = scratch.take();
  scratch.varint(raw.length + body.length);
  scratch.tag(2, 2);
  const head = scratch.take();
  const length = typePart.length + head.length + raw.length + body.length;
  const size = Uint8Array.of(length >>> 24, (length >>> 16) & 0xff, (length >>> 8) & 0xff, length & 0xff);
  return concatBytes([size, typePart, head, raw, body]);
}
