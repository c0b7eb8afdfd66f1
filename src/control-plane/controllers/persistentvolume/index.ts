export { startClaimBinder } from './binder.ts';
export { startVolumeReclaimer } from './reclaimer.ts';
