import { declareCauses } from './cause.ts';

/** What the lab cannot run, or holds back. */
export const labCauses = declareCauses({
  'command-gap': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', blames: ['command'], inDocker: 'same' },
  'crash-lab-full': {
    lesson: 'real-clusters/beyond-the-lab',
    class: 'lab-limit',
    blames: ['command'],
    inDocker: 'same',
  },
  'desktop-only': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', inDocker: 'same' },
  'lab-no-start': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', inDocker: 'same' },
  placeholder: { lesson: 'real-clusters/beyond-the-lab', class: 'placeholder', isAboutPlaceholder: true },
  'placeholder-client': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', isAboutPlaceholder: true },
  'tab-program-held': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', inDocker: 'same' },
  'tab-runtime-missing': { lesson: 'real-clusters/beyond-the-lab', class: 'lab-limit', inDocker: 'same' },
  trust: { lesson: 'first-app/cluster-node-pod', class: 'cause', isAboutLab: true },
  // It stands for a cause that the learner has to find, which a lesson's title would give away.
  'hidden-cause': { lesson: undefined, class: 'cause' },
});
