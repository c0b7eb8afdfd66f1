export { answerReview } from './admission-review.ts';
export { generatePassword, initialAdminSecretName, readSecretValue } from './argo-cd/secrets.ts';
export { type AddOnContext, defineAddOn } from './define-add-on.ts';
export { connectInCluster, type InCluster } from './in-cluster.ts';
export { readAccountFile } from './pod-transport.ts';
export { makeIdentity, readRequiredFile } from './serving.ts';
