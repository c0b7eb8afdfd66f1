import type {
  Descriptions,
  Field,
  ObjectSchema,
  ResourceDefinition,
  Schema,
  Union,
} from '../../../kubernetes/api/index.ts';
import { schemaOf } from '../../../kubernetes/api/index.ts';
import {
  apiExtensions,
  intOrStringTypes,
  meta,
  quantity,
  rawExtension,
  simpleSchemas,
  versionInfo,
  versionSchema,
} from './special-schemas.ts';

/** A JSON object in an OpenAPI document. */
export type OpenApiObject = { [key: string]: unknown };

/** Upstream registers these kinds in every group and version. */
const ofAllGroups = new Set([`${meta}DeleteOptions`, `${meta}WatchEvent`]);

/** Writes schemas as OpenAPI, and collects all definitions that they refer to. */
export class SchemaWriter {
  readonly definitions: { [name: string]: OpenApiObject } = {};
  private readonly descriptions: Descriptions;
  /** The start of each reference, before the definition's name. */
  private readonly prefix: string;
  private readonly isV2: boolean;

  /** The groups and versions in the document. */
  private readonly groupVersions: readonly { readonly group: string; readonly version: string }[];

  constructor(
    descriptions: Descriptions,
    version: 2 | 3,
    groupVersions: readonly { readonly group: string; readonly version: string }[] = [],
  ) {
    this.descriptions = descriptions;
    this.isV2 = version === 2;
    this.prefix = this.isV2 ? '#/definitions/' : '#/components/schemas/';
    this.groupVersions = groupVersions;
  }

  /** A reference to a custom resource's schema, which becomes a definition. Undefined for built-in kinds. */
  custom({ custom, schema, group, version, kind }: ResourceDefinition): OpenApiObject | undefined {
    const published = custom?.openApi(this.isV2 ? 2 : 3) as OpenApiObject | undefined;
    if (published === undefined) return undefined;
    this.definitions[schema] ??= {
      ...this.withMetadata(published),
      'x-kubernetes-group-version-kind': [{ group, version, kind }],
    };
    return { $ref: this.prefix + schema };
  }

  /** A reference to the list type of a custom resource, as upstream makes it. item refers to the kind. */
  listOf(definition: ResourceDefinition, item: OpenApiObject): OpenApiObject {
    const { group, version, kind, listKind, resource } = definition;
    const name = `${definition.schema.slice(0, definition.schema.lastIndexOf('.'))}.${listKind}`;
    this.definitions[name] ??= {
      description: `${listKind} is a list of ${kind}`,
      type: 'object',
      required: ['items'],
      properties: {
        ...this.typeMeta(),
        items: {
          description: `List of ${resource}. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md`,
          type: 'array',
          items: item,
        },
        metadata: this.described('Standard list metadata.', `${meta}ListMeta`),
      },
      'x-kubernetes-group-version-kind': [{ group, version, kind: listKind }],
    };
    return { $ref: this.prefix + name };
  }

  /** Adds the fields that every object has. Kubernetes: apiextensions-apiserver/pkg/controller/openapi/builder. */
  private withMetadata(published: OpenApiObject): OpenApiObject {
    // If the schema has no fields, clients would think that an object has only metadata.
    if (Object.keys(published).length === 1 && published['type'] === 'object') return published;
    const schema = this.isV2 ? withoutDefaults(published) : published;
    const properties = {
      ...(schema['properties'] as OpenApiObject | undefined),
      ...this.typeMeta(),
      metadata: this.described("Standard object's metadata.", `${meta}ObjectMeta`),
    };
    return { ...schema, type: 'object', properties };
  }

  private typeMeta(): OpenApiObject {
    const text = (field: string): OpenApiObject => {
      const description = this.descriptions.ofField('io.k8s.api.core.v1.Pod', field);
      return { ...(description === '' ? {} : { description }), type: 'string' };
    };
    return { apiVersion: text('apiVersion'), kind: text('kind') };
  }

  private described(description: string, name: string): OpenApiObject {
    const reference = this.reference(name) ?? {};
    return this.isV2 ? { description, ...reference } : { description, allOf: [reference] };
  }

