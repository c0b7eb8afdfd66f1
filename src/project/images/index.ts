export { findDockerfile } from './find-dockerfile.ts';
export type { RecipeMachine } from './find-recipes.ts';
export { guessPairs } from './guess-pairs.ts';
