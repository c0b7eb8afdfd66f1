// @module-tag rest
import { afterEach, beforeEach, expect, it } from 'vitest';
import { decodeText, encodeBase64, encodeText } from '../../../src/base/index.ts';
import { outsideAddresses } from '../../../src/why/index.ts';
import { type SimulatedLab, startSimulatedLab } from '../../support/simulated-lab.ts';
import { openScriptShell, type ScriptShell } from './script-shell.ts';

let cluster: SimulatedLab;
let shell: ScriptShell;

/** Answers with its name and with what it was told. */
const server = (name: string) => `server {
  listen 80;
  return 200 "${name} $http_host$request_uri $http_x_forwarded_proto [$http_x_note]";
  add_header X-Pod $hostname;
}`;

beforeEach(async () => {
  cluster = await startSimulatedLab({ nodes: 1 });
  shell = await openScriptShell(cluster);
  for (const name of ['a', 'b']) await runApp(name, name === 'a' ? 2 : 1);
  await shell.run('kubectl run client --image=curlimages/curl --command -- sleep infinity');
});
afterEach(async () => {
  await shell.close();
  await cluster.stop();
});

const apply = (...objects: readonly object[]) =>
  shell.run(`kubectl apply -f - <<EOF\n${objects.map((each) => JSON.stringify(each)).join('\n')}\nEOF`);

/** Stores Ingresses that the webhook would refuse, by applying them while their class is another controller's. */
async function applyUnchecked(...objects: readonly object[]): Promise<void> {
  const otherClass = { metadata: { name: 'nginx' }, spec: { controller: 'example.com/other' } };
  await apply({ apiVersion: 'networking.k8s.io/v1', kind: 'IngressClass', ...otherClass }, ...objects);
  await shell.run('kubectl delete ingressclass nginx');
}

function runApp(name: string, replicas: number, namespace = 'default') {
  const metadata = { name, namespace };
  const labels = { app: name };
  const script = `echo '${server(name)}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'`;
  const template = {
    metadata: { labels },
    spec: { containers: [{ name, image: 'nginx', command: ['sh', '-c', script] }] },
  };
  return apply(
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
  );
}

function ingress(
  name: string,
  annotations: Record<string, string>,
  { service = 'a', host = name, ...more }: Record<string, unknown> = {},
) {
  const prefixed = Object.entries(annotations).map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value]);
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name: service, port: { number: 80 } } } }];
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name, annotations: Object.fromEntries(prefixed) },
    spec: { rules: [{ host: `${host}.localhost`, http: { paths } }], ...more },
  };
}

const secret = (name: string, texts: Record<string, string>) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name },
  data: Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, encodeBase64(encodeText(text))])),
});

async function tlsSecret(name: string, host: string) {
  const { tls } = cluster.world;
  const keyPem = await tls.makeKey();
  const pem = tls.makeCertificate({ keyPem, subject: [['CN', name]], alternativeNames: [host], days: 1 });
  return secret(name, { 'tls.crt': pem, 'tls.key': keyPem });
}

/** Runs each line as the arguments of a curl in the cluster, which connects to this Service. Shows both. */
async function ask(service: string, lines: string): Promise<string> {
  const curl = `curl -sk --connect-to ::${service}: -w ' %{http_code} %{redirect_url}\\n'`;
  const script = lines
    .trim()
    .split(/\s*\n\s*/)
    .map((line) => `echo "${line.replaceAll('"', '')} →" $(2>&1 ${curl} ${line} | grep -v '^<[a-z/]' | tr -d '\\r')`);
  return shell.run(`sleep 10s\nkubectl exec -i client -- sh <<EOF\nset -f\n${script.join('\n')}\nEOF`);
}
const askIngress = (lines: string) => ask('lab-ingress.kube-system', lines);
const warnings = async () => (await shell.run('events NotServed')).replaceAll(/^\S+ Warning NotServed ingress./gm, '');

