export { type Decoded, DecodeError, decodeStrict, depthMax } from './decode.ts';
export * from './decode-body.ts';
export { type Descriptions, loadDescriptions } from './descriptions.ts';
export { type OpenApiSchema, schemaFromOpenApi } from './from-open-api.ts';
export * from './known-schemas.ts';
export * from './schema.ts';
