// @module-tag mocks
import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { hash as bcryptHash } from 'bcryptjs';
import { expect, it, vi } from 'vitest';
import { createSimulatedLab, filesMount } from '../../nodes/containers/lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('bcryptjs', { spy: true });

const file = (name: string) => path.join(import.meta.dirname, 'testdata', name);
const read = (name: string) => readFileSync(file(name), 'utf8');

/** With RECORD=1, the machine's own nginx, curl and openssl write the answers. They need the ports 18080 to 18443. */
function record(name: string): void {
  const site = temporaryFolder();
  chmodSync(site, 0o755);
  writeFileSync(`${site}/${name}.conf`, read(`${name}.conf`).replaceAll('/site', site));
  writeFileSync(file(`${name}.txt`), execFileSync('sh', ['-c', read(`${name}.sh`).replaceAll('/site', site)]));
}

async function run(script: string, files: Readonly<Record<string, string>> = {}) {
  // Simulated time would not wait for these modules.
  await import('../../../src/linux/commands/openssl/openssl.ts');
  await import('../../../src/images/apt-apk-yum/package-manager.ts');
  const lab = createSimulatedLab();
  let result: Awaited<ReturnType<typeof lab.exec>> | undefined;
  void lab
    .run({ image: 'nginx', command: ['sleep', 'infinity'], mounts: [filesMount('/given', files)] })
    .then(({ id }) => lab.exec(id, ['sh', '-c', `mkdir /site; cd /site; cp /given/*.conf .; exec 2>&1; ${script}`]))
    .then((ended) => (result = ended));
  await lab.clock.advanceUntil(() => result !== undefined, 600_000);
  return result?.stdout;
}

it('answers as the real nginx does: TLS, gzip, upstreams, rewrites, conditions, passwords and logs', async () => {
  if (process.env.RECORD === '1') record('features');
  expect(await run(read('features.sh'), { 'features.conf': read('features.conf') })).toBe(read('features.txt'));
});

it('caches as the real nginx does, in files with the same names', async () => {
  if (process.env.RECORD === '1') record('cache');
  expect(await run(read('cache.sh'), { 'cache.conf': read('cache.conf') })).toBe(read('cache.txt'));
});

it('tells browsers and caches with `expires` how long to keep an answer, as the real nginx does', async () => {
  if (process.env.RECORD === '1') record('expires');
  expect(await run(read('expires.sh'), { 'expires.conf': read('expires.conf') })).toBe(read('expires.txt'));
});

it('guards, limits, redirects and answers ranges and conditions as the real nginx does', async () => {
  if (process.env.RECORD === '1') record('guards');
  expect(await run(read('guards.sh'), { 'guards.conf': read('guards.conf') })).toBe(read('guards.txt'));
});

it('speaks only the version of TLS that ssl_protocols names', async () => {
  const conf =
    'daemon off; events {} http { access_log off; server { listen 443 ssl; ssl_protocols TLSv1.2; ssl_certificate /site/c; ssl_certificate_key /site/k; return 200 $ssl_protocol; } }';
  const script = `
    openssl req -x509 -newkey ec -keyout k -out c -subj /CN=shop
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    curl -sk https://localhost; kill $!`;
  expect(await run(script, { 'a.conf': conf })).toBe('TLSv1.2');
});