it('goes on serving a stored Ingress that the webhook would refuse', async () => {
  const backend = { service: { name: 'a', port: { number: 80 } } };
  const rule = (host: string, path: string, pathType = 'Prefix') => ({
    ingressClassName: 'nginx',
    rules: [{ host, http: { paths: [{ path, pathType, backend }] } }],
  });
  const rewrite = { 'rewrite-target': '/$2' };
  await applyUnchecked(
    ingress('i1', rewrite, rule('a', '/api(/|$)(.*)', 'ImplementationSpecific')),
    ingress('i2', rewrite, rule('b', '/api(/|$)(.*)')),
    ingress('i3', {}, rule('c', '/api')),
    ingress('i4', {}, rule('c', '/api')),
    ingress('i5', { canary: 'true' }, rule('c', '/api')),
    ingress('i6', {}, rule('e', '/*', 'ImplementationSpecific')),
    ingress('i7', { 'server-snippet': 'x', 'server-alias': 'x', 'rewrite-target': '/$unknown$' }),
  );
  expect(await askIngress('b/api/x\ne/x')).toMatchInlineSnapshot(`
    "b/api/x → a b/x http [] 200
    e/x → 404
    "
  `);
  expect((await shell.run('events NotServed')).replaceAll(/^\S+ Warning /gm, '')).toMatchInlineSnapshot(`
    "NotServed ingress/i6: The path /* is not read as a pattern. Use a plain path with pathType Prefix, or the annotation use-regex.
    NotServed ingress/i7: The annotation nginx.ingress.kubernetes.io/server-alias has no effect in the lab. On a real cluster this would take effect, if its name is right.
    NotServed ingress/i7: The annotation nginx.ingress.kubernetes.io/server-snippet has no effect in the lab.
    "
  `);
});

it('serves each host with its certificate, and sends plain HTTP there', async () => {
  const tls = (host: string, secretName: string) => ({ tls: [{ hosts: [`${host}.localhost`], secretName }] });
  await apply(
    await tlsSecret('shop', 'shop.localhost'),
    secret('broken', { 'tls.crt': 'x' }),
    ingress('shop', {}, tls('shop', 'shop')),
    ingress('both', { 'ssl-redirect': 'false' }, tls('both', 'shop')),
    ingress('broken', {}, tls('broken', 'broken')),
    ingress('plain', {}),
    ingress('forced', { 'force-ssl-redirect': 'true' }),
  );
  expect(
    await askIngress(`
      -v https://shop.localhost | grep subject
      -v https://broken.localhost | grep subject
      https://shop.localhost/x
      shop.localhost/x?y
      both.localhost
      plain.localhost
      https://plain.localhost
      forced.localhost`),
  ).toMatchInlineSnapshot(`
    "-v https://shop.localhost | grep subject → * subject: CN=shop
    -v https://broken.localhost | grep subject → * subject: O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate
    https://shop.localhost/x → a shop.localhost/x https [] 200
    shop.localhost/x?y → 308 https://shop.localhost/x?y
    both.localhost → a both.localhost/ http [] 200
    plain.localhost → a plain.localhost/ http [] 200
    https://plain.localhost → a plain.localhost/ https [] 200
    forced.localhost → 308 https://forced.localhost/
    "
  `);
  expect(await warnings()).toMatchInlineSnapshot(`
    "both: The certificate in the Secret "shop" is not for both.localhost. Browsers get the default certificate.
    broken: The Secret "broken" has no certificate in tls.crt. Browsers get the default certificate.
    "
  `);
  await apply(await tlsSecret('broken', 'broken.localhost'));
  expect(await askIngress('-v https://broken.localhost | grep subject')).toContain('CN=broken');
});

it('answers 503 while a Service has no ready pods, and 502 if they do not listen', async () => {
  await shell.run('kubectl scale deployment b --replicas=0');
  await shell.run('kubectl expose deployment a --name=deaf --port=80 --target-port=81');
  await apply(ingress('empty', {}, { service: 'b' }), ingress('deaf', {}, { service: 'deaf' }));
  expect(await askIngress('empty.localhost\ndeaf.localhost')).toBe('empty.localhost → 503\ndeaf.localhost → 502\n');
  await shell.run('kubectl scale deployment b --replicas=1');
  expect(await askIngress('empty.localhost')).toContain('200');
});

