import { type JSONSchemaProps, propertyOf } from '../../api/index.ts';

/** The structural schema of a custom resource's version, or a part of it. */
export type Schema = JSONSchemaProps;

const text: Schema = { type: 'string' };
const meta: Schema = { type: 'object', properties: { name: text, generateName: text } };

/** Adds apiVersion, kind and metadata.name to a schema, for all rules. Kubernetes: WithTypeAndObjectMeta. */
export function withTypeAndObjectMeta(schema: Schema): Schema {
  const metadata = propertyOf(schema, 'metadata');
  const isText = (part: Schema | undefined): boolean => part?.type === 'string';
  if (
    isText(propertyOf(schema, 'kind')) &&
    isText(propertyOf(schema, 'apiVersion')) &&
    metadata?.type === 'object' &&
    isText(propertyOf(metadata, 'name')) &&
    isText(propertyOf(metadata, 'generateName'))
  )
    return schema;
  return { ...schema, properties: { ...schema.properties, kind: text, apiVersion: text, metadata: meta } };
}
