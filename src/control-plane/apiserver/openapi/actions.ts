import type { ResourceDefinition } from '../../../kubernetes/api/index.ts';
import { type Method, object, type Operation, required, tagOf, titleOf } from './operation.ts';
import {
  deleteCollection,
  deleteParameters,
  force,
  get,
  listParameters,
  name,
  namespace,
  type Parameter,
  pretty,
  rest,
  writeParameters,
} from './parameters.ts';
import type { OpenApiObject, SchemaWriter } from './schemas.ts';
import { meta } from './special-schemas.ts';

/** What all operations with one action have in common. */
interface Action {
  readonly method: Method;
  /** The first word of the operation's id. */
  readonly word: string;
  readonly parameters: readonly Parameter[];
  readonly codes: readonly number[];
  /** The formats of the answer, if they are not those of an object. */
  readonly types?: readonly string[];
  readonly body?: 'object' | 'Patch' | 'DeleteOptions' | undefined;
}

const streamed = [...object, 'application/json;stream=watch', 'application/vnd.kubernetes.protobuf;stream=watch'];
const reading = { method: 'get', parameters: listParameters, codes: [200], types: streamed } as const;

const actions = {
  list: { ...reading, word: 'list' },
  watch: { ...reading, word: 'watch' },
  watchlist: { ...reading, word: 'watch' },
  get: { method: 'get', word: 'read', parameters: [], codes: [200] },
  post: { method: 'post', word: 'create', parameters: writeParameters, codes: [200, 201, 202], body: 'object' },
  put: { method: 'put', word: 'replace', parameters: writeParameters, codes: [200, 201], body: 'object' },
  patch: { method: 'patch', word: 'patch', parameters: [...writeParameters, force], codes: [200, 201], body: 'Patch' },
  delete: { method: 'delete', word: 'delete', parameters: deleteParameters, codes: [200, 202], body: 'DeleteOptions' },
  deletecollection: {
    method: 'delete',
    word: 'delete',
    parameters: deleteCollection,
    codes: [200],
    body: 'DeleteOptions',
  },
  connect: { method: 'get', word: 'connect', parameters: [], codes: [200], types: ['*/*'] },
} as const satisfies Record<string, Action>;

type ActionName = keyof typeof actions;

const jsonOrYaml = ['application/json', 'application/yaml'];

/** Where custom resources differ. Kubernetes: apiextensions-apiserver/pkg/controller/openapi/builder. */
const customActions: Partial<Record<ActionName, Partial<Action>>> = {
  list: { types: jsonOrYaml },
  get: { parameters: get },
  patch: { codes: [200] },
  deletecollection: { parameters: listParameters, body: undefined },
};

const patches = ['json-patch+json', 'merge-patch+json', 'strategic-merge-patch+json', 'apply-patch+yaml'].map(
  (type) => `application/${type}`,
);
const builtInFormats = { answer: object, body: ['*/*'], patch: patches };
const customFormats = {
  answer: jsonOrYaml,
  body: jsonOrYaml,
  patch: patches.filter((type) => !type.includes('strategic')),
};

/** Makes an operation. `noun` ends its id, `schema` is that of its answer, and `own` replaces what the action says. */
export type Make = (
  action: ActionName,
  path: string,
  noun: string,
  description: string,
  schema: OpenApiObject,
  own?: Partial<Action>,
) => Operation;

/** Returns a function that makes operations on a resource, or on its subresource of another kind. */
export function maker(
  definition: ResourceDefinition,
  writer: SchemaWriter,
  { group, version, kind }: NonNullable<Operation['kind']> = definition,
): Make {
  const isCustom = definition.custom !== undefined;
  const formats = isCustom ? customFormats : builtInFormats;
  return (action, path, noun, description, schema, own) => {
    const found: Action = { ...actions[action], ...(isCustom && customActions[action]), ...own };
    const { method, word, parameters, codes, types = formats.answer, body } = found;
    const all = [
      ...(path.includes('{name}') ? [name] : []),
      ...(path.includes('{namespace}') ? [namespace] : []),
      ...(path.endsWith('/{path}') ? [rest] : []),
      ...parameters,
      ...(action === 'connect' ? [] : [pretty]), // a connection has no JSON that could be formatted
    ];
    return {
      path,
      method,
      action,
      operationId: `${word}${titleOf(definition)}${noun}`,
      description,
      tag: tagOf(definition),
      kind: { group, version, kind },
      parameters: all.sort((a, b) => (a.name === b.name ? (a.in < b.in ? -1 : 1) : a.name < b.name ? -1 : 1)),
      ...(body && {
        body: {
          types: body === 'Patch' ? formats.patch : formats.body,
          schema: body === 'object' ? schema : required(writer, meta + body),
          required: body !== 'DeleteOptions',
        },
      }),
      answer: { types, schema, codes },
    };
  };
}
