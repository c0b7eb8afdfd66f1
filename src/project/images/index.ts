export { buildArguments } from './build-arguments.ts';
export { buildImages, type BuiltImages } from './build-images.ts';
export { findDockerfile } from './find-dockerfile.ts';
export type { RecipeMachine } from './find-recipes.ts';
export { guessPairs } from './guess-pairs.ts';
export { createImageHost, type ImageHost } from './image-host.ts';
export { type PairedImage, pairImages, type PickRecipe } from './pair-images.ts';
export { type ImagePlan, type ImageRequest, planImages } from './plan-images.ts';
export { removeOldBuilds } from './remove-old-builds.ts';
