export { readDuration } from './duration.ts';
export * from './evaluate.ts';
export { Meter } from './scope.ts';
export { type Expression, QueryError } from './syntax/expression.ts';
export { parseQuery } from './syntax/parse.ts';
