export type { ControllerContext, StartController } from './context.ts';
export { ControlLoop } from './control-loop.ts';
export { createUnlessThere } from './errors.ts';
export { watchInstallations } from './installations.ts';
export { anything, column, integer, list, object, text } from './schema-parts.ts';
export type { ServedResource, ServedResources } from './served-resources.ts';
export { whenNeeded } from './when-needed.ts';
