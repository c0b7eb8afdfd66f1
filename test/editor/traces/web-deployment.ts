export const deployments = { group: 'apps', version: 'v1', resource: 'deployments', namespace: 'default' } as const;

/** A Deployment of nginx. */
export function webDeployment(replicas: number, image = 'nginx'): object {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', labels },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'nginx', image }] } },
    },
  };
}
