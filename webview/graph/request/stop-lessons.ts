/** The lesson that explains each stop of a request, by the stop's id. */
export const lessonOfStop: Readonly<Record<string, string>> = {
  send: 'api-rest',
  authentication: 'access',
  authorization: 'rbac',
  admission: 'admission',
  store: 'etcd-keys',
  replicaset: 'rollout',
  pods: 'desired-state',
  'pods-ended': 'desired-state',
  endpoints: 'expose',
  schedule: 'scheduler',
  start: 'behind-the-scenes',
  ready: 'probes',
};
