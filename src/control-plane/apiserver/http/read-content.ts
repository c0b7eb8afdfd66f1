import {
  decodeStrict,
  forbidden,
  invalid,
  isJsonObject,
  newInvalidError,
  notSupported,
  type ResourceDefinition,
  restoreBytesMax,
  restores,
  schemaOf,
  strictErrorsInOrder,
  undecodableError,
} from '../../../kubernetes/api/index.ts';
import type { PatchType, RequestQuery } from '../../../kubernetes/client/index.ts';
import { newBadRequest } from '../errors.ts';
import { mediaType } from './content-negotiation.ts';
import { type Decoded, decodeObject, decodePatch } from './decode-body.ts';
import type { HttpCall } from './http-call.ts';
import { deleteOptionsFromQuery, type OptionsKind, requestQuery } from './query.ts';
import { readBody } from './read-body.ts';

/** Kubernetes: metav1 validation, FieldManagerMaxLength. */
const fieldManagerLengthMax = 128;

/** Puts the options of the URL into the record. Throws a StatusError if they are wrong. */
export function readOptions(call: HttpCall, kind: OptionsKind): void {
  call.query = requestQuery(call.parameters, kind) ?? call.query;
}

/** Puts the options and the body of a write into the record. Resolves with warnings about duplicate fields. */
export function readContent(call: HttpCall, definition: ResourceDefinition): Promise<readonly string[]> {
  if (call.verb === 'create' || call.verb === 'update') return readObject(call, definition);
  return call.verb === 'patch' ? readPatch(call, definition) : readDeletion(call);
}

async function readObject(call: HttpCall, definition: ResourceDefinition): Promise<readonly string[]> {
  const { exchange, subresource } = call;
  const contentType = exchange.headers['content-type'];
  readOptions(call, call.verb === 'create' ? 'CreateOptions' : 'UpdateOptions');
  // An administrator may send a snapshot, which in base64 is a third longer than its file.
  const isRestore = definition.schema === restores.schema && call.user.groups.includes('system:masters');
  const bytes = await readBody(exchange, isRestore ? 1.5 * restoreBytesMax : undefined);
  const kind = definition.subresources.find(({ name }) => name === subresource)?.kind ?? definition.kind;
  const decoded = decodeObject(bytes, contentType, kind);
  call.body = decoded.body;
  implyManager(call);
  return checkDuplicates(decoded, contentType, call.query, (text) => {
    const unknown = subresource === undefined ? unknownFieldsOf(call.body, definition) : [];
    // Upstream decodes custom resources twice, and reports duplicates first.
    const inOrder = definition.custom === undefined && !mediaType(contentType).endsWith('yaml');
    const whole = inOrder
      ? `strict decoding error: ${strictErrorsInOrder(bytes.toString('utf8'), unknown).join(', ')}`
      : `${text}${unknown.map((field) => `, unknown field ${JSON.stringify(field)}`).join('')}`;
    return undecodableError(kind, definition.version, whole);
  });
}

async function readPatch(call: HttpCall, definition: ResourceDefinition): Promise<readonly string[]> {
  const contentType = call.exchange.headers['content-type'];
  readOptions(call, 'PatchOptions');
  const bytes = await readBody(call.exchange);
  const decoded = decodePatch(bytes, contentType, definition.custom === undefined ? undefined : customPatches);
  call.patchType = decoded.patchType;
  call.body = decoded.body;
  const isApply = decoded.patchType === 'application/apply-patch+yaml';
  if (call.query.force !== undefined && !isApply) {
    throw newInvalidError('meta.k8s.io', 'PatchOptions', '', [
      forbidden('force', 'may not be specified for non-apply patch'),
    ]);
  }
  if (!isApply) implyManager(call); // an apply must name its field manager
  return checkDuplicates(decoded, contentType, call.query, (text) =>
    isApply
      ? newBadRequest(`error ${text.replace('strict decoding error:', 'strict decoding YAML:')}`)
      : newInvalidError('', '', '', [invalid('patch', bytes.toString('utf8'), text)]),
  );
}

async function readDeletion(call: HttpCall): Promise<readonly string[]> {
  const { exchange, parameters } = call;
  readOptions(call, call.verb === 'delete' ? 'DeleteOptions' : 'ListOptions');
  const bytes = await readBody(exchange);
  const contentType = exchange.headers['content-type'];
  call.body =
    bytes.length > 0 ? decodeObject(bytes, contentType, 'DeleteOptions').body : deleteOptionsFromQuery(parameters);
  if (asksForDryRun(call.body)) call.makeDryRun();
  return [];
}

/** Custom resources have no strategic merge, because their schemas have no merge keys. */
const customPatches: readonly PatchType[] = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/apply-patch+yaml',
];

/** The unknown fields in a body. They are reported together with duplicate ones. */
function unknownFieldsOf(body: unknown, definition: ResourceDefinition): readonly string[] {
  if (definition.custom !== undefined) return isJsonObject(body) ? definition.custom.decode(body).unknownFields : [];
  const schema = schemaOf(definition.schema);
  if (schema === undefined) return [];
  try {
    return decodeStrict(body, schema).unknownFields;
  } catch {
    return []; // the types are wrong, too
  }
}

/** The duplicate fields in a body, unless the client ignores them. Throws refuse's error if they are not allowed. */
function checkDuplicates(
  decoded: Decoded,
  contentType: string | undefined,
  query: RequestQuery,
  refuse: (text: string) => Error,
): readonly string[] {
  if (query.fieldValidation === 'Ignore') return [];
  const duplicates = decoded.duplicates();
  if (query.fieldValidation === 'Strict' && duplicates.length > 0) {
    const yaml = mediaType(contentType).endsWith('yaml') && duplicates[0]?.startsWith('line ') === true;
    throw refuse(
      `strict decoding error: ${yaml ? `yaml: unmarshal errors:\n  ${duplicates.join('\n  ')}` : duplicates.join(', ')}`,
    );
  }
  return duplicates;
}

/** Without a field manager, the user agent's first part counts. Kubernetes: handlers, managerOrUserAgent. */
function implyManager(call: HttpCall): void {
  if (call.query.fieldManager !== undefined) return;
  const tool = (call.exchange.headers['user-agent'] ?? '').split('/', 1)[0] ?? '';
  const printable = tool.replace(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu, '').slice(0, fieldManagerLengthMax);
  call.query = { ...call.query, fieldManager: printable || 'unknown', fieldManagerImplied: true };
}

/** In DeleteOptions, dryRun is a list. */
function asksForDryRun(options: unknown): boolean {
  const dryRun = isJsonObject(options) ? options['dryRun'] : undefined;
  if (!Array.isArray(dryRun) || dryRun.length === 0) return false;
  if (dryRun.every((item) => item === 'All')) return true;
  throw newInvalidError('meta.k8s.io', 'DeleteOptions', '', [notSupported('dryRun', dryRun, ['All'])]);
}