it('uses node ports, also in redirects, if the computer does not give it 80 and 443', async () => {
  for (const port of [80, 443]) await cluster.world.sockets.listen(port, () => undefined);
  await apply(ingress('shop', {}, { tls: [{ hosts: ['shop.localhost'] }] }));
  await cluster.advance(10_000);
  const service = await cluster.resource('v1', 'services', 'kube-system').get('lab-ingress');
  const [http, https] = service['spec'].ports.map(({ nodePort }: { nodePort: number }) => nodePort);
  const served = await cluster.resource('networking.k8s.io/v1', 'ingresses', 'default').get('shop');
  expect(outsideAddresses(served as never, 'Ingress')).toEqual([`https://shop.localhost:${https}`]);
  expect((await shell.run('events OtherPorts')).replace(/^.*?: /, '')).toBe(
    `Port 80 of this computer is used by another program. Port 443 of this computer is used by another program. This computer does not give the lab the ports 80 and 443. Use the port ${http} for http, and ${https} for https.\n`,
  );
  expect(await askIngress(`-H Host:shop.localhost:${http} x/y\nshop.localhost/y`)).toBe(
    `-H Host:shop.localhost:${http} x/y → 308 https://shop.localhost:${https}/y\nshop.localhost/y → 308 https://shop.localhost/y\n`,
  );
});

it('names the Service that has taken port 80, and gets the port when that is deleted', async () => {
  await shell.run('kubectl create service loadbalancer other --tcp=80');
  await apply(ingress('shop', {}));
  await cluster.advance(10_000);
  const service = await cluster.resource('v1', 'services', 'kube-system').get('lab-ingress');
  expect((await shell.run('events OtherPorts')).replace(/^.*?: /, '')).toBe(
    `The Service default/other has the port 80. Delete it, or give it another port. Until then, use the port ${service['spec'].ports[0].nodePort} for http, and 443 for https.\n`,
  );
  await shell.run('kubectl delete service other\nsleep 10s');
  expect(await shell.run('curl shop.localhost:80')).toMatch(/→ 200 a /);
});

it('follows the annotations of ingress-nginx, and says which it does not', async () => {
  const canary = { canary: 'true', 'canary-weight': '25', 'canary-by-header': 'X-New', 'canary-by-cookie': 'new' };
  await applyUnchecked(
    secret('users', { auth: 'ann:{PLAIN}secret\n' }),
    ingress('root', { 'app-root': '/app', 'upstream-vhost': 'inside', 'proxy-body-size': '4' }),
    ingress('moved', { 'permanent-redirect': 'https://example.com/new' }),
    ingress('staff', { 'auth-type': 'basic', 'auth-secret': 'users' }),
    ingress('nobody', { 'auth-type': 'basic', 'auth-secret': 'gone' }),
    ingress('office', { 'whitelist-source-range': '192.168.0.0/16, 10.0.0.1' }),
    ingress('pods', { 'whitelist-source-range': '10.244.0.0/16' }),
    ingress('evil', { 'whitelist-source-range': 'all; return 200', 'configuration-snippet': 'return 200;' }),
    ingress('cors', { 'enable-cors': 'true', 'cors-allow-origin': 'https://*.example.com' }),
    ingress('secure', { 'backend-protocol': 'HTTPS' }),
    ingress('shop', {}),
    ingress('shop-canary', canary, { host: 'shop', service: 'b' }),
    ingress('lonely', canary),
  );
  expect(
    await askIngress(`
      root.localhost
      root.localhost/app -d 1234
      root.localhost/app -d 12345
      moved.localhost/x
      staff.localhost
      staff.localhost -u ann:secret
      nobody.localhost
      office.localhost
      pods.localhost
      evil.localhost
      cors.localhost -i -X OPTIONS -H Origin:https://www.example.com | grep -e HTTP -e Origin
      cors.localhost -i -H Origin:https://example.org | grep -e HTTP -e Origin
      secure.localhost
      shop.localhost shop.localhost shop.localhost shop.localhost | cut -c 1
      shop.localhost -H X-New:always -b new=never
      shop.localhost -b new=always
      shop.localhost -H X-New:never -b new=always`),
  ).toMatchInlineSnapshot(`
    "root.localhost → 302 http://root.localhost/app
    root.localhost/app -d 1234 → a inside/app http [] 200
    root.localhost/app -d 12345 → 413
    moved.localhost/x → 301 https://example.com/new
    staff.localhost → 401
    staff.localhost -u ann:secret → a staff.localhost/ http [] 200
    nobody.localhost → 503
    office.localhost → 403
    pods.localhost → a pods.localhost/ http [] 200
    evil.localhost → 503
    cors.localhost -i -X OPTIONS -H Origin:https://www.example.com | grep -e HTTP -e Origin → HTTP/1.1 204 No Content Access-Control-Allow-Origin: https://www.example.com
    cors.localhost -i -H Origin:https://example.org | grep -e HTTP -e Origin → HTTP/1.1 200 OK
    secure.localhost → 502
    shop.localhost shop.localhost shop.localhost shop.localhost | cut -c 1 → a a b a
    shop.localhost -H X-New:always -b new=never → b shop.localhost/ http [] 200
    shop.localhost -b new=always → b shop.localhost/ http [] 200
    shop.localhost -H X-New:never -b new=always → a shop.localhost/ http [] 200
    "
  `);
  expect(await warnings()).toMatchInlineSnapshot(`
    "evil: The annotation nginx.ingress.kubernetes.io/configuration-snippet has no effect in the lab, unless it only sets up proxy_cache.
    evil: The annotation nginx.ingress.kubernetes.io/whitelist-source-range has a value that the lab does not accept. So nobody is let in.
    lonely: This canary needs another Ingress with the rule lonely.localhost/.
    nobody: There is no Secret "gone" in the namespace default.
    "
  `);
});

