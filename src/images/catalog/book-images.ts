// Stand-ins for the apps of four books. They have the originals' names, ports and settings; programs and texts are ours.
import type { ImageSpec } from '../image.ts';
import { commandsIn, script } from './base-layers.ts';
import { app, heading, image, loop, ownVersion, page, placeholder, site, stops } from './course-parts.ts';

const stress = { '/bin/stress': { program: 'stress' } };

const kiadaPage = (version: string) => `Version ${version}, in the pod {hostname}
Node: {$NODE_NAME}
Pod IP: {$POD_IP}
Client IP: {client}
Status: {$INITIAL_STATUS_MESSAGE}
Quote: {@QUOTE_URL}
Quiz: {@QUIZ_URL}
Node agent: {@NODE_AGENT_URL}
`;

/** Each version takes what it needs from the pod's variables, so they differ only in their number. */
const kiada = (tag: string, names = `luksa/kiada:${tag}`) =>
  app(names, 'kiada', 8080, { '/pages/index': kiadaPage(tag), '/pages/healthz/ready': 'Ready\n' });

const k8sBook = (tag: string): ImageSpec =>
  page(`nigelpoulton/k8sbook:${tag}`, 8080, heading(`Version ${tag}, in the pod {hostname}`));

const tlsProxyConfig = `daemon off;
events {}
http {
  lab_stand_in on;
  access_log /dev/stdout;
  server {
    listen 8443 ssl;
    ssl_certificate /tmp/tls.crt;
    ssl_certificate_key /tmp/tls.key;
    location / { proxy_pass http://127.0.0.1:8080; }
  }
  server { listen 9901; return 200 'LIVE\\n'; }
}
`;

const tlsProxyStart = `echo "This is not Envoy, and it reads no configuration. The lab's nginx passes HTTPS from port 8443 to port 8080."
for crt in /etc/certs/*.crt /etc/config/*.crt /etc/envoy/*.crt; do
  [ -f $crt ] && cp $crt /tmp/tls.crt && cp \${crt%.crt}.key /tmp/tls.key && exec nginx -c /tls-proxy.conf
done
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=example.com -keyout /tmp/tls.key -out /tmp/tls.crt 2> /dev/null
exec nginx -c /tls-proxy.conf`;

