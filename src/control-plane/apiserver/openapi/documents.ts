import { ownValue } from '../../../base/index.ts';
import { apiPathOf, type Descriptions, type ResourceDefinition } from '../../../kubernetes/api/index.ts';
import { groupVersions, type GroupVersionResources } from './discovery.ts';
import { capital, groupTitle, object, type Operation, tagOf, titleOf } from './operation.ts';
import { operationsOf } from './paths.ts';
import { type OpenApiObject, SchemaWriter } from './schemas.ts';
import { meta } from './special-schemas.ts';
import { sorted, writePaths } from './write-paths.ts';

const security = {
  BearerToken: { type: 'apiKey', description: 'Bearer Token authentication', name: 'authorization', in: 'header' },
};

interface OtherPath {
  readonly tag: string;
  readonly operationId: string;
  readonly description: string;
  /** The name of the answer's schema. Default: the answer is a text. */
  readonly schema?: string;
  /** The only format of the answer. Default: those of an object. */
  readonly type?: string;
}

/** The paths that are not API groups. */
const others: Readonly<Record<string, OtherPath>> = {
  '.well-known/openid-configuration': {
    tag: 'WellKnown',
    operationId: 'getServiceAccountIssuerOpenIDConfiguration',
    description: 'get service account issuer OpenID configuration',
    type: 'application/json',
  },
  api: {
    tag: 'core',
    operationId: 'getCoreAPIVersions',
    description: 'get available API versions',
    schema: `${meta}APIVersions`,
  },
  apis: {
    tag: 'apis',
    operationId: 'getAPIVersions',
    description: 'get available API versions',
    schema: `${meta}APIGroupList`,
  },
  'openid/v1/jwks': {
    tag: 'openid',
    operationId: 'getServiceAccountIssuerOpenIDKeyset',
    description: 'get the public keys of service account tokens',
    type: 'application/jwk-set+json',
  },
  version: {
    tag: 'version',
    operationId: 'getCodeVersion',
    description: 'get the version information for this server',
    schema: 'io.k8s.apimachinery.pkg.version.Info',
    type: 'application/json',
  },
};

/** The operation on a path that is not a resource, for example a list of groups or versions. */
function documentOperation(path: string, { schema, type, ...names }: OtherPath, writer: SchemaWriter): Operation {
  const answer = schema === undefined ? { type: 'string' } : (writer.reference(schema) ?? {});
  const types = type === undefined ? object : [type];
  return {
    ...names,
    path: `/${path}/`,
    method: 'get',
    parameters: [],
    answer: { types, schema: answer, codes: [200] },
  };
}

/** A hash of a document's sources. It changes only if the document does. */
export type Hash = (text: string) => string;

/** The index at /openapi/v3. It has the address of each document, with a hash that changes with the document. */
export function openApiV3Index(resources: readonly ResourceDefinition[], hash: Hash): object {
  const all = groupVersions(resources);
  const paths: { [path: string]: object } = {};
  const add = (path: string, text: string) =>
    (paths[path] = { serverRelativeURL: `/openapi/v3/${path}?hash=${hash(text)}` });
  // The schemas of built-in kinds never change while the program runs. So only the served resources matter for the
  // hash.
  for (const path of Object.keys(others)) add(path, path);
  for (const group of groupsOf(all)) add(`apis/${group}`, group);
  for (const entry of all) {
    add(
      pathOf(entry),
      JSON.stringify(
        entry.resources.map((definition) => {
          const { resource, kind, schema, verbs, subresources, custom } = definition;
          return [resource, kind, schema, verbs, subresources, custom?.openApi(3)];
        }),
      ),
    );
  }
  return { paths: sorted(paths) };
}

function pathOf({ group, version }: Pick<GroupVersionResources, 'group' | 'version'>): string {
  return apiPathOf({ group, version }).slice(1);
}

/** The OpenAPI v3 document for a path in the index, if there is one. version is for example 1.36. */
export function openApiV3Document(
  resources: readonly ResourceDefinition[],
  path: string,
  descriptions: Descriptions,
  version: string,
): object | undefined {
  const entry = groupVersions(resources).find((candidate) => pathOf(candidate) === path);
  const writer = new SchemaWriter(descriptions, 3, entry === undefined ? [] : [entry]);
  const operations =
    entry === undefined ? operationsOfPath(path, resources, writer) : operationsOfVersion(entry, writer);
  if (operations.length === 0) return undefined;
  const custom = entry !== undefined && isCustom(entry);
  return {
    openapi: '3.0.0',
    info: custom ? { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' } : { title: 'Kubernetes', version },
    paths: writePaths(operations, 3),
    components: {
      ...(Object.keys(writer.definitions).length === 0 ? {} : { schemas: sorted(writer.definitions) }),
      ...(custom ? {} : { securitySchemes: security }),
    },
  };
}

function operationsOfPath(
  path: string,
  resources: readonly ResourceDefinition[],
  writer: SchemaWriter,
): readonly Operation[] {
  const other = ownValue(others, path);
  if (other !== undefined) return [documentOperation(path, other, writer)];
  const group = path.startsWith('apis/') ? path.slice('apis/'.length) : '';
  return groupsOf(groupVersions(resources)).includes(group) ? [groupOperation(group, writer)] : [];
}

/** The groups that have their own document. Groups with only custom resources have none. */
function groupsOf(all: readonly GroupVersionResources[]): readonly string[] {
  return [...new Set(all.filter((entry) => entry.group !== '' && !isCustom(entry)).map(({ group }) => group))];
}

function groupOperation(group: string, writer: SchemaWriter): Operation {
  const title = groupTitle(group);
  const names = { tag: title, operationId: `get${capital(title)}APIGroup`, description: 'get information of a group' };
  return documentOperation(`apis/${group}`, { ...names, schema: `${meta}APIGroup` }, writer);
}

function operationsOfVersion(entry: GroupVersionResources, writer: SchemaWriter): readonly Operation[] {
  const list = {
    tag: tagOf(entry),
    operationId: `get${titleOf(entry)}APIResources`,
    description: 'get available resources',
    schema: `${meta}APIResourceList`,
  };
  // For custom resources, upstream does not describe the list of resources.
  return [
    ...(isCustom(entry) ? [] : [documentOperation(pathOf(entry), list, writer)]),
    ...entry.resources.filter(isPublished).flatMap((definition) => operationsOf(definition, writer)),
  ];
}

function isCustom(entry: GroupVersionResources): boolean {
  return entry.resources.every(({ custom }) => custom !== undefined);
}

function isPublished({ custom }: ResourceDefinition): boolean {
  return custom === undefined || custom.openApi(3) !== undefined;
}

/** The OpenAPI v2 (Swagger) document of all served resources. */
export function openApiV2Document(
  resources: readonly ResourceDefinition[],
  descriptions: Descriptions,
  version: string,
): OpenApiObject {
  const all = groupVersions(resources);
  const writer = new SchemaWriter(descriptions, 2, all);
  const operations = [
    ...Object.entries(others).map(([path, other]) => documentOperation(path, other, writer)),
    ...groupsOf(all).map((group) => groupOperation(group, writer)),
    ...all.flatMap((entry) => operationsOfVersion(entry, writer)),
  ];
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version },
    paths: writePaths(operations, 2),
    definitions: sorted(writer.definitions),
    securityDefinitions: {
      BearerToken: { description: 'Bearer Token authentication', type: 'apiKey', name: 'authorization', in: 'header' },
    },
    security: [{ BearerToken: [] }],
  };
}
