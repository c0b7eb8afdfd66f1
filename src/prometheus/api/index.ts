export { createApi } from './api.ts';
export type * from './types.ts';