export const bookImages: readonly ImageSpec[] = [
  // Kubernetes in Action, second edition
  ...['0.1', '0.1-slim', '0.2'].map((tag) => kiada(tag)),
  ...['0.3', '0.4', '0.5', '0.5.1', '0.6', '0.7', '0.8', '0.9'].map((tag) => stops('clean', kiada(tag))),
  kiada('0.1', 'luksa/kiada'),
  loop(
    'luksa/quote-writer:0.1',
    `trap exit INT; ${ownVersion}; while fortune > /var/local/output/quote; do sleep 60 & wait; done`,
    { '/bin/fortune': { program: 'fortune' }, '/var/local/output/': '' },
  ),
  stops('go', placeholder('luksa/quiz-api:0.1 luksa/quiz-api:0.2', 'the quiz', 'It needs MongoDB.', 8080)),
  loop(
    'luksa/quiz-initdb-script-installer:0.1',
    `echo "// This is a placeholder: the lab does not have the quiz." | tee /initdb.d/insert-questions.js`,
    { '/initdb.d/': '' },
  ),
  loop('luksa/init-demo:0.1', `${ownVersion}; for i in $(seq \${1:-5}); do echo "Step $i"; sleep 1; done`),
  loop('luksa/network-connectivity-checker:0.1', `${ownVersion}; ping -c 1 \${1:-localhost}`),
  image(
    'luksa/kiada-ssl-proxy:0.1 envoyproxy/envoy:v1.31-latest envoyproxy/envoy:v1.14.1',
    { command: ['envoy'], exposedPorts: ['8443/tcp', '9901/tcp'] },
    {
      ...commandsIn('/usr/bin', ['nginx', 'openssl']),
      '/usr/bin/envoy': script(tlsProxyStart),
      '/tls-proxy.conf': tlsProxyConfig,
    },
  ),
  stops('go', page('luksa/node-agent:0.1', 80, 'Agent {hostname}\nNode: {$NODE_NAME}\n')),
  stops('go', app('luksa/static-http-server:0.1', 'static', 8080)),

  // Learn Kubernetes in a Month of Lunches
  site('kiamol/ch02-hello-kiamol', { 'index.html': heading('Hello!') }),
  stops('clean', page('kiamol/ch02-whoami', 80, 'This is {hostname}\n')),
  stops('clean', app('kiamol/ch03-numbers-api', 'numbers', 80)),
  stops(
    'clean',
    app(
      'kiamol/ch03-numbers-web kiamol/ch03-numbers-web:v2',
      'page',
      80,
      { '/pages/index': 'Your number: {@RngApi__Url}\nFrom {hostname}\n' },
      { RngApi__Url: 'http://numbers-api/rng' },
    ),
  ),
  stops('clean', app('kiamol/ch04-todo-list', 'todo', 80, { '/app/': '' })),
  stops(
    'clean',
    image(
      'kiamol/ch05-pi',
      { command: ['dotnet', 'Pi.Web.dll'], exposedPorts: ['80/tcp'] },
      { '/course-app': { program: 'course-app' }, '/usr/bin/dotnet': script('exec /course-app pi 80 "$@"') },
    ),
  ),
  loop(
    'kiamol/ch07-timecheck',
    `trap exit TERM; ${ownVersion}; while date "+The time is %T" >> /logs/timecheck.log; do sleep 5 & wait; done`,
    { '/logs/': '' },
  ),
  ...['v1', 'v2'].map((tag) => site(`kiamol/ch09-vweb:${tag}`, { 'index.html': heading(tag), 'v.txt': `${tag}\n` })),
  loop('kiamol/ch09-vweb:v3', `${ownVersion}; echo "This version is broken on purpose." >&2; exit 1`),
  loop(
    'kiamol/ch12-memory-allocator',
    `trap 'exit 2' TERM INT; ${ownVersion}; size=10; while stress --vm 1 --vm-bytes \${size}M --timeout 5 > /dev/null & wait $!; do echo "Has $size MiB"; size=$((size + 10)); done`,
    stress,
  ),
  stops(
    'signal',
    page(
      'kiamol/ch14-image-of-the-day',
      80,
      '{"url":"","caption":"The lab has no picture of the day.","copyright":""}\n',
    ),
  ),
  placeholder('kiamol/ch14-access-log', 'the counter of visits', 'It counts nothing.', 80),
  stops(
    'go',
    app(
      'kiamol/ch14-image-gallery',
      'page',
      80,
      { '/pages/index': 'Picture of the day: {@IMAGE_API_URL}\nFrom {hostname}\n' },
      { IMAGE_API_URL: 'http://apod-api/image' },
    ),
  ),
  loop('kiamol/ch19-stress', `${ownVersion}; exec stress --vm 1 --vm-bytes \${MEMORY_STRESS_MB:-100}M`, stress),

  // The Kubernetes Book
  ...['1.0', '2.0', 'latest', 'shield-01', 'shield-ingress', 'hydra-ingress'].map(k8sBook),
  ...['text-dev', 'text-prod'].map((tag) => stops('go', k8sBook(tag))),
  page('nigelpoulton/k8s-deep-dive:0.1 nigelpoulton/web-app:1.0', 8080, heading('The pod {hostname}')),

  // 쿠버네티스 입문
  ...['latest', 'v0.1', 'v0.2'].map((tag) =>
    stops(
      'go',
      app(`arisu1000/simple-container-app:${tag}`, 'inspector', 8080, {
        '/pages/index': `Version ${tag}, in the pod {hostname}\n`,
      }),
    ),
  ),
];
