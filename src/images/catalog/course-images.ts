// The small apps of books and courses. Names, ports, variables and answers are the originals'; the programs are ours.
import type { ImageSpec } from '../image.ts';
import { words } from '../../linux/lib/index.ts';
import { alpineLayer, commandsIn, script } from './base-layers.ts';
import { app, image, loop, page, placeholder, stops } from './course-parts.ts';
import { redisFamily } from './databases.ts';
import { nginxFamily } from './nginx.ts';

/** nginx with another configuration. */
function nginxWith(names: string, servers: string): ImageSpec {
  const { config, layers } = nginxFamily.image({ version: '1.26.0', variant: '' });
  const files = { '/etc/nginx/conf.d/default.conf': '', '/etc/nginx/conf.d/app.conf': servers };
  return { names: words(names), config, layers: [...layers, files] };
}

const server = (port: number, ...lines: string[]) =>
  `server {\n    listen ${port};\n    location / {\n${lines.map((line) => `        ${line};\n`).join('')}    }\n}\n`;

const answering = (port: number, text: string) => server(port, 'default_type text/plain', `return 200 '${text}\\n'`);

/** For an image that runs as any user. */
const standIn = (names: string, servers: string) => nginxWith(names, `lab_stand_in on;\n${servers}`);
const standInAnswering = (names: string, text: string, port = 80) => standIn(names, answering(port, text));

const nginxAnswering = (names: string, text: string, port = 80) => nginxWith(names, answering(port, text));

const httpsServer = `server {
    listen 80;
    listen 443 ssl;
    ssl_certificate /etc/nginx/ssl/nginx.crt;
    ssl_certificate_key /etc/nginx/ssl/nginx.key;
    root /usr/share/nginx/html;
}
`;

const networkTools = {
  ...commandsIn('/usr/bin', words('dig host nslookup ping nc telnet wget ip ss bridge ifconfig route arp netstat')),
  ...commandsIn('/usr/sbin', ['brctl', 'iptables', 'iptables-save', 'ipvsadm', 'nft']),
};

function redis(names: string, ...options: string[]): ImageSpec {
  const { config, layers } = redisFamily.image({ version: '6.0.5', variant: '' });
  return { names: words(names), config: { ...config, command: ['redis-server', ...options] }, layers };
}

function fortune(name: string, seconds: string, command: readonly string[] = []): ImageSpec {
  const greeting = seconds === '10' ? '' : `echo "Configured to generate new fortune every ${seconds} seconds"\n`;
  return image(
    name,
    { entrypoint: ['/bin/fortuneloop.sh'], command },
    {
      '/usr/games/fortune': { program: 'fortune' },
      '/var/htdocs/': '',
      '/bin/fortuneloop.sh': script(`${greeting}page=/var/htdocs/index.html
while echo "$(date) Writing fortune to $page"; do /usr/games/fortune > $page; sleep ${seconds}; done`),
    },
  );
}

const votingPart = (part: string, port: number) =>
  app(
    `dockersamples/examplevotingapp_${part} kodekloud/examplevotingapp_${part}:v1 ghcr.io/subicura/voting/${part}`,
    part,
    port,
  );

const nginxDemoText = 'Server address: $server_addr:$server_port\\nServer name: $hostname\\nURI: $request_uri';

const samples = 'us-docker.pkg.dev/google-samples/containers/gke';