  /** A reference to a definition. Adds the definition if necessary. Returns undefined if the name is unknown. */
  reference(name: string): OpenApiObject | undefined {
    if (simpleSchemas[name] !== undefined || name === versionInfo) return this.simple(name);
    const schema = schemaOf(name);
    return schema === undefined ? undefined : this.object(schema);
  }

  private simple(name: string): OpenApiObject {
    const simple = simpleSchemas[name] ?? versionSchema(this.isV2);
    this.definitions[name] ??= this.isV2 && 'oneOf' in simple ? { type: 'string', ...withoutOneOf(simple) } : simple;
    return { $ref: this.prefix + name };
  }

  private object(schema: ObjectSchema): OpenApiObject {
    if (this.definitions[schema.name] === undefined) {
      const definition: OpenApiObject = {};
      // Stored before its fields are written, because JSONSchemaProps refers to itself.
      this.definitions[schema.name] = definition;
      Object.assign(definition, this.inline(schema));
    }
    return { $ref: this.prefix + schema.name };
  }

  private inline(schema: ObjectSchema): OpenApiObject {
    const properties: OpenApiObject = {};
    for (const name of [...schema.fields.keys()].sort()) {
      const field = schema.fields.get(name);
      if (field !== undefined) properties[name] = this.field(schema, field);
    }
    const required = [...schema.fields.values()].filter((field) => field.mandatory).map((field) => field.name);
    const description = schema.description ?? this.descriptions.ofDefinition(schema.name);
    return {
      ...(description === '' ? {} : { description }),
      type: 'object',
      ...(required.length === 0 ? {} : { required }),
      ...(schema.fields.size === 0 ? {} : { properties }),
      ...this.kindsOf(schema),
      ...(schema.atomic ? { 'x-kubernetes-map-type': 'atomic' } : {}),
      ...(schema.preservesUnknown ? { 'x-kubernetes-preserve-unknown-fields': true } : {}),
      ...(schema.union === undefined ? {} : { 'x-kubernetes-unions': [unionOf(schema.union)] }),
    };
  }

  private field(owner: ObjectSchema, field: Field): OpenApiObject {
    const description = field.description ?? this.descriptions.ofField(owner.name, field.name);
    return {
      ...(description === '' ? {} : { description }),
      ...this.withDefault(
        field.schema,
        field.defaultText,
        !field.pointer && field.written,
        !field.pointer,
        description !== '',
      ),
      ...(field.retainsKeys && field.schema.type !== 'list' ? { 'x-kubernetes-patch-strategy': 'retainKeys' } : {}),
      ...(field.replacedByPatch ? { 'x-kubernetes-patch-strategy': 'replace' } : {}),
      ...(field.atomic === undefined ? {} : { 'x-kubernetes-map-type': field.atomic ? 'atomic' : 'granular' }),
    };
  }

  private kindsOf({ name, shortName: kind, kind: own }: ObjectSchema): OpenApiObject {
    if (ofAllGroups.has(name)) {
      const ofGroups = this.groupVersions
        .filter(({ group }) => group !== '')
        .map(({ group, version }) => ({ group, version, kind }));
      ofGroups.sort((a, b) => (a.group === b.group ? (a.version < b.version ? -1 : 1) : a.group < b.group ? -1 : 1));
      return { 'x-kubernetes-group-version-kind': [{ group: '', version: 'v1', kind }, ...ofGroups] };
    }
    return own === undefined ? {} : { 'x-kubernetes-group-version-kind': [own] };
  }

  /**
   * Adds the default to a value: the declared one, or the one that follows from its Go type. In version 3, a struct, or
   * a scalar that is always written, has a default. Kubernetes: kube-openapi/pkg/generators, mustEnforceDefault.
   */
  private withDefault(
    schema: Schema,
    text: string | undefined,
    written: boolean,
    plain: boolean,
    described: boolean,
  ): OpenApiObject {
    const value = this.value(schema);
    if (this.isV2) return value; // version 2 has no defaults
    const implied = schema.type === 'object' ? (plain ? {} : undefined) : written ? zero[schema.type] : undefined;
    const given = text === undefined ? implied : defaultOf(schema, text);
    // Readers ignore everything beside $ref. So if there is more, the reference must be wrapped.
    const wrapped = '$ref' in value && (described || given !== undefined) ? { allOf: [value] } : value;
    return given === undefined ? wrapped : { ...wrapped, default: given };
  }

