import { type JSONSchemaProps, propertyOf } from '../../api/index.ts';

/** The structural schema of a custom resource's version, or a part of it. */
export type Schema = JSONSchemaProps;

/** True for a part that is a whole Kubernetes object. */
export const isEmbedded = (schema: Schema): boolean => schema['x-kubernetes-embedded-resource'] === true;

/** True if the old version of each property of an object can be found. */
export function isCorrelatable({ 'x-kubernetes-map-type': mapType }: Schema): boolean {
  return mapType === undefined || mapType === 'granular' || mapType === 'atomic';
}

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