it('curl says what is wrong with a certificate, and openssl shows it', async () => {
  const conf =
    'daemon off; events {} http { access_log off; server { listen 443 ssl; ssl_certificate /site/c; ssl_certificate_key /site/k; return 200; } }';
  const script = `
    openssl req -x509 -newkey ec -keyout k -out c -subj /CN=shop -addext subjectAltName=DNS:localhost
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    curl https://localhost 2>&1 | head -n 2
    curl --cacert c https://127.0.0.1 2>&1 | head -n 1
    curl -v --cacert c https://localhost 2>&1 | grep '^\\*' | grep -v 'date:\\|SSL connection'
    openssl s_client -connect localhost:443 | openssl x509 -noout -subject -ext subjectAltName
    apt-get update >/dev/null; apt-get install -y wget >/dev/null
    wget -q https://localhost; wget -q --ca-certificate c -O - https://localhost; echo $?
    openssl req -x509 -newkey ec -keyout k -out /dev/null -subj /CN=other; nginx -t -c /site/a.conf; kill $!`;
  expect(await run(script, { 'a.conf': conf })).toMatchInlineSnapshot(`
    "curl: (60) SSL certificate problem: self-signed certificate
    More details here: https://curl.se/docs/sslcerts.html
    curl: (60) SSL: no alternative certificate subject name matches target ipv4 address '127.0.0.1'
    * Connected to localhost port 443
    * ALPN: curl offers http/1.1
    *  CAfile: c
    * ALPN: server accepted http/1.1
    * Server certificate:
    *  subject: CN=shop
    *  subjectAltName: host "localhost" matched cert's "localhost"
    *  issuer: CN=shop
    *  SSL certificate verify ok.
    * Connection #0 to host localhost left intact
    subject=CN=shop
    X509v3 Subject Alternative Name: 
        DNS:localhost
    ssl_client: SSL_connect: certificate verify failed
    wget: error getting response: Connection reset by peer
    0
    nginx: [emerg] SSL_CTX_use_PrivateKey("/site/k") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)
    nginx: configuration file /site/a.conf test failed
    "
  `);
});

it('openssl s_client hangs up when it has shown the certificate', async () => {
  const conf =
    'daemon off; events {} http { server { listen 443 ssl; ssl_certificate /site/c; ssl_certificate_key /site/k; } }';
  const script = `
    openssl req -x509 -newkey ec -keyout k -out c -subj /CN=shop
    apt-get update >/dev/null; apt-get install -y net-tools >/dev/null
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    openssl s_client -connect localhost:443 | head -n 1; sleep 1
    netstat -tan | awk '/^tcp/ { print $4, $6 }'; kill $!`;
  await import('../../../src/linux/commands/ifconfig-route-arp-netstat-ss.ts');
  expect(await run(script, { 'a.conf': conf })).toBe('CONNECTED(00000003)\n0.0.0.0:443 LISTEN\n');
});

it('gives up on a server that does not answer in time', async () => {
  const conf =
    'daemon off; events {} http { access_log off; server { location / { proxy_pass http://127.0.0.1:81; proxy_read_timeout 7s; } } }';
  const script = `apt-get update >/dev/null; apt-get install -y netcat-openbsd >/dev/null; sleep 100 | nc -l -p 81 >/dev/null &
    nginx -c /site/a.conf 2>errors & sleep 1
    curl -so /dev/null -w '%{http_code} %{time_total}' localhost | cut -c 1-5; grep -o 'upstream timed [^,]*' errors; kill $!`;
  expect(await run(script, { 'a.conf': conf })).toBe(
    '504 7\nupstream timed out (110: Connection timed out) while reading response header from upstream\n',
  );
});

it('passes bytes both ways after an upgrade', async () => {
  const proxy = 'proxy_pass http://127.0.0.1:81; proxy_set_header Upgrade $http_upgrade;';
  const script = `apt-get update >/dev/null; apt-get install -y netcat-openbsd >/dev/null
    { sleep 2; printf 'HTTP/1.1 101 OK\\r\\nUpgrade: x\\r\\n\\r\\nearly\\n'; sleep 2; echo late; } | nc -l -p 81 > got &
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    { printf 'GET / HTTP/1.1\\r\\nHost: a\\r\\nUpgrade: x\\r\\n\\r\\n'; sleep 2; echo hello; sleep 2; } | nc localhost 80 | tail -n 5
    tail -n 1 got; kill $!`;
  expect(
    await run(script, {
      'a.conf': `daemon off; events {} http { access_log off; server { location / { ${proxy} } } }`,
    }),
  ).toBe('Connection: upgrade\r\nUpgrade: x\r\n\r\nearly\nlate\nhello\n');
});

