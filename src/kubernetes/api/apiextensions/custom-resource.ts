import { compareVersions } from '../api-version.ts';
import { allVerbs, scaleSubresource, statusSubresource } from '../define-resource.ts';
import type { ResourceDefinition, SubresourceDefinition } from '../resource-definition.ts';
import type { JsonObject } from '../json-object.ts';
import type { KubernetesObject } from '../meta.ts';
import { type OpenApiSchema, schemaFromOpenApi } from '../schema/from-open-api.ts';
import { isConditionTrue } from './conditions.ts';
import { type CheckRules, customStrategy } from './custom-resource-strategy.ts';
import { decodeCustomResource } from './decode-custom-resource.ts';
import { compileValueAtPath } from './value-at-path.ts';
import { customColumns } from './printer-columns.ts';
import { publishedSchema } from './published-schema.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionVersion, JsonSchemaProps } from './types.ts';

/** The parts of a custom resource that only a server has. */
export interface CustomResourceParts {
  readonly checkRules?: CheckRules | undefined;
  readonly conversion?: ResourceDefinition['conversion'];
}

/** Makes the resource for one version of an established definition. Kubernetes: customresource_handler.go. */
export function customResource(
  definition: CustomResourceDefinition,
  version: CustomResourceDefinitionVersion,
  parts: CustomResourceParts,
): ResourceDefinition {
  const { group, scope, preserveUnknownFields = false } = definition.spec;
  const names = definition.status?.acceptedNames ?? definition.spec.names;
  const { kind, plural } = names;
  const schema = version.schema?.openAPIV3Schema;
  const name = `${group.split('.').reverse().join('.')}.${version.name}.${kind}`;
  const { scale } = version.subresources ?? {};
  const namespaced = scope === 'Namespaced';
  return {
    group,
    version: version.name,
    resource: plural,
    kind,
    namespaced,
    listKind: names.listKind ?? `${kind}List`,
    singular: names.singular ?? kind.toLowerCase(),
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    verbs: allVerbs,
    schema: name,
    subresources: subresourcesOf(version, kind),
    selectableFields: selectableFieldsOf(version),
    columns: customColumns(version.additionalPrinterColumns),
    strategy: customStrategy(version, namespaced, schema, parts.checkRules),
    storagePrefix: `/registry/${group}/${plural}`,
    ...(parts.conversion === undefined ? {} : { conversion: parts.conversion }),
    ...(version.deprecated === true ? { deprecation: deprecationText(definition, version) } : {}),
    custom: {
      schema: schemaFromOpenApi(name, { group, version: version.name, kind }, (schema ?? preserves) as OpenApiSchema),
      decode: (body) => decodeCustomResource(body as JsonObject, kind, version.name, schema, preserveUnknownFields),
      ...(scale === undefined ? {} : { scale }),
      terminating: isConditionTrue(definition, 'Terminating'),
      storageVersion: definition.spec.versions.find(({ storage }) => storage)?.name ?? version.name,
      openApi: (openApiVersion) => publishedSchema(schema, preserveUnknownFields, openApiVersion),
    },
  };
}

const preserves: JsonSchemaProps = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

function subresourcesOf(
  { subresources }: CustomResourceDefinitionVersion,
  kind: string,
): readonly SubresourceDefinition[] {
  return [
    ...(subresources?.status === undefined ? [] : [statusSubresource(kind)]),
    ...(subresources?.scale === undefined ? [] : [scaleSubresource]),
  ];
}

function selectableFieldsOf({
  selectableFields = [],
}: CustomResourceDefinitionVersion): ResourceDefinition['selectableFields'] {
  return Object.fromEntries(
    selectableFields.map(({ jsonPath }) => {
      const path = compileValueAtPath(jsonPath);
      return [
        jsonPath.replace(/^\./, ''),
        (object: KubernetesObject): string => {
          const value = path?.(object);
          return value === undefined || value === null ? '' : String(value);
        },
      ];
    }),
  );
}

/** The warning for users of a deprecated version. Kubernetes: customresource_handler.go, defaultDeprecationWarning. */
function deprecationText({ spec }: CustomResourceDefinition, version: CustomResourceDefinitionVersion): string {
  if (version.deprecationWarning !== undefined) return version.deprecationWarning;
  const { group, versions } = spec;
  const { kind } = spec.names;
  const better = versions.filter(
    (each) => each.served && each.deprecated !== true && compareVersions(each.name, version.name) < 0,
  );
  const [best] = better.map(({ name }) => name).sort(compareVersions);
  return `${group}/${version.name} ${kind} is deprecated${best === undefined ? '' : `; use ${group}/${best} ${kind}`}`;
}
