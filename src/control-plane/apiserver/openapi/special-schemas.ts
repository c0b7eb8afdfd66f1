// Types that the schemas of the API don't describe as clients see them.
import type { JsonObject } from '../../../kubernetes/api/index.ts';

export const quantity = 'io.k8s.apimachinery.pkg.api.resource.Quantity';
export const intOrStringTypes = 'io.k8s.apimachinery.pkg.util.intstr.IntOrString';
export const meta = 'io.k8s.apimachinery.pkg.apis.meta.v1.';
export const rawExtension = 'io.k8s.apimachinery.pkg.runtime.RawExtension';

export const apiExtensions = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.';
export const versionInfo = 'io.k8s.apimachinery.pkg.version.Info';

/** These types are objects in Go, but simple values in JSON. */
export const simpleSchemas: Readonly<Record<string, JsonObject>> = {
  [quantity]: {
    description: 'Quantity is a fixed-point representation of a number, e.g. 100m, 1.5Gi or 1e3.',
    oneOf: [{ type: 'string' }, { type: 'number' }],
  },
  [intOrStringTypes]: {
    description: 'IntOrString is a type that can hold an int32 or a string.',
    format: 'int-or-string',
    oneOf: [{ type: 'integer' }, { type: 'string' }],
  },
  [`${meta}Time`]: {
    description: 'Time is a time of RFC 3339 with second precision.',
    type: 'string',
    format: 'date-time',
  },
  [`${meta}MicroTime`]: {
    description: 'MicroTime is a time of RFC 3339 with microsecond precision.',
    type: 'string',
    format: 'date-time',
  },
  [`${meta}Duration`]: { description: 'Duration is a span of time as Go writes it, e.g. 1h30m.', type: 'string' },
  [`${meta}FieldsV1`]: {
    description: 'FieldsV1 stores a set of fields in a data structure like a Trie, in JSON format.',
    type: 'object',
  },
  [rawExtension]: { description: 'RawExtension is used to hold extensions in external versions.', type: 'object' },
  [`${meta}Patch`]: {
    description: 'Patch is provided to give a concrete name and type to the Kubernetes PATCH request body.',
    type: 'object',
  },
  [`${apiExtensions}JSON`]: { description: 'JSON represents any valid JSON value.' },
  [`${apiExtensions}JSONSchemaPropsOrBool`]: {
    description: 'JSONSchemaPropsOrBool is a JSON Schema, or true or false.',
  },
  [`${apiExtensions}JSONSchemaPropsOrArray`]: {
    description: 'JSONSchemaPropsOrArray is a JSON Schema or a list of them.',
  },
  [`${apiExtensions}JSONSchemaPropsOrStringArray`]: {
    description: 'JSONSchemaPropsOrStringArray is a JSON Schema or a list of names.',
  },
};

/** The fields of the type of /version, which is not an API object. */
const versionFields = [
  'major',
  'minor',
  'gitVersion',
  'gitCommit',
  'gitTreeState',
  'buildDate',
  'goVersion',
  'compiler',
  'platform',
];
const versionOptionalFields = ['emulationMajor', 'emulationMinor', 'minCompatibilityMajor', 'minCompatibilityMinor'];

/** The schema of /version. */
export function versionSchema(isV2: boolean): JsonObject {
  const field = isV2 ? { type: 'string' } : { type: 'string', default: '' };
  return {
    description: 'Info says which version a server is of.',
    type: 'object',
    required: versionFields,
    properties: Object.fromEntries(
      [
        ...versionFields.map((name) => [name, field] as const),
        ...versionOptionalFields.map((name) => [name, { type: 'string' }] as const),
      ].sort(([a], [b]) => (a < b ? -1 : 1)),
    ),
  };
}
