import type { AddOnImage } from '../../images/index.ts';

const program = { program: 'metrics-server' };

/** metrics-server, also under its older names and Bitnami's. */
export const metricsServerImages: readonly AddOnImage[] = [
  {
    repositories: `registry.k8s.io/metrics-server/metrics-server registry.k8s.io/metrics-server-amd64
      registry.k8s.io/metrics-server bitnami/metrics-server bitnamilegacy/metrics-server`,
    newest: 'v0.8.1',
    image: () => ({
      config: { entrypoint: ['/metrics-server'], user: '65534' },
      layers: [{ '/metrics-server': program, '/usr/bin/metrics-server': program }],
    }),
  },
];