it('serves the others beside patterns that nginx could not compile', async () => {
  const backend = { service: { name: 'a', port: { number: 80 } } };
  const withPaths = (name: string, paths: readonly string[]) => {
    const http = { paths: paths.map((path) => ({ path, pathType: 'ImplementationSpecific', backend })) };
    return ingress(name, { 'use-regex': 'true' }, { rules: [{ host: `${name}.localhost`, http }] });
  };
  const large = Array.from({ length: 100 }, (_, index) => `/${index}${'.{1000}'.repeat(3)}`);
  await applyUnchecked(ingress('good', {}), withPaths('open', ['/\\Qa']), withPaths('large', large));
  expect(await askIngress('good.localhost')).toContain(' 200');
  expect(await warnings()).toContain('open: The path /\\Qa is not a regular expression');
});

it('lets the longest path of a host win, also against the pattern of another Ingress', async () => {
  const backend = { service: { name: 'a', port: { number: 80 } } };
  const rules = [{ host: 'shop.localhost', http: { paths: [{ path: '/admin', pathType: 'Prefix', backend }] } }];
  await apply(
    ingress('shop', { 'rewrite-target': '/' }),
    ingress('admin', { 'auth-type': 'basic', 'auth-secret': 'gone' }, { rules }),
  );
  expect(
    (await askIngress('shop.localhost/x\nshop.localhost/admin\nshop.localhost/admin/x')).match(/\d{3}$/gm),
  ).toEqual(['200', '503', '503']);
});

it('limits the requests of a client, with a burst, for each Ingress alone', async () => {
  const once = { 'limit-rpm': '1', 'limit-burst-multiplier': '1' };
  await apply(
    ingress('second', { 'limit-rps': '1', 'limit-connections': '1' }),
    ingress('minute', once),
    ingress('exempt', { ...once, 'limit-whitelist': '10.244.0.0/16, 10.244.0.0/16, :::' }),
    ingress('other', { ...once, 'limit-allowlist': '192.0.2.1' }),
    ingress('zero', { 'limit-rps': '0', 'limit-connections': '0', 'limit-rate': '1', 'proxy-buffering': 'on' }),
  );
  const passed = async (host: string) => (await askIngress(`${host}.localhost `.repeat(8))).match(/\] 200/g)?.length;
  const counts = [];
  for (const host of ['second', 'second', 'minute', 'exempt', 'other', 'zero']) counts.push(await passed(host));
  expect(counts).toEqual([6, 6, 2, 8, 2, 8]);
  expect(await askIngress('other.localhost')).toContain('503');
});

/** Replaces the configuration of the app b. */
async function configureB(locations: string): Promise<void> {
  await shell.run(`sleep 10s
kubectl exec -i deploy/b -- sh -c 'cat > /etc/nginx/conf.d/default.conf; nginx -s reload' <<'EOF'
server { listen 80; ${locations} }
EOF`);
}