  private value(schema: Schema): OpenApiObject {
    switch (schema.type) {
      case 'object':
        // The parts of a custom resource's schema have no definitions of their own.
        return schemaOf(schema.name) === schema ? this.object(schema) : this.inline(schema);
      case 'map':
        return { type: 'object', additionalProperties: this.item(schema.values) };
      case 'list':
        return {
          type: 'array',
          items: this.item(schema.items),
          ...(!schema.listTypeDeclared ? {} : { 'x-kubernetes-list-type': schema.listType }),
          ...(schema.mapKeys.length === 0 ? {} : { 'x-kubernetes-list-map-keys': schema.mapKeys }),
          ...(schema.mergesPatch
            ? { 'x-kubernetes-patch-strategy': schema.retainsKeys ? 'merge,retainKeys' : 'merge' }
            : {}),
          ...(schema.patchMergeKey === undefined ? {} : { 'x-kubernetes-patch-merge-key': schema.patchMergeKey }),
        };
      case 'any':
        if (schema.goType.startsWith('v1.JSON')) return this.simple(apiExtensions + schema.goType.slice('v1.'.length));
        return schema.encoding === 'json'
          ? { 'x-kubernetes-preserve-unknown-fields': true }
          : this.simple(schema.encoding === 'fields' ? `${meta}FieldsV1` : rawExtension);
      case 'quantity':
        return this.simple(quantity);
      case 'int-or-string':
        return this.simple(intOrStringTypes);
      case 'time':
        return this.simple(`${meta}Time`);
      case 'micro-time':
        return this.simple(`${meta}MicroTime`);
      case 'duration':
        return this.simple(`${meta}Duration`);
      case 'string':
        return schema.values.length === 0 ? { type: 'string' } : { type: 'string', enum: schema.values };
      case 'bytes':
        return {
          type: 'string',
          format: 'byte',
          ...(schema.listType === undefined ? {} : { 'x-kubernetes-list-type': schema.listType }),
        };
      case 'boolean':
        return { type: 'boolean' };
      case 'int32':
        return { type: 'integer', format: 'int32' };
      case 'int64':
        return { type: 'integer', format: 'int64' };
      case 'number':
        return { type: 'number', format: 'double' };
    }
  }

  private item(schema: Schema): OpenApiObject {
    return this.withDefault(schema, undefined, true, true, false);
  }
}

/** The values of Go types that were not set, as OpenAPI shows them. */
const zero: Readonly<Record<string, unknown>> = { string: '', boolean: false, int32: 0, int64: 0, number: 0 };

function defaultOf(schema: Schema, text: string): unknown {
  return schema.type === 'string' ? text : (JSON.parse(text) as unknown);
}

function unionOf({ discriminator, members }: Union): OpenApiObject {
  return {
    ...(discriminator === '' ? {} : { discriminator }),
    'fields-to-discriminateBy': Object.fromEntries(members),
  };
}

/** Removes defaults, because version 2 has none. A property with the name default stays. */
function withoutDefaults(schema: OpenApiObject): OpenApiObject {
  const { default: _, ...rest } = schema;
  for (const key of ['items', 'additionalProperties']) {
    const inner = rest[key];
    if (typeof inner === 'object' && inner !== null) rest[key] = withoutDefaults(inner as OpenApiObject);
  }
  const properties = rest['properties'];
  if (typeof properties === 'object' && properties !== null) {
    rest['properties'] = Object.fromEntries(
      Object.entries(properties).map(([name, property]) => [name, withoutDefaults(property as OpenApiObject)]),
    );
  }
  return rest;
}

function withoutOneOf(schema: OpenApiObject): OpenApiObject {
  const { oneOf: _, ...rest } = schema;
  return rest;
}
