import { jsonEqual, type Translate } from '../../../base/index.ts';
import { isJsonObject } from '../../../kubernetes/api/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { locateField } from '../documents/locate-field.ts';
import type { Problem } from '../problem.ts';
import type { CustomKind } from '../requests.ts';
import type { DefinitionInFile } from '../schema/custom-schemas.ts';

const namedMax = 3;
/** By apiVersion, what a file's definition lacks. Undefined if that version is the same as the cluster's. */
const compared = new WeakMap<DefinitionInFile, Map<string, readonly string[] | undefined>>();

/** Says at an object's kind that a file's definition hides the installed one. It is a warning if the file's has less. */
export function findHiddenDefinition(
  document: ManifestDocument,
  definition: DefinitionInFile,
  translate: Translate,
): readonly Problem[] {
  if (definition.installed.length === 0) return [];
  const { apiVersion = '', kind = '' } = document.header;
  const known = compared.get(definition) ?? new Map<string, readonly string[] | undefined>();
  compared.set(definition, known);
  if (!known.has(apiVersion)) known.set(apiVersion, compareVersion(definition, apiVersion));
  const lacking = known.get(apiVersion);
  if (lacking === undefined) return [];
  const notice: Problem = {
    range: locateField(document, 'kind'),
    severity: 'information',
    code: 'other-definition',
    message: translate(
      '{0} is checked against the CustomResourceDefinition in {1}, which differs from the cluster’s.',
      kind,
      fileNameOf(definition.file),
    ),
  };
  if (lacking.length === 0) return [notice];
  const named = [...lacking.slice(0, namedMax), ...(lacking.length > namedMax ? ['…'] : [])].join(', ');
  return [
    {
      ...notice,
      severity: 'warning',
      message: `${notice.message} ${translate('Only the cluster’s definition has {0}.', named)}`,
    },
  ];
}

function compareVersion({ kinds, installed }: DefinitionInFile, apiVersion: string): readonly string[] | undefined {
  const isUsed = (kind: CustomKind): boolean => kind.apiVersion === apiVersion;
  const [inFile, inCluster] = [kinds.find(isUsed), installed.find(isUsed)];
  if (inFile === undefined) return inCluster && [apiVersion];
  return isStoredAs(inFile.schema, inCluster?.schema) ? undefined : lackingFields(inFile.schema, inCluster?.schema, '');
}

/** The API server leaves out empty fields, such as `nullable: false`. */
function isStoredAs(written: unknown, stored: unknown): boolean {
  if (stored === undefined) return [undefined, null, false, '', [], {}].some((empty) => jsonEqual(written, empty));
  if (!isJsonObject(written) || !isJsonObject(stored)) return jsonEqual(written, stored);
  return Object.keys({ ...written, ...stored }).every((key) => isStoredAs(written[key], stored[key]));
}

function lackingFields(inFile: unknown, inCluster: unknown, prefix: string): readonly string[] {
  const own = propertiesOf(inFile);
  return [...propertiesOf(inCluster)].flatMap(([name, schema]) =>
    own.has(name) ? lackingFields(own.get(name), schema, `${prefix}${name}.`) : prefix + name,
  );
}

function propertiesOf(schema: unknown): ReadonlyMap<string, unknown> {
  if (!isJsonObject(schema)) return new Map();
  const { properties, items, additionalProperties } = schema;
  return isJsonObject(properties) ? new Map(Object.entries(properties)) : propertiesOf(items ?? additionalProperties);
}

function fileNameOf(uri: string): string {
  const name = uri.slice(uri.lastIndexOf('/') + 1);
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}
