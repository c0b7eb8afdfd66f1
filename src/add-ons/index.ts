export { applicationController, applicationInstaller } from './argo-cd/controller/index.ts';
export type { LabServices } from './argo-cd/lab-access.ts';
export { catalogWithAddOns } from './catalog.ts';
export { findLeftovers } from './find-leftovers.ts';
export { findAddOnProgram } from './programs.ts';