it('asks the server of auth-url, and lets nobody in if it cannot', async () => {
  await configureB(`location = /check {
    if ($http_x_key = "") { return 401; }
    if ($http_x_key != right) { return 403; }
    add_header X-Note "$http_x_original_method $http_x_original_url";
    return 204;
  }`);
  const url = 'http://b.default.svc.cluster.local/check';
  await apply(
    ingress('plain', { 'auth-url': url, 'auth-response-headers': 'X-User, X-Note', 'enable-cors': 'true' }),
    ingress('login', { 'auth-url': url, 'auth-signin': 'https://$host/start' }),
    ingress('own', { 'auth-url': url, 'auth-signin': 'https://id.example/?rd=$escaped_request_uri' }),
    ingress('short', { 'auth-url': 'http://b/check' }),
    ingress('unknown', { 'auth-url': `${url}?$nothing` }),
    ingress('unread', { 'auth-url': url, 'auth-response-headers': 'X-Note;' }),
  );
  expect(
    await askIngress(`
      plain.localhost
      -H x-key:wrong plain.localhost
      -H x-key:right -H x-note:mine -d text plain.localhost/x
      login.localhost/x?y=1
      -H x-key:right login.localhost
      own.localhost/x
      -H x-key:right short.localhost
      -H x-key:right unknown.localhost
      -H x-key:right unread.localhost`),
  ).toMatchInlineSnapshot(`
    "plain.localhost → 401
    -H x-key:wrong plain.localhost → 403
    -H x-key:right -H x-note:mine -d text plain.localhost/x → a plain.localhost/x http [POST http://plain.localhost/x] 200
    login.localhost/x?y=1 → 302 https://login.localhost/start?rd=http://login.localhost%2Fx%3Fy%3D1
    -H x-key:right login.localhost → a login.localhost/ http [] 200
    own.localhost/x → 302 https://id.example/?rd=%2Fx
    -H x-key:right short.localhost → 500
    -H x-key:right unknown.localhost → 503
    -H x-key:right unread.localhost → 503
    "
  `);
});

it('replaces parts of cookies and redirects, and chooses a pod by a hash', async () => {
  await configureB('add_header Set-Cookie "id=1; Domain=inside; Path=/"; return 302 http://inside/next;');
  const replacing = {
    'proxy-cookie-domain': 'inside $host',
    'proxy-cookie-path': '/ /shop',
    'proxy-redirect-from': 'http://inside/',
    'proxy-redirect-to': 'https://$host/shop/',
  };
  await apply(
    ingress('shop', replacing, { service: 'b' }),
    ingress('moved', { 'temporal-redirect': 'https://example.com/', 'temporal-redirect-code': '307' }),
    ingress('hashed', { 'upstream-hash-by': '$remote_addr' }),
  );
  const answers = await askIngress(`-i shop.localhost\nmoved.localhost\n-i ${'hashed.localhost '.repeat(8)}`);
  expect(answers).toContain('id=1; Domain=shop.localhost; Path=/shop');
  expect(answers).toContain('302 https://shop.localhost/shop/next');
  expect(answers).toContain('307 https://example.com/');
  expect(new Set(answers.match(/(?<=X-Pod: )\S+/g)).size).toBe(1);
});

it('keeps a client with one pod by a cookie, for as long as the pod is there', async () => {
  await apply(ingress('shop', { affinity: 'cookie', 'session-cookie-name': 'route' }));
  const podsOf = async (options: string) =>
    new Set((await askIngress(`-i ${options} ${'shop.localhost '.repeat(4)}`)).match(/(?<=X-Pod: )\S+/g));
  const [, cookie] = /Set-Cookie: (route=\w+)/.exec(await askIngress('-i shop.localhost')) ?? [];
  expect((await podsOf('')).size).toBe(2);
  const [pod, ...others] = await podsOf(`-b ${cookie}`);
  expect(others).toEqual([]);
  await shell.run(`kubectl delete pod ${pod}`);
  const later = await podsOf(`-b ${cookie}`);
  expect([later.size, later.has(pod ?? '')]).toEqual([2, false]);
});

