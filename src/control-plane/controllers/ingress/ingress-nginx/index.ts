export { type IngressNginx, startIngressNginx } from './controller.ts';
export { flagDefaults } from './selection.ts';
