import { declareCauses } from './cause.ts';

/** Claims, volumes and the data in them. */
export const storageCauses = declareCauses({
  'claim-class': { lesson: 'volumes/classes', class: 'cause', blames: ['storageClass'] },
  'claim-damaged': { lesson: 'volumes/claim-and-volume', class: 'cause', blames: ['storageClass'] },
  'claim-lost': { lesson: 'volumes/claim-and-volume', class: 'cause', blames: ['storageClass'] },
  'claim-mismatch': { lesson: 'volumes/by-hand', class: 'cause', blames: ['claimSpec', 'storageClass'] },
  'claim-missing': { lesson: 'volumes/survive', class: 'cause', blames: ['claimName', 'storageClass'] },
  'claim-new': { lesson: 'volumes/claim', class: 'cause', blames: ['storageClass'] },
  'claim-no-volume': { lesson: 'volumes/by-hand', class: 'cause', blames: ['storageClass', 'claimSpec'] },
  'claim-provisioner': { lesson: 'volumes/classes', class: 'lab-limit', blames: ['storageClass'] },
  'claim-unbound': { lesson: 'volumes/claim', class: 'cause', blames: ['storageClass'] },
  'claim-unused': { lesson: 'volumes/claim', class: 'cause', blames: ['storageClass'] },
  'claim-waits': { lesson: 'volumes/claim', class: 'cause', blames: ['storageClass'] },
  'computer-disk-failed': { lesson: 'volumes/claim-and-volume', class: 'lab-limit' },
  'computer-disk-full': { lesson: 'volumes/claim-and-volume', class: 'lab-limit' },
  'data-beside-volume': { lesson: 'volumes/write', class: 'cause' },
  'data-ephemeral': { lesson: 'volumes/claim-and-volume', class: 'cause' },
  'no-default-class': { lesson: 'volumes/classes', class: 'cause' },
  'volume-elsewhere': { lesson: 'volumes/access-modes', class: 'cause', blames: ['claimName', 'volumes'] },
  'volume-failed': { lesson: 'volumes/reclaim', class: 'cause', blames: ['claimName', 'volumes'] },
  'volume-nfs': { lesson: 'volumes/by-hand', class: 'cause', blames: ['claimName', 'volumes'] },
  'volume-path': { lesson: 'volumes/by-hand', class: 'cause', blames: ['hostPath', 'claimName', 'volumes'] },
  'volume-released': { lesson: 'volumes/reclaim', class: 'cause', blames: ['claimName', 'volumes'] },
  'volume-taken': { lesson: 'volumes/access-modes', class: 'cause', blames: ['claimName', 'volumes'] },
  'volume-unavailable': { lesson: 'volumes/classes', class: 'lab-limit', blames: ['claimName', 'volumes'] },
  'volume-unmounted': { lesson: 'pods/complete', class: 'cause', blames: ['claimName', 'volumes'] },
});