it('caches for a snippet that only sets up a cache, and passes TLS through by its name', async () => {
  const snippet = 'proxy_cache any-name;\nproxy_cache_valid 10m;\nadd_header X-Cache $upstream_cache_status;\n';
  const cached = { 'proxy-buffering': 'on', 'configuration-snippet': snippet };
  const script = `openssl req -x509 -newkey ec -keyout /k -out /c -subj /CN=pod
    echo 'server { listen 80 ssl; ssl_certificate /c; ssl_certificate_key /k; return 200 inside; }' > /etc/nginx/conf.d/default.conf
    exec nginx -g 'daemon off;'`;
  const metadata = { name: 'tls', labels: { app: 'tls' } };
  const containers = [{ name: 'tls', image: 'nginx', command: ['sh', '-c', script] }];
  const ownName = 'lab-ingress.kube-system.svc.cluster.local';
  const passing = { 'ssl-passthrough': 'true' };
  const admin = ingress('admin', { 'allowlist-source-range': '1.2.3.4' }, { host: 'through' });
  await import('../../../src/linux/commands/openssl/openssl.ts'); // simulated time would not wait for it
  await applyUnchecked(
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: metadata.labels, ports: [{ port: 80 }] } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'loop' },
      spec: { type: 'ExternalName', externalName: ownName },
    },
    ingress('one', cached),
    ingress('two', cached),
    ingress('unbuffered', { 'configuration-snippet': snippet }),
    ingress('evil', { ...cached, 'configuration-snippet': `${snippet}root /etc/nginx/secrets;` }),
    ingress('through', passing, { service: 'tls' }),
    ingress('guarded', { ...passing, 'allowlist-source-range': '1.2.3.4' }, { service: 'tls' }),
    JSON.parse(JSON.stringify(admin).replace('"path":"/"', '"path":"/admin"')),
    JSON.parse(JSON.stringify(ingress('loop', passing, { service: 'loop' })).replace(':80', ':443')),
  );
  expect(
    await askIngress(`
      -i one.localhost | grep 'X-Cache\\|^a '
      -i one.localhost | grep 'X-Cache\\|^a '
      -i two.localhost | grep 'X-Cache\\|^a '
      -i unbuffered.localhost | grep X-Cache
      -i unbuffered.localhost | grep X-Cache
      -i evil.localhost | grep 'X-Cache\\|^a '
      https://loop.localhost
      -v https://through.localhost | grep 'subject\\|inside'
      through.localhost/admin
      https://through.localhost/admin
      https://guarded.localhost
      https://one.localhost`),
  ).toMatchInlineSnapshot(`
    "-i one.localhost | grep 'X-Cache\\|^a ' → X-Cache: MISS a one.localhost/ http [] 200
    -i one.localhost | grep 'X-Cache\\|^a ' → X-Cache: HIT a one.localhost/ http [] 200
    -i two.localhost | grep 'X-Cache\\|^a ' → X-Cache: MISS a two.localhost/ http [] 200
    -i unbuffered.localhost | grep X-Cache → X-Cache: MISS
    -i unbuffered.localhost | grep X-Cache → X-Cache: MISS
    -i evil.localhost | grep 'X-Cache\\|^a ' → a evil.localhost/ http [] 200
    https://loop.localhost → 000
    -v https://through.localhost | grep 'subject\\|inside' → * subject: CN=pod inside* Connection #0 to host through.localhost left intact
    through.localhost/admin → 403
    https://through.localhost/admin → inside 200
    https://guarded.localhost → 403
    https://one.localhost → a one.localhost/ https [] 200
    "
  `);
  expect(await warnings()).toMatchInlineSnapshot(`
    "admin: The Ingress default/through takes all HTTPS for through.localhost with ssl-passthrough. Those requests skip the paths, passwords and address ranges of this Ingress.
    evil: The annotation nginx.ingress.kubernetes.io/configuration-snippet has no effect in the lab, unless it only sets up proxy_cache.
    guarded: The annotation nginx.ingress.kubernetes.io/ssl-passthrough has no effect beside a password or an address range.
    unbuffered: Nothing is cached without the annotation nginx.ingress.kubernetes.io/proxy-buffering: "on".
    "
  `);
});

