import type { ApplicationItem } from '../../src/editor/graph/index.ts';

const board: ApplicationItem = {
  uid: 'application-board',
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Application',
  namespace: 'argocd',
  name: 'board',
  createdAt: '',
  repository: 'board',
  commit: '7c81db7',
  subject: 'Release 6d48f7b',
  sync: 'OutOfSync',
  health: 'Healthy',
  isAutomated: false,
  destination: 'default',
  objects: [
    { kind: 'Deployment', name: 'board', sync: 'OutOfSync', health: 'Healthy' },
    { kind: 'Service', name: 'board', sync: 'Synced', health: 'Healthy' },
  ],
  objectCount: 2,
};

/** An Application that waits for a sync, and one in the middle of a rollout. */
export const applicationItems: readonly ApplicationItem[] = [
  board,
  {
    ...board,
    uid: 'application-shop',
    name: 'shop',
    repository: 'manifests',
    subject: 'Revert "Give the basket more memory"',
    sync: 'Synced',
    health: 'Progressing',
    isAutomated: true,
    objects: [{ kind: 'StatefulSet', name: 'basket', sync: 'Synced', health: 'Progressing' }],
    objectCount: 9,
  },
];
