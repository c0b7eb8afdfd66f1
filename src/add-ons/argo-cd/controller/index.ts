export { applicationController } from './controller.ts';
export { healthOf } from './health.ts';
export { applicationInstaller } from './installer.ts';