it('installs the Gateway API on request, and serves its matches, filters and grants', async () => {
  const apiVersion = 'gateway.networking.k8s.io/v1';
  const listeners = [
    { name: 'http', port: 80, protocol: 'HTTP' },
    { name: 'https', port: 443, protocol: 'HTTPS', tls: { certificateRefs: [{ name: 'shop' }] } },
  ];
  const gateway = {
    apiVersion,
    kind: 'Gateway',
    metadata: { name: 'door' },
    spec: { gatewayClassName: 'nginx', listeners },
  };
  const [, hint = ''] = /installs the Gateway API with: (.*)/.exec(await apply(gateway)) ?? [];
  await shell.run(`${hint}\nkubectl create namespace far\nsleep 5s`);
  await runApp('c', 1, 'far');
  const route = (name: string, sectionName: string, rules: readonly object[]) => ({
    apiVersion,
    kind: 'HTTPRoute',
    metadata: { name },
    spec: { parentRefs: [{ name: 'door', sectionName }], hostnames: ['shop.localhost'], rules },
  });
  const to = (name: string, more = {}) => [{ name, port: 80, ...more }];
  const at = (value: string, more = {}) => [{ path: { type: 'PathPrefix', value }, ...more }];
  const prefix = (replacePrefixMatch: string) => ({ path: { type: 'ReplacePrefixMatch', replacePrefixMatch } });
  const note = { type: 'RequestHeaderModifier', requestHeaderModifier: { set: [{ name: 'X-Note', value: 'hi' }] } };
  const add = { type: 'RequestHeaderModifier', requestHeaderModifier: { add: [{ name: 'X-Note', value: 'hi' }] } };
  await apply(
    await tlsSecret('shop', 'shop.localhost'),
    gateway,
    route('upgrade', 'http', [
      { filters: [{ type: 'RequestRedirect', requestRedirect: { scheme: 'https', statusCode: 301 } }] },
    ]),
    route('shop', 'https', [
      { backendRefs: to('a') },
      { matches: at('/new', { headers: [{ name: 'X-Version', value: '2.0' }], method: 'GET' }), backendRefs: to('b') },
      { matches: at('/', { queryParams: [{ name: 'beta', value: '1' }] }), backendRefs: to('b') },
      { matches: at('/api'), filters: [{ type: 'URLRewrite', urlRewrite: prefix('/') }, note], backendRefs: to('b') },
      { matches: at('/old'), filters: [{ type: 'RequestRedirect', requestRedirect: prefix('/new') }] },
      { matches: at('/add'), filters: [add], backendRefs: to('b') },
      { matches: at('/half'), backendRefs: [...to('b'), ...to('c', { namespace: 'far' })] },
      { matches: at('/far'), backendRefs: to('c', { namespace: 'far' }) },
    ]),
  );
  const requests = `
    shop.localhost/x?y
    -v https://shop.localhost | grep subject
    https://shop.localhost/new/x -H X-Version:2.0
    https://shop.localhost/new/x -H X-Version:2x0
    https://shop.localhost/new/x -H X-Version:2.0 -X PUT
    https://shop.localhost/new?beta=1
    https://shop.localhost/api/items?x
    https://shop.localhost/old/x?y
    https://shop.localhost/add
    https://shop.localhost/add -H X-Note:own
    https://shop.localhost/half
    https://shop.localhost/half
    https://shop.localhost/far`;
  expect(await ask('door-nginx', requests)).toMatchInlineSnapshot(`
    "shop.localhost/x?y → 301 https://shop.localhost/x?y
    -v https://shop.localhost | grep subject → * subject: CN=shop
    https://shop.localhost/new/x -H X-Version:2.0 → b shop.localhost/new/x https [] 200
    https://shop.localhost/new/x -H X-Version:2x0 → a shop.localhost/new/x https [] 200
    https://shop.localhost/new/x -H X-Version:2.0 -X PUT → a shop.localhost/new/x https [] 200
    https://shop.localhost/new?beta=1 → b shop.localhost/new?beta=1 https [] 200
    https://shop.localhost/api/items?x → b shop.localhost/items?x https [hi] 200
    https://shop.localhost/old/x?y → 302 https://shop.localhost/new/x?y
    https://shop.localhost/add → b shop.localhost/add https [hi] 200
    https://shop.localhost/add -H X-Note:own → b shop.localhost/add https [own,hi] 200
    https://shop.localhost/half → b shop.localhost/half https [] 200
    https://shop.localhost/half → 500
    https://shop.localhost/far → 500
    "
  `);
  expect(await shell.run('kubectl get gatewayclasses,gateways,httproutes')).toMatchInlineSnapshot(`
    "NAME                                           CONTROLLER                ACCEPTED   AGE
    gatewayclass.gateway.networking.k8s.io/nginx   lab.drydock.dev/gateway   True       15s

    NAME                                     CLASS   ADDRESS     PROGRAMMED   AGE
    gateway.gateway.networking.k8s.io/door   nginx   127.0.0.1   True         10s

    NAME                                          HOSTNAMES            AGE
    httproute.gateway.networking.k8s.io/shop      ["shop.localhost"]   10s
    httproute.gateway.networking.k8s.io/upgrade   ["shop.localhost"]   10s
    "
  `);
  const from = [{ group: 'gateway.networking.k8s.io', kind: 'HTTPRoute', namespace: 'default' }];
  const spec = { from, to: [{ group: '', kind: 'Service' }] };
  await apply({
    apiVersion: `${apiVersion}beta1`,
    kind: 'ReferenceGrant',
    metadata: { name: 'c', namespace: 'far' },
    spec,
  });
  expect(await ask('door-nginx', 'https://shop.localhost/far | cut -c 1')).toContain('→ c');
  const encoded = '/a%0d%0aSet-Cookie:x=1/a%3fb%20c%2F%ed%95%9c?q';
  expect(await ask('door-nginx', `https://shop.localhost/old${encoded}`)).toContain(
    `https://shop.localhost/new${encoded}\n`,
  );
});

