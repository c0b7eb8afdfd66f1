import type { ResourceDefinition } from '../../../kubernetes/api/index.ts';
import type { Parameter } from './parameters.ts';
import type { OpenApiObject, SchemaWriter } from './schemas.ts';

/** The formats of a built-in object. */
export const object = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];

export type Method = 'get' | 'put' | 'post' | 'delete' | 'options' | 'head' | 'patch';

/** An operation on a path. It can be written for OpenAPI v2 and v3. */
export interface Operation {
  readonly path: string;
  readonly method: Method;
  readonly operationId: string;
  readonly description: string;
  readonly tag: string;
  /** Only for resources. */
  readonly action?: string;
  readonly kind?: { readonly group: string; readonly version: string; readonly kind: string };
  /** Sorted by name. */
  readonly parameters: readonly Parameter[];
  readonly body?: { readonly types: readonly string[]; readonly schema: OpenApiObject; readonly required: boolean };
  readonly answer: {
    readonly types: readonly string[];
    readonly schema: OpenApiObject;
    readonly codes: readonly number[];
  };
}

/** A reference to a schema that must exist in the program. */
export function required(writer: SchemaWriter, name: string): OpenApiObject {
  const reference = writer.reference(name);
  if (reference === undefined) throw new Error(`OpenAPI: no schema ${name}`);
  return reference;
}

/** Kubernetes: installer.go, GetArticleForNoun. */
export function articleOf(noun: string): string {
  if (noun.endsWith('s') && !noun.endsWith('ss')) return '';
  return /^[aeiou]/i.test(noun) ? ' an' : ' a';
}

/** A group's name in ids, e.g. core, apps, rbacAuthorization. Kubernetes: openapi.GetOperationIDAndTags. */
export function groupTitle(group: string): string {
  const [first = '', ...rest] = (group === '' ? 'core' : group.replace(/\.k8s\.io$/, '')).split('.');
  return first + rest.map(capital).join('');
}

/** For example: core_v1. */
export function tagOf({ group, version }: Pick<ResourceDefinition, 'group' | 'version'>): string {
  return `${groupTitle(group)}_${version}`;
}

/** For example: CoreV1, AppsV1, RbacAuthorizationV1. */
export function titleOf({ group, version }: Pick<ResourceDefinition, 'group' | 'version'>): string {
  return capital(groupTitle(group)) + capital(version);
}

/** Makes the first letter a capital. */
export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