const basicAuthConf =
  'daemon off; events {} http { access_log off; server { root /site; auth_basic a; auth_basic_user_file /site/users; } }';

it('checks the passwords of htpasswd in MD5, bcrypt and SHA-1', async () => {
  const script = `
    apt-get update >/dev/null; apt-get install -y apache2-utils >/dev/null
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    for flag in -m -B -s; do
      htpasswd -nb $flag ann right > users
      for password in right wrong; do curl -s -o /dev/null -w '%{http_code} ' -u ann:$password localhost/a.conf; done
    done; kill $!`;
  expect(await run(script, { 'a.conf': basicAuthConf })).toBe('200 401 '.repeat(3));
});

it('runs bcrypt once for many requests with the same password', async () => {
  const script = `
    echo 'ann:${await bcryptHash('right', 4)}' > users
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    (for i in 1 2 3 4; do curl -s -o /dev/null -w '%{http_code} ' -u ann:right localhost/a.conf & done; wait); kill $!`;
  vi.mocked(bcryptHash).mockClear();
  expect(await run(script, { 'a.conf': basicAuthConf })).toBe('200 '.repeat(4));
  expect(bcryptHash).toHaveBeenCalledTimes(1);
});

it('logs that a file of users is in UTF-16', async () => {
  const script = String.raw`
    printf '\377\376a\0:\0' > users
    nginx -c /site/a.conf -g 'error_log /site/log;' & sleep 1
    curl -s -o /dev/null -u a:b localhost; kill $!; cat log`;
  expect(await run(script, { 'a.conf': basicAuthConf })).toContain('UTF-16');
});

it.each([
  ['is silent', '', 'sleep 30'],
  ['stops in its TLS handshake', '', String.raw`printf '\026'; sleep 30`],
  [
    'stops in a handshake that may be passed on',
    'lab_ssl_passthrough http://127.0.0.1:1;',
    String.raw`printf '\026'; sleep 30`,
  ],
])('a graceful stop does not wait for a client that %s', async (_, directive, client) => {
  const conf = `daemon off; events {} http { server { listen 443 ssl; ssl_certificate /site/c; ssl_certificate_key /site/k; ${directive} } }`;
  const script = `
    openssl req -x509 -newkey ec -keyout k -out c -subj /CN=shop
    { apt-get update; apt-get install -y netcat-openbsd; } >/dev/null
    { nginx -c /site/a.conf 2>/dev/null; echo stopped $?; } & sleep 1
    { ${client}; } | nc localhost 443 >/dev/null 2>&1 & sleep 1
    echo quit; nginx -c /site/a.conf -s quit 2>/dev/null; sleep 3; echo later; wait`;
  expect(await run(script, { 'a.conf': conf })).toBe('quit\nstopped 0\nlater\n');
});

it.each([
  ['its first request before the signal', 'printf GET', 1],
  ['its first request just after the signal', 'sleep 1.5; printf GET', 1],
  ['a second request', String.raw`printf 'GET / HTTP/1.1\r\nHost: a\r\n\r\nGET'`, 2],
])('a graceful stop serves a client that has begun %s', async (_, begin, answers) => {
  const conf = 'daemon off; events {} http { access_log off; server { listen 81; return 204; } }';
  const script = String.raw`
    { apt-get update; apt-get install -y netcat-openbsd; } >/dev/null
    nginx -c /site/a.conf 2>/dev/null & sleep 1
    { ${begin}; sleep 10; printf ' / HTTP/1.1\r\nHost: a\r\n\r\n'; sleep 1; } | nc localhost 81 | grep -c ' 204 ' & sleep 1
    nginx -c /site/a.conf -s quit 2>/dev/null; wait`;
  expect(await run(script, { 'a.conf': conf })).toBe(`${answers}\n`);
});
