import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { FactExtra, FactField, Facts } from '../facts.ts';
import { type GoConstant, type GoField, type GoType, parseGoDeclarations } from './go-declarations.ts';

/** The packages below k8s.io that the lab serves. Alpha and beta versions are left out. */
const packagePatterns = [
  'api/*/v[0-9]',
  'apiextensions-apiserver/pkg/apis/apiextensions/v1',
  'apimachinery/pkg/apis/meta/v1',
  'kube-aggregator/pkg/apis/apiregistration/v1',
];
const testOrGeneratedFile = /_test\.go$|generated/;
/** The JSON of these types does not follow from their fields. generate-schema.ts has them as scalars. */
const ignoredType = /\.(meta\.v1\.(Time|MicroTime|Duration|InternalEvent)|JSONSchemaPropsOr\w+)$/;

/** A type under its name in OpenAPI, with its package. */
interface ApiType extends GoType {
  readonly fullName: string;
  readonly goPackage: GoPackage;
}

interface GoPackage {
  readonly constants: readonly GoConstant[];
  /** All packages, by names like corev1. */
  readonly imports: ReadonlyMap<string, GoPackage>;
}

/** Reads the facts from a checkout of kubernetes/kubernetes, or from a folder with checkouts of its four API modules. */
export function readFacts(checkout: string): Facts {
  const types = readApiTypes(checkout)
    .filter(({ fullName }) => !ignoredType.test(fullName))
    .sort((a, b) => (a.fullName < b.fullName ? -1 : 1));
  const tabulate = <T>(factOf: (type: ApiType) => T | undefined): Record<string, T> =>
    Object.fromEntries(types.map((type) => [type.fullName, factOf(type)]).filter(([, fact]) => fact !== undefined));
  return {
    types: tabulate(describeStruct),
    aliases: tabulate(({ definition }) => (typeof definition === 'string' ? definition : undefined)),
    enums: tabulate(describeEnum),
    unions: tabulate(describeUnion),
    atomicStructs: types.filter((type) => markerValue(type, 'structType') === 'atomic').map(({ fullName }) => fullName),
  };
}

function readApiTypes(checkout: string): ApiType[] {
  const staging = path.join(checkout, 'staging', 'src', 'k8s.io');
  const modules = existsSync(staging) ? staging : checkout;
  const imports = new Map<string, GoPackage>();
  return packagePatterns.flatMap((pattern) => {
    const types = globSync(pattern, { cwd: modules }).flatMap((folder) => readPackage(modules, folder, imports));
    if (types.length === 0) throw new Error(`There are no Go types in ${path.join(modules, pattern)}`);
    return types;
  });
}

/** Returns a package's types, and adds it to the imports. */
function readPackage(modules: string, folder: string, imports: Map<string, GoPackage>): ApiType[] {
  const files = globSync('*.go', { cwd: path.join(modules, folder) })
    .filter((name) => !testOrGeneratedFile.test(name))
    .map((name) => path.join(modules, folder, name))
    .map((file) => parseGoDeclarations(readFileSync(file, 'utf8'), file));
  const goPackage = { constants: files.flatMap((file) => file.constants), imports };
  imports.set(folder.split(path.sep).slice(-2).join(''), goPackage);
  const prefix = `io.k8s.${folder.replaceAll(path.sep, '.')}`;
  return files.flatMap(({ types }) =>
    types.map((type) => ({ ...type, fullName: `${prefix}.${type.name}`, goPackage })),
  );
}

function describeStruct(type: ApiType): FactField[] | undefined {
  if (typeof type.definition === 'string') return undefined;
  return type.definition.filter(isSerialized).map((field) => {
    const protoNumber = Number(field.tags.get('protobuf')?.split(',')[1] ?? 0);
    const basics = [jsonName(field), field.type.replace('interface{}', 'any'), protoNumber] as const;
    const extra = describeExtra(field, type);
    return Object.keys(extra).length === 0 ? basics : [...basics, extra];
  });
}

function describeExtra(field: GoField, owner: ApiType): FactExtra {
  const inline = jsonName(field) === null;
  const omitsEmpty = field.tags.get('json')?.includes(',omitempty') === true;
  const isAlwaysWritten = !inline && !omitsEmpty;
  const listMapKeys = field.markers.filter(([name]) => name === 'listMapKey').map(([, key]) => key);
  const extra = {
    default: resolveDefault(field, owner),
    inline,
    listMapKeys: listMapKeys.length > 0 && listMapKeys,
    listType: markerValue(field, 'listType'),
    mandatory: omitsEmpty && hasMarker(field, 'required'),
    mapType: markerValue(field, 'mapType'),
    patchMergeKey: field.tags.get('patchMergeKey'),
    patchStrategy: field.tags.get('patchStrategy'),
    required: isAlwaysWritten && !hasMarker(field, 'optional'),
    structType: markerValue(field, 'structType'),
    written: isAlwaysWritten && hasMarker(field, 'optional'),
  } satisfies Record<keyof FactExtra, unknown>;
  return Object.fromEntries(Object.entries(extra).filter(([, value]) => value));
}

/** A default is JSON, or names a constant: `+default=ref(ProtocolTCP)`. */
function resolveDefault(field: GoField, owner: ApiType): string | undefined {
  return markerValue(field, 'default')?.replace(/^ref\((.*)\)$/, (_, name: string) =>
    JSON.stringify(evaluateString(name, owner)),
  );
}

/** The value of a literal, of a constant, or of an imported constant such as corev1.IPv4Protocol. */
function evaluateString(expression: string, owner: ApiType, scope = owner.goPackage): string {
  if (/^"[^"\\]*"$/.test(expression)) return expression.slice(1, -1);
  const [, alias, name] = /^(?:(\w+)\.)?(\w+)$/.exec(expression) ?? [];
  const home = alias === undefined ? scope : scope.imports.get(alias);
  const constant = home?.constants.find((one) => one.name === name);
  if (constant === undefined) throw new Error(`${owner.fullName}: can't evaluate ${expression}`);
  return evaluateString(constant.expression, owner, home);
}

function describeEnum(type: ApiType): string[] | undefined {
  if (!hasMarker(type, 'enum')) return undefined;
  const values = type.goPackage.constants
    .filter((constant) => constant.type === type.name)
    .map(({ expression }) => evaluateString(expression, type));
  if (values.length === 0 && type.definition === 'string')
    throw new Error(`${type.fullName}: the enum has no constants`);
  return [...new Set(values)].sort();
}

function describeUnion(type: ApiType): Facts['unions'][string] | undefined {
  if (!hasMarker(type, 'union') || typeof type.definition === 'string') return undefined;
  const discriminator = type.definition.find((field) => hasMarker(field, 'unionDiscriminator'));
  const members = type.definition
    .filter((field) => field !== discriminator)
    .map((field) => [jsonName(field), field.name]);
  return [(discriminator && jsonName(discriminator)) ?? '', Object.fromEntries(members.sort())];
}

const isSerialized = ({ name = '', tags }: GoField): boolean => tags.get('json') !== '-' && !/^[a-z_]/.test(name);

/** The key of a field in JSON, or null if it is inlined. */
const jsonName = ({ name, tags }: GoField): string | null => tags.get('json')?.split(',')[0] || name || null;

const markerValue = ({ markers }: GoType | GoField, wanted: string): string | undefined =>
  markers.find(([name]) => name === wanted)?.[1];

const hasMarker = (declaration: GoType | GoField, name: string): boolean =>
  markerValue(declaration, name) !== undefined;
