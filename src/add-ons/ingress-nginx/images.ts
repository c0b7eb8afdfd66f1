import { handovers } from '../../base/index.ts';
import { alpineLayer, commandsIn, script } from '../../images/catalog/index.ts';
import type { AddOnImage } from '../../images/index.ts';

/** The charts run the controller as different users. */
const sharedFolder = { owner: 101, mode: 0o777 };

const defaultBackendConfig = `events {}
http {
  lab_stand_in on;
  server {
    listen 8080;
    location = /healthz { return 200 ok; }
    location / { return 404 "default backend - 404"; }
  }
}
`;

const nginxLayer = {
  '/usr/bin/nginx': { program: 'nginx' },
  '/var/log/nginx/access.log': { link: '/dev/stdout' },
  '/var/log/nginx/error.log': { link: '/dev/stderr' },
};

/** The controller of ingress-nginx, also as Bitnami's image, and the default backend of its chart. */
export const ingressNginxImages: readonly AddOnImage[] = [
  {
    repositories: handovers.ingressNginx.repositories.join(' '),
    newest: 'v1.15.1',
    image: (tag) => ({
      config: { command: ['/nginx-ingress-controller'], user: '101', environment: { INGRESS_NGINX_VERSION: tag } },
      layers: [
        alpineLayer,
        commandsIn('/usr/bin', ['bash', 'curl']),
        nginxLayer,
        {
          '/nginx-ingress-controller': { program: 'nginx-ingress-controller' },
          '/wait-shutdown': script('# Serves on until the Service sends no more requests here.\nsleep 1'),
          '/etc/nginx/': sharedFolder,
          '/run/': sharedFolder,
          '/var/cache/nginx/': sharedFolder,
        },
      ],
    }),
  },
  {
    repositories: 'registry.k8s.io/defaultbackend-amd64 registry.k8s.io/defaultbackend-arm64',
    newest: '1.5',
    image: () => ({
      config: { entrypoint: ['/usr/bin/nginx', '-g', 'daemon off;'], user: '65534' },
      layers: [nginxLayer, { '/etc/nginx/nginx.conf': defaultBackendConfig }],
    }),
  },
];
