/** A Deployment whose pods do nothing but run. */
export function pauseDeployment(pods: number, image: string, app = 'web') {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: app, namespace: 'default' },
    spec: {
      replicas: pods,
      selector: { matchLabels: { app } },
      template: { metadata: { labels: { app } }, spec: { containers: [{ name: 'pause', image }] } },
    },
  };
}