export const courseImages: readonly ImageSpec[] = [
  // Docker's and Kubernetes' own tutorials
  {
    names: ['hello-world', 'hello-world:linux'],
    config: { command: ['/hello'] },
    layers: [{ '/hello': { program: 'hello-world' } }],
  },
  stops('clean', votingPart('vote', 80)),
  stops('signal', votingPart('worker', 0)),
  stops('signal', votingPart('result', 80)),
  stops('clean', app(`${samples}/gb-frontend:v5 gcr.io/google-samples/gb-frontend:v5`, 'guestbook', 80)),
  stops('clean', app('gcr.io/google-samples/gb-frontend:v4 gcr.io/google-samples/gb-frontend:v3', 'old-guestbook', 80)),
  redis(`${samples}/gb-redis-follower:v2 gcr.io/google-samples/gb-redis-follower:v2`, '--replicaof redis-leader 6379'),
  redis(
    'gcr.io/google-samples/gb-redisslave:v1 gcr.io/google-samples/gb-redisslave:v3',
    '--replicaof redis-master 6379',
  ),
  redis(
    'registry.k8s.io/redis:e2e registry.k8s.io/redis@sha256:cb111d1bd870a6a471385a4a69ad17469d326e9dd91e0e455350cacf36e1b3ee',
  ),
  redis('redislabs/redismod'), // without its modules, which Docker's sample does not use
  page('gcr.io/google-samples/node-hello:1.0', 8080, 'Hello Kubernetes!'),
  stops('go', page('gcr.io/google-samples/hello-go-gke:1.0', 80, '{"message":"Hello"}\n')),
  nginxWith(
    'gcr.io/google-samples/hello-frontend:1.0',
    `upstream Backend {\n    server hello;\n}\n${server(80, 'proxy_pass http://Backend')}`,
  ),
  nginxWith('bprashanth/nginxhttps:1.0', httpsServer),
  standIn('registry.k8s.io/test-webserver', server(80, 'root /', 'autoindex on')),
  stops('go', placeholder('registry.k8s.io/goproxy:0.1', 'goproxy', 'It only answers on its port.', 8080)),
  stops('clean', page('registry.k8s.io/serve_hostname', 9376, '{hostname}\n')),
  app('lab.drydock.dev/hello', 'welcome', 8080),
  stops('clean', app('registry.k8s.io/hpa-example', 'hpa-example', 80)),
  app('lab.drydock.dev/shop', 'shop', 8080),
  image(
    'registry.k8s.io/liveness',
    { command: ['/server'] },
    { '/agnhost': { program: 'agnhost' }, '/server': script('exec /agnhost liveness') },
  ),
  {
    names: [
      ...words('0.8 0.21 0.24 0.7 0.9 0.27').map((tag) => `registry.k8s.io/nginx-slim:${tag}`),
      'registry.k8s.io/nginx',
    ],
    ...nginxFamily.image({ version: '1.11.1', variant: '' }),
  },
  placeholder(
    `quay.io/fluentd_elasticsearch/fluentd:v2.5.2 quay.io/fluentd_elasticsearch/fluentd:v2.6.0
    quay.io/fluentd_elasticsearch/fluentd:v5.0.1 fluent/fluentd registry.k8s.io/fluentd-elasticsearch:1.20
    registry.k8s.io/fluentd-gcp:1.30 registry.k8s.io/fluentd-elasticsearch:1.19 fluentd
    fluent/fluentd-kubernetes-daemonset:elasticsearch
    fluent/fluentd-kubernetes-daemonset:v1-debian-elasticsearch`,
    'Fluentd',
    'It collects no logs.',
  ),
  placeholder(
    'fluent/fluent-bit fluent/fluent-bit:1.4.6 fluent/fluent-bit:1.8.11',
    'Fluent Bit',
    'It collects no logs.',
  ),
  stops(
    'clean',
    placeholder(
      'registry.k8s.io/volume-nfs:0.8 arisu1000/nfs-server',
      'an NFS server',
      'Volumes of the kind nfs work without one, with any address.',
      2049,
    ),
  ),
  nginxAnswering('nginxdemos/hello:plain-text nginxdemos/hello', nginxDemoText),
  standInAnswering('nginxdemos/nginx-hello:plain-text nginxdemos/nginx-hello', nginxDemoText, 8080),

  // Kubernetes in Action
  fortune('luksa/fortune', '10'),
  fortune('luksa/fortune:args', '$1', ['10']),
  fortune('luksa/fortune:env', '$INTERVAL'),
  loop('luksa/batch-job', 'date "+%c Batch job starting" && sleep 120 && date "+%c Finished succesfully"'),
  loop('luksa/ssd-monitor', 'while echo SSD OK; do sleep 5; done'),
  app('luksa/kubia-pet', 'kubia-pet', 8080),
  app('luksa/kubia-pet-peers', 'kubia-pet-peers', 8080),

  // Learn Kubernetes in a Month of Lunches
  {
    names: ['kiamol/ch03-sleep'],
    config: { command: ['/bin/sh', '-c', 'trap : TERM INT; (while true; do sleep 1000; done) & wait'] },
    layers: [alpineLayer, commandsIn('/usr/bin', ['curl'])],
  },

  // Kubernetes Perfect Guide
  image('amsy810/tools amsy810/tools:v2.0', { command: ['sleep', 'infinity'] }, networkTools),
  loop('amsy810/random-exit:v2.0', `echo "The lab's own version: it fails half of the time."; exit $((RANDOM % 2))`),
  nginxAnswering(
    'amsy810/echo-nginx:v2.0',
    'Host=$host  Path=$request_uri  From=$hostname  ClientIP=$remote_addr  XFF=$http_x_forwarded_for',
  ),

  // KodeKloud
  app('kodekloud/webapp-color kodekloud/simple-webapp mmumshad/simple-webapp-color', 'webapp-color', 8080),

  // The crash courses for CKA and CKAD
  page('bmuschko/nodejs-hello-world:1.0.0', 3000, 'Hello World\n'),
  {
    names: ['alpine/curl', 'alpine/curl:3.14', 'alpine/curl:8.5.0'],
    config: { entrypoint: ['/entrypoint.sh'], command: ['curl'] },
    layers: [alpineLayer, { '/usr/bin/curl': { program: 'curl' }, '/entrypoint.sh': { program: 'curl-entrypoint' } }],
  },

  // Korean courses
  ...['v1', 'v2'].flatMap((tag) => [
    page(
      `ghcr.io/subicura/echo:${tag} subicura/echo:${tag}${tag === 'v1' ? ' subicura/echo' : ''}`,
      3000,
      `{"version":"${tag}","hostname":"{hostname}"}\n`,
    ),
    app(`kubetm/app:${tag}${tag === 'v1' ? ' kubetm/app' : ''}`, 'kubetm', 8080, {
      '/pages/index': 'Hostname : {hostname}\n',
      '/pages/version': `Version : ${tag}\n`,
    }),
  ]),
  app('ghcr.io/subicura/counter', 'counter', 3000),
  page('kubetm/p8000', 8000, 'containerPort : 8000\n'),
  page('kubetm/p8080', 8080, 'containerPort : 8080\n'),
  page('kubetm/hello', 8000, 'Hello Kubernetes!\n'),
  image('kubetm/init sysnet4admin/sleepy', { command: ['sleep', 'infinity'] }, commandsIn('/usr/bin', ['nslookup'])),
  nginxAnswering('sysnet4admin/echo-hname sysnet4admin/chk-hn', '$hostname'),
  nginxAnswering(
    'sysnet4admin/echo-ip sysnet4admin/chk-ip',
    'request_method : $request_method | ip_dest: $server_addr',
  ),
  nginxAnswering('sysnet4admin/audit-trail sysnet4admin/chk-log', 'pod_n: $hostname | ip_dest: $server_addr'),
  page(
    'alicek106/rr-test:echo-hostname',
    80,
    '<!DOCTYPE html>\n<blockquote>\n\t<p>Hello,  {hostname}</p>\t</blockquote>\n',
  ),
  page('alicek106/ingress-annotation-test:0.0', 5000, 'This is {hostname}\n'),
  { names: ['alicek106/alpine-wget'], config: { command: ['/bin/sh'] }, layers: [alpineLayer] },
  image('tutum/curl alicek106/ubuntu:curl alicek106/rr-test:curl', { command: ['/bin/bash'] }),

  {
    names: ['alpine/openssl'],
    config: { entrypoint: ['openssl'] },
    layers: [alpineLayer, commandsIn('/usr/bin', ['openssl'])],
  },

  // For looking at the network
  image(
    `nicolaka/netshoot sysnet4admin/net-tools tutum/dnsutils gcr.io/kubernetes-e2e-test-images/dnsutils:1.3
    infoblox/dnstools registry.k8s.io/e2e-test-images/jessie-dnsutils:1.3
    registry.k8s.io/e2e-test-images/jessie-dnsutils:1.7`,
    { command: ['/bin/bash'] },
    { ...networkTools, ...commandsIn('/usr/bin', ['zsh']) },
  ),
  stops(
    'clean',
    image(
      ['praqma', 'wbitt']
        .flatMap((owner) => ['latest', 'alpine-extra', 'extra'].map((tag) => `${owner}/network-multitool:${tag}`))
        .join(' '),
      { command: ['/bin/sh', '-c', 'exec /course-app page "$HTTP_PORT"'], environment: { HTTP_PORT: '80' } },
      {
        ...networkTools,
        '/course-app': { program: 'course-app' },
        '/pages/index': 'Network MultiTool - {hostname} - HTTP: {$HTTP_PORT}\n',
      },
    ),
  ),
  standIn('ahmet/app-on-two-ports', answering(8000, 'Hello from $hostname') + answering(5000, 'lab_up 1')),
  standInAnswering(
    ['latest', 31, 32, 33, 34, 35, 36, 37].map((tag) => `mendhak/http-https-echo:${tag}`).join(' '),
    '{"path":"$uri","method":"$request_method","hostname":"$host","ip":"$remote_addr","os":{"hostname":"$hostname"}}',
    8080,
  ),
  standInAnswering(
    'ealen/echo-server ealen/echo-server:0.9.2',
    '{"host":{"hostname":"$host","ip":"$remote_addr"},"http":{"method":"$request_method","originalUrl":"$request_uri"},"environment":{"HOSTNAME":"$hostname"}}',
  ),
];
