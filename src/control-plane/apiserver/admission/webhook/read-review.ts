import { decodeBase64, decodeText, jsonKind, messageOf } from '../../../../base/index.ts';
import { parseExactJson } from '../../../../formats/index.ts';
import { isJsonObject, kindText, type Status } from '../../../../kubernetes/api/index.ts';
import { unknownKindText } from '../../errors.ts';

/** A webhook's answer. */
export interface Verdict {
  readonly allowed: boolean;
  /** Undefined if it wants no change. */
  readonly patch: unknown;
  readonly result: Partial<Status> | undefined;
  readonly warnings: readonly string[];
  readonly auditAnnotations: Readonly<Record<string, string>>;
}

/** The verdict, or why the answer is not usable. Kubernetes: webhook/request, VerifyAdmissionResponse. */
export function readReview(
  answer: object,
  version: 'v1' | 'v1beta1',
  uid: string,
  mutating: boolean,
): Verdict | string {
  const review = answer as { readonly kind?: unknown; readonly apiVersion?: unknown; readonly response?: unknown };
  const unread = (why: string) => `failed to call webhook: ${why}`;
  const invalid = (why: string) => `received invalid webhook response: ${why}`;
  const { kind = '', apiVersion = '', response } = review;
  if (typeof kind !== 'string' || typeof apiVersion !== 'string')
    return unread(
      `couldn't get version/kind; json parse error: ${unmarshalText(typeof kind === 'string' ? apiVersion : kind, 'string')}`,
    );
  if (version === 'v1' && (kind !== 'AdmissionReview' || apiVersion !== 'admission.k8s.io/v1')) {
    return kind === ''
      ? invalid(
          `expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got ${kindText(apiVersion, kind)}`,
        )
      : unread(otherKindText(apiVersion, kind));
  }
  if (response === undefined || response === null) return invalid('webhook response was absent');
  if (!isJsonObject(response))
    return unread(unmarshalText(response, `${version}.AdmissionResponse`, 'AdmissionReview.response'));
  const wrongType = findWrongType(response, version);
  if (wrongType !== undefined) return unread(wrongType);
  const given = response as AdmissionResponse;
  if (version === 'v1' && given.uid !== uid)
    return invalid(`expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(given.uid ?? '')}`);

  const patchText = given.patch ?? '';
  const { patchType } = given;
  if (version === 'v1' && mutating) {
    if (patchText !== '' && patchType === undefined)
      return invalid('webhook returned response.patch but not response.patchType');
    if (patchText === '' && patchType !== undefined)
      return invalid('webhook returned response.patchType but not response.patch');
    if (patchType === '') return invalid('webhook returned invalid response.patchType of ""');
  } else if (version === 'v1') {
    if (patchText !== '') return invalid('validating webhook may not return response.patch');
    if (patchType !== undefined) return invalid('validating webhook may not return response.patchType');
  }
  const verdict: Verdict = {
    allowed: given.allowed === true,
    patch: undefined,
    result: given.status ?? undefined,
    warnings: given.warnings ?? [],
    auditAnnotations: given.auditAnnotations ?? {},
  };
  if (!mutating || patchText === '' || !verdict.allowed) return verdict;
  const patch = decodePatch(patchText);
  if (typeof patch === 'string') return `received undecodable patch in webhook response: ${patch}`;
  if (patch.length === 0) return verdict;
  if (version === 'v1' && patchType !== 'JSONPatch') return `unsupported patch type ${JSON.stringify(patchType)}`;
  return { ...verdict, patch };
}

interface AdmissionResponse {
  readonly uid?: string;
  readonly allowed?: boolean;
  readonly status?: Partial<Status> | null;
  readonly patch?: string | null;
  readonly patchType?: string;
  readonly auditAnnotations?: Readonly<Record<string, string>> | null;
  readonly warnings?: readonly string[] | null;
}

/** The operations, or what is wrong with them. The text is known to be base64. */
function decodePatch(text: string): readonly unknown[] | string {
  try {
    const patch = parseExactJson(decodeText(decodeBase64(text) ?? new Uint8Array()));
    return Array.isArray(patch) ? patch : unmarshalText(patch, 'jsonpatch.Patch');
  } catch (error) {
    return messageOf(error);
  }
}

const fieldTypes: Readonly<Record<string, { readonly go: string; readonly fits: (value: unknown) => boolean }>> = {
  uid: { go: 'types.UID', fits: (value) => typeof value === 'string' },
  allowed: { go: 'bool', fits: (value) => typeof value === 'boolean' },
  status: { go: 'v1.Status', fits: isJsonObject },
  patch: { go: '[]uint8', fits: (value) => typeof value === 'string' && decodeBase64(value) !== undefined },
  patchType: { go: 'v1.PatchType', fits: (value) => typeof value === 'string' },
  auditAnnotations: {
    go: 'map[string]string',
    fits: (value) => isJsonObject(value) && Object.values(value).every((each) => typeof each === 'string'),
  },
  warnings: {
    go: '[]string',
    fits: (value) => Array.isArray(value) && value.every((each) => typeof each === 'string'),
  },
};

const statusTypes: Readonly<Record<string, string>> = {
  status: 'string',
  message: 'string',
  reason: 'string',
  code: 'number',
};

/** Finds a value that Go's decoder would refuse because of its type. */
function findWrongType(response: Readonly<Record<string, unknown>>, version: string): string | undefined {
  for (const [field, { go, fits }] of Object.entries(fieldTypes)) {
    const value = response[field];
    if (value === undefined || value === null || fits(value)) continue;
    if (field === 'patch' && typeof value === 'string') return 'illegal base64 data at input byte 0';
    return unmarshalText(value, go.replace(/^v1\.(?=Patch)/, `${version}.`), `AdmissionResponse.response.${field}`);
  }
  const status = response['status'] as Readonly<Record<string, unknown>> | undefined | null;
  for (const [field, type] of Object.entries(statusTypes)) {
    const value = status?.[field];
    if (value !== undefined && value !== null && typeof value !== type)
      return unmarshalText(value, type === 'number' ? 'int32' : 'string', `Status.response.status.${field}`);
  }
  return undefined;
}

function unmarshalText(value: unknown, goType: string, field?: string): string {
  const kind = jsonKind(value);
  return field === undefined
    ? `json: cannot unmarshal ${kind} into Go value of type ${goType}`
    : `json: cannot unmarshal ${kind} into Go struct field ${field} of type ${goType}`;
}

/** Upstream's message for another kind, or for a version that was not requested. */
function otherKindText(apiVersion: string, kind: string): string {
  if (kind === 'AdmissionReview' && apiVersion === 'admission.k8s.io/v1beta1')
    return 'converting (v1beta1.AdmissionReview) to (v1.AdmissionReview): unknown conversion';
  return unknownKindText(apiVersion, kind);
}
