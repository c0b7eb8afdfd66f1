export { startClaimBinder } from './claims.ts';
export { startVolumeReclaimer } from './volumes.ts';
