export { startJobController } from './controller.ts';
export { isTracked, startFinalizerCleaner } from './finalizer.ts';