it('lets a running request finish while another Ingress is added or removed', async () => {
  await shell.run(`kubectl run slow --image=busybox --port=80 --expose -- nc -lk -p 80 -e sh -c 'sleep 20; echo HTTP/1.0 200 OK; echo Content-Length: 5; echo; echo late'
kubectl create ingress slow --rule=slow.localhost/*=slow:80
sleep 15s`);
  for (const change of ['create ingress b --rule=b.localhost/*=b:80', 'delete ingress b']) {
    const connecting = cluster.world.sockets.connect(80);
    let answer = '';
    void connecting
      .then(async ({ reader, writer }) => {
        await writer.write(encodeText('GET / HTTP/1.1\r\nHost: slow.localhost\r\n\r\n'));
        for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read())
          answer += decodeText(chunk);
      })
      .catch((error: unknown) => (answer += String(error)));
    await shell.run(`sleep 2s\nkubectl ${change}\nsleep 22s`);
    expect(answer).toMatch(/^HTTP\/1.1 200 .*Connection: close.*late\n$/s);
    expect(await shell.run('kubectl get pods -n kube-system')).not.toContain('Terminating');
  }
});

it.each([
  ['a length', 'echo Content-Length: 5; echo; echo late', 5],
  ['no length', 'echo; echo late', 5],
  ['more bytes than a connection holds', 'echo; head -c 300000 /dev/zero', 300_000],
])('delivers the end of an HTTPS answer with %s while another Ingress is added', async (_, rest, bodyBytes) => {
  await shell.run(`kubectl run slow --image=busybox --port=80 --expose -- nc -lk -p 80 -e sh -c 'sleep 5; echo HTTP/1.0 200 OK; ${rest}'
kubectl create ingress slow --rule=slow.localhost/*=slow:80
sleep 15s
kubectl exec client -- sh -c '{ curl -ksS -H Host:slow.localhost https://lab-ingress.kube-system | wc -c; } >/tmp/got 2>&1 &'
kubectl create ingress b --rule=b.localhost/*=b:80
sleep 7s`);
  expect(await shell.run('kubectl exec client -- cat /tmp/got')).toBe(`${bodyBytes}\n`);
  expect(await shell.run('kubectl get pods -n kube-system')).not.toContain('Terminating');
});

it('answers at a replaced pod for a moment, because nodes may still send new connections there', async () => {
  await shell.run('kubectl create ingress a --rule=a.localhost/*=a:80\nsleep 15s');
  const getPods = 'kubectl get pods -n kube-system -l app.kubernetes.io/name=lab-ingress';
  const oldIp = await shell.run(`${getPods} -o jsonpath={.items[0].status.podIP}`);
  const ask = (address: string, host: string) =>
    shell.run(`kubectl exec client -- curl -sS -m 1 -H Host:${host} ${address}`);
  await shell.run('kubectl create ingress b --rule=b.localhost/*=b:80');
  await cluster.world.clock.advance(500);
  expect(await ask('lab-ingress.kube-system', 'b.localhost')).toContain('b b.localhost/');
  expect(await ask(oldIp.trim(), 'a.localhost')).toContain('a a.localhost/');
  expect(await shell.run(`sleep 1s\n${getPods}`)).not.toContain('Terminating');
});
