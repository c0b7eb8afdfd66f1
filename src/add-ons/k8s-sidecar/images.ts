import { alpineLayer, commandsIn } from '../../images/catalog/index.ts';
import type { AddOnImage } from '../../images/index.ts';

/** The sidecar with which Grafana's chart collects dashboards and data sources. */
export const sidecarImages: readonly AddOnImage[] = [
  {
    repositories: 'quay.io/kiwigrid/k8s-sidecar ghcr.io/kiwigrid/k8s-sidecar kiwigrid/k8s-sidecar',
    newest: '2.5.0',
    image: () => ({
      config: { command: ['k8s-sidecar'], user: '65534:65534' },
      layers: [alpineLayer, commandsIn('/usr/bin', ['k8s-sidecar'])],
    }),
  },
];
