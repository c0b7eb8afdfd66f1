import {
  apiPathOf,
  type ResourceDefinition,
  schemaOfKind,
  type SubresourceDefinition,
} from '../../../kubernetes/api/index.ts';
import { type Make, maker } from './actions.ts';
import { articleOf, capital, type Method, object, type Operation, required } from './operation.ts';
import { optionsParameters } from './parameters.ts';
import type { OpenApiObject, SchemaWriter } from './schemas.ts';
import { meta } from './special-schemas.ts';

const text: OpenApiObject = { type: 'string' };

/** If one of these is deleted, the answer is the object itself. Kubernetes: registry.Store, ReturnDeletedObject. */
const answeredWhenDeleted: Readonly<Record<string, readonly string[] | 'all'>> = {
  '': ['PersistentVolumeClaim', 'Pod', 'PodTemplate', 'ResourceQuota', 'ServiceAccount', 'Service', 'PersistentVolume'],
  'resource.k8s.io': 'all',
  'storage.k8s.io': ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment', 'VolumeAttributesClass'],
};

/** The operations on a resource. Adds the schemas that they need to writer. Kubernetes: endpoints/installer.go. */
export function operationsOf(definition: ResourceDefinition, writer: SchemaWriter): readonly Operation[] {
  if (definition.custom !== undefined) return customOperations(definition, writer);
  const { group, kind, resource, namespaced, verbs } = definition;
  const { root, scope, collection, item, named } = namesOf(definition);
  const has = (verb: string) => verbs.includes(verb);
  // If the kind has no schema, any object is allowed.
  const self = writer.reference(definition.schema) ?? { type: 'object' };
  const list = has('list') ? (writer.reference(`${definition.schema}List`) ?? writer.listOf(definition, self)) : self;
  const status = () => required(writer, `${meta}Status`);
  const answered = answeredWhenDeleted[group];
  const deleted = () => (answered === 'all' || answered?.includes(kind) ? self : status());
  const make = maker(definition, writer);
  const one = `${articleOf(kind)} ${kind}`;
  const listing = `${has('watch') ? 'list or watch' : 'list'} objects of kind ${kind}`;
  const watches = () => {
    const event = required(writer, `${meta}WatchEvent`);
    const ofList = `watch individual changes to a list of ${kind}. deprecated: use the 'watch' parameter with a list operation instead.`;
    const ofItem = `watch changes to an object of kind ${kind}. deprecated: use the 'watch' parameter with a list operation instead, filtered to a single item with the 'fieldSelector' parameter.`;
    return [
      make('watchlist', `${root}/watch/${scope}${resource}`, `${named}List`, ofList, event),
      make('watch', `${root}/watch/${scope}${resource}/{name}`, named, ofItem, event),
      namespaced && make('watchlist', `${root}/watch/${resource}`, `${kind}ListForAllNamespaces`, ofList, event),
    ];
  };
  return present([
    has('list') && make('list', collection, named, listing, list),
    has('create') && make('post', collection, named, `create${one}`, self),
    has('deletecollection') &&
      make('deletecollection', collection, `Collection${named}`, `delete collection of ${kind}`, status()),
    has('get') && make('get', item, named, `read the specified ${kind}`, self),
    has('update') && make('put', item, named, `replace the specified ${kind}`, self),
    has('patch') && make('patch', item, named, `partially update the specified ${kind}`, self),
    has('delete') && make('delete', item, named, `delete${one}`, deleted()),
    has('list') && namespaced && make('list', `${root}/${resource}`, `${kind}ForAllNamespaces`, listing, list),
    ...(has('watch') ? watches() : []),
    ...definition.subresources.flatMap((subresource) => subresourceOperations(definition, subresource, self, writer)),
  ]);
}

