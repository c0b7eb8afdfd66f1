// The Kubernetes API objects as TypeScript types. `npm run generate` makes them from schema/facts.json.
// Quantities, times and base64 are strings. Every field is read-only, because objects are frozen and shared.
export type * from './generated/types.ts';
