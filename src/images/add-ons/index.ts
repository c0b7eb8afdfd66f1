export { answerReview } from './admission-review.ts';
export { type AddOnContext, defineAddOn } from './define-add-on.ts';
export { connectInCluster, type InCluster } from './in-cluster.ts';
export { readRequiredFile } from './serving.ts';
