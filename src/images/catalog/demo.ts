import type { ImageSpec } from '../image.ts';
import type { ImageFamily } from '../family.ts';
import { alpineLayer, baseLayer, busyboxLayer, commandsIn, debianLayer, script } from './base-layers.ts';
import { httpdConfigFiles } from './httpd-files.ts';
import { publishedVersions } from './published.ts';

const listening = { exposedPorts: ['8080/tcp'] };

/** Kubernetes Basics has the learner read this file. */
const bootcampSource = `// This is Drydock's own version of the image. A built-in program serves the requests.
// In Node.js, a server with the same answers looks like this:
const http = require('node:http');
const os = require('node:os');

http.createServer((request, response) => {
  const parts = ['Hello Kubernetes bootcamp!', 'Running on: ' + os.hostname(), 'v=' + process.env.BOOTCAMP_VERSION];
  response.end(parts.join(' | ') + '\\n');
}).listen(8080);
`;

/** Images that tutorials use: small servers. Each runs a program of the lab. */
export const demoImages: readonly ImageSpec[] = [
  {
    names: ['hashicorp/http-echo', 'hashicorp/http-echo:1.0', 'hashicorp/http-echo:1.0.0', 'hashicorp/http-echo:0.2.3'],
    config: { entrypoint: ['/http-echo'], exposedPorts: ['5678/tcp'] },
    layers: [{ '/http-echo': { program: 'http-echo' } }],
  },
  ...['1', '2'].map((version) => ({
    names: [
      `gcr.io/google-samples/kubernetes-bootcamp:v${version}`,
      `docker.io/jocatalin/kubernetes-bootcamp:v${version}`,
    ],
    config: {
      command: ['/bin/sh', '-c', 'exec node server.js'],
      environment: { BOOTCAMP_VERSION: version },
      ...listening,
    },
    layers: [
      debianLayer,
      { '/usr/local/bin/node': { program: 'bootcamp' }, '/usr/bin/curl': { program: 'curl' } },
      { '/server.js': bootcampSource },
    ],
  })),
  ...['1.0', '2.0'].map((version) => ({
    names: [
      `gcr.io/google-samples/hello-app:${version}`,
      `us-docker.pkg.dev/google-samples/containers/gke/hello-app:${version}`,
    ],
    config: { entrypoint: ['/hello-app'], environment: { HELLO_VERSION: `${version}.0` }, ...listening },
    layers: [{ '/hello-app': { program: 'hello-app' } }],
  })),
  {
    names: [
      'traefik/whoami',
      ...['v1.6', 'v1.7', 'v1.8', 'v1.9', 'v1.10', 'v1.10.0', 'v1.10.1', 'v1.10.2', 'v1.10.3', 'v1.10.4', 'v1.11'].map(
        (tag) => `traefik/whoami:${tag}`,
      ),
      'containous/whoami',
    ],
    config: { entrypoint: ['/whoami'], exposedPorts: ['80/tcp'] },
    layers: [{ '/whoami': { program: 'whoami-server' } }],
  },
  {
    names: [
      ...Array.from({ length: 11 }, (_, minor) => `registry.k8s.io/echoserver:1.${minor}`),
      'gcr.io/kubernetes-e2e-test-images/echoserver:2.1',
      'kicbase/echo-server:1.0',
    ],
    config: { command: ['/echoserver'], ...listening },
    layers: [busyboxLayer, { '/echoserver': { program: 'echoserver' } }],
  },
  {
    names: ['registry.k8s.io/etcd:3.5.1-0'],
    config: { command: ['etcd'] },
    layers: [commandsIn('/usr/local/bin', ['etcd'])],
  },
  {
    names: ['polinux/stress', 'polinux/stress:1.0.4'],
    config: { command: ['stress'] },
    layers: [alpineLayer, { '/usr/local/bin/stress': { program: 'stress' } }],
  },
  {
    names: ['vish/stress', 'smlinux/vish-stress'],
    config: { entrypoint: ['/stress'] },
    layers: [
      busyboxLayer,
      {
        '/bin/stress': { program: 'go-stress' },
        '/stress': script(`while [ $# -gt 0 ]; do
  case $1 in -cpus) hogs="$hogs --cpu $2" ;; -mem-total) hogs="$hogs --vm 1 --vm-bytes \${2%i}" ;;
    -logtostderr) ;; -*) echo "stress: warning: $1 has no effect in this lab" >&2 ;; esac
  shift
done
exec /bin/stress $hogs`),
      },
    ],
  },
];

/** The Apache HTTP Server. */
export const httpdFamily: ImageFamily = {
  repository: 'httpd',
  published: publishedVersions.httpd,
  image: ({ version, variant }) => ({
    config: {
      command: ['httpd-foreground'],
      environment: { HTTPD_PREFIX: '/usr/local/apache2', HTTPD_VERSION: version },
      workingFolder: '/usr/local/apache2',
      exposedPorts: ['80/tcp'],
    },
    layers: [
      baseLayer(variant),
      {
        '/usr/local/bin/httpd-foreground': { program: 'httpd' },
        ...commandsIn('/usr/local/bin', ['httpd', 'apachectl', 'htpasswd']),
        '/usr/local/apache2/logs/': '',
        ...httpdConfigFiles,
        '/usr/local/apache2/htdocs/index.html': '<html><body><h1>It works!</h1></body></html>\n',
      },
    ],
  }),
};

/** Images of this kind that have many versions. */
export const demoFamilies: readonly ImageFamily[] = [
  httpdFamily,
  {
    repository: 'perl',
    published: publishedVersions.perl,
    image: ({ version }) => ({
      config: { command: ['perl', '-de0'], environment: { PERL_VERSION: version } },
      layers: [debianLayer, { '/usr/local/bin/perl': { program: 'perl' } }],
    }),
  },
];
