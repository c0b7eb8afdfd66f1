import { declareCauses } from './cause.ts';

/** Images that a node does not get. */
export const imageCauses = declareCauses({
  'image-always-pulled': { lesson: 'docker-push/tags', class: 'cause', blames: ['image'] },
  'image-build-missing': { lesson: 'docker-push/registries', class: 'cause', blames: ['image'], blamesPart: 'tag' },
  'image-built-in': {
    lesson: 'real-clusters/beyond-the-lab',
    class: 'lab-limit',
    blames: ['image'],
    blamesPart: 'repository',
  },
  'image-invalid': { lesson: 'first-app/typo', class: 'cause', blames: ['image'] },
  'image-language': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', blames: ['image'] },
  'image-name': { lesson: 'first-app/typo', class: 'cause', blames: ['image'], blamesPart: 'repository' },
  'image-never-pulled': { lesson: 'docker-push/tags', class: 'cause', blames: ['image'] },
  'image-not-here': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', blames: ['image'] },
  'image-only-in-docker': { lesson: 'docker-push/registries', class: 'cause', blames: ['image'] },
  'image-own': { lesson: 'docker-push/tags', class: 'cause', blames: ['image'] },
  'image-pulling': { lesson: 'docker-push/registries', class: 'cause', blames: ['image'] },
  'image-pushed-since': { lesson: 'docker-push/registries', class: 'cause', blames: ['image'] },
  'image-tag': { lesson: 'docker-push/registries', class: 'cause', blames: ['image'], blamesPart: 'tag' },
  'image-unreachable': { lesson: 'docker-push/registries', class: 'cause', blames: ['image'] },
  'stale-image': { lesson: 'rollout/rolling', class: 'cause', blames: ['image'], blamesPart: 'tag' },
});