/** Kubernetes: apiextensions-apiserver/pkg/controller/openapi/builder. */
function customOperations(definition: ResourceDefinition, writer: SchemaWriter): readonly Operation[] {
  const { kind, resource, namespaced, subresources } = definition;
  const { root, collection, item, named } = namesOf(definition);
  const self = writer.custom(definition) ?? {};
  const status = required(writer, `${meta}Status`);
  const list = writer.listOf(definition, self);
  const make = maker(definition, writer);
  const one = `${articleOf(kind)} ${kind}`;
  const listing = `list objects of kind ${kind}`;
  const ofItem = (path: string, noun: string, owner: string, schema: OpenApiObject) => [
    make('get', path, noun, `read ${owner}`, schema),
    make('put', path, noun, `replace ${owner}`, schema),
    make('patch', path, noun, `partially update ${owner}`, schema),
  ];
  const ofSubresource = (name: string, schema: () => OpenApiObject) =>
    subresources.some((each) => each.name === name)
      ? ofItem(`${item}/${name}`, named + capital(name), `${name} of the specified ${kind}`, schema())
      : [];
  return present([
    make('list', collection, named, listing, list),
    make('post', collection, named, `create${one}`, self),
    make('deletecollection', collection, `Collection${named}`, `delete collection of ${kind}`, status),
    ...ofItem(item, named, `the specified ${kind}`, self),
    make('delete', item, named, `delete${one}`, status),
    namespaced && make('list', `${root}/${resource}`, `${kind}ForAllNamespaces`, listing, list),
    ...ofSubresource('status', () => self),
    ...ofSubresource('scale', () => required(writer, 'io.k8s.api.autoscaling.v1.Scale')),
  ]);
}

function subresourceOperations(
  definition: ResourceDefinition,
  subresource: SubresourceDefinition,
  self: OpenApiObject,
  writer: SchemaWriter,
): readonly Operation[] {
  const { name, kind, verbs, group = definition.group, version = definition.version } = subresource;
  const make = maker(definition, writer, { group, version, kind });
  const { item, named } = namesOf(definition);
  const path = `${item}/${name}`;
  const noun = named + capital(name);
  const part = `${name} of the specified ${definition.kind}`;
  if (kind.endsWith('Options')) return connections(definition, subresource, path, noun, make);
  if (name === 'log') {
    const own = { parameters: optionsParameters('PodLogOptions'), types: ['text/plain', ...object] };
    return [make('get', path, noun, `read ${part}`, text, own)];
  }
  const schema = kind === definition.kind ? undefined : schemaOfKind(group, version, kind)?.name;
  const answer = schema === undefined ? self : required(writer, schema);
  const creating = `create ${name} of${articleOf(definition.kind)} ${definition.kind}`;
  return present([
    verbs.includes('get') && make('get', path, noun, `read ${part}`, answer),
    verbs.includes('update') && make('put', path, noun, `replace ${part}`, answer),
    verbs.includes('create') && make('post', path, noun, creating, answer),
    verbs.includes('patch') && make('patch', path, noun, `partially update ${part}`, answer),
  ]);
}

const methodsOfProxy: readonly Method[] = ['get', 'put', 'post', 'delete', 'options', 'head', 'patch'];
const methodsOfStream: readonly Method[] = ['get', 'post'];

function connections(
  definition: ResourceDefinition,
  { name, kind }: SubresourceDefinition,
  path: string,
  noun: string,
  make: Make,
): readonly Operation[] {
  const parameters = optionsParameters(kind);
  const connect = (at: string, suffix: string) => (method: Method) => {
    const description = `connect ${method.toUpperCase()} requests to ${name} of ${definition.kind}`;
    return make('connect', at, capital(method) + noun + suffix, description, text, { method, parameters });
  };
  if (name !== 'proxy') return methodsOfStream.map(connect(path, ''));
  return [...methodsOfProxy.map(connect(path, '')), ...methodsOfProxy.map(connect(`${path}/{path}`, 'WithPath'))];
}

/** The paths of a resource, and its name in the ids of operations. */
function namesOf({ group, version, kind, resource, namespaced }: ResourceDefinition) {
  const root = apiPathOf({ group, version });
  const scope = namespaced ? 'namespaces/{namespace}/' : '';
  const collection = `${root}/${scope}${resource}`;
  return { root, scope, collection, item: `${collection}/{name}`, named: `${namespaced ? 'Namespaced' : ''}${kind}` };
}

const present = (operations: readonly (Operation | false)[]) => operations.filter((each) => each !== false);
