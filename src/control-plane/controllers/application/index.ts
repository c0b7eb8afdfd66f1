export { applicationController } from './controller.ts';
export { applicationInstaller } from './installer.ts';
