export { bootstrap, type BootstrapOptions, keepKubernetesService } from './bootstrap.ts';
export type { AdvertisedAddress } from './system-objects.ts';
export { nodeRules } from './rbac/cluster-roles.ts';
