export type { ApplyCluster } from './apply-cluster.ts';
export { containerImagesOf, keepBuiltImages, mapFields, podTemplateOf, withBuiltImages } from './built-images.ts';
export { listItems } from './clashing-items.ts';
export { createNamespace } from './create-namespace.ts';
export { isOfLabKind, manifestOfLive, toPortable } from './portable-object.ts';
export { checkReplacement, finishRecreation, recreate, type Recreation, StillDeleting } from './recreate.ts';
export { problemsIn, refusalsOf } from './refused-fields.ts';
export {
  sendManifest,
  type SentManifest,
  type Target,
  targetIn,
  wasAppliedFrom,
  withReplicas,
} from './send-manifest.ts';
export { readUnseen } from './apply-cluster.ts';
