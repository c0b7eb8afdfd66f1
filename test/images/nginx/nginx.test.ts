// @module-tag core
import { expect, it } from 'vitest';
import { createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';

const conf = `
server { listen 80 default_server; return 200 default; }
server {
  listen 80;
  server_name www.example.com *.example.org mail.example.* ~^api[0-9]+[.]test$;
  rewrite ^/old/(.*)$ /new/$1;
  rewrite ^/away$ https://example.net/?;
  location / { return 200 "all $uri $args"; }
  location ~ ^/(a+)+$ { return 200 evil; }
  location ~* [.](JPG|png)$ { return 200 picture; }
  location ^~ /plain/ { return 200 plain; }
  location ^~/tight/ { return 200 tight; }
  location /new/ { return 200 "new $uri $args"; }
  location /moved { rewrite ^/moved/(\\w+)/(\\w+) /$2/$1?x=1 permanent; }
  location /again { rewrite ^/again(.*) /new$1 last; }
  location /round { rewrite ^ /round last; }
}`;

it('nginx refuses patterns that need too much memory together', async () => {
  const lab = createLab();
  const big = 'a{1000}'.repeat(45);
  const locations = [1, 2, 3, 4, 5, 6].map((number) => `location ~ "${number}${big}" { return 200 x; }`);
  const { id } = await lab.run({
    image: 'nginx',
    command: ['sleep', 'infinity'],
    mounts: [filesMount('/etc/nginx/conf.d', { 'default.conf': `server { ${locations.join(' ')} }` })],
  });
  const { stderr, code } = await lab.exec(id, ['nginx']);
  expect(stderr).toBe(
    `nginx: [emerg] pcre2_compile() failed: memory exhausted in "6${big}" in /etc/nginx/conf.d/default.conf:1\n`,
  );
  expect(code).toBe(1);
  await lab.runtime.stopContainer(id, 0);
});

it.each([
  ['nowhere', '/', 'default'],
  ['WWW.example.com', '/x?q=1', 'all /x q=1'],
  ['deep.down.example.org', '/a.jpg', 'picture'],
  ['mail.example.net', '/plain/a.jpg', 'plain'],
  ['mail.example.net', '/tight/a.jpg', 'tight'],
  ['api12.test', `/${'a'.repeat(5000)}!`, `all /${'a'.repeat(5000)}! `],
  ['api12.test', '/aaa', 'evil'],
  ['api.test', '/', 'default'],
  ['api1.test', '/old/b?q=1', 'new /new/b q=1'],
  ['api1.test', '/again/c', 'new /new/c '],
  ['api1.test', '/away?q=1', '302 https://example.net/'],
  ['api1.test', '/moved/a/b?q=1', '301 http://api1.test/b/a?x=1&q=1'],
  ['api1.test', '/round', '500 '],
])('nginx answers %s%s', async (host, path, answer) => {
  const lab = createLab();
  const { id } = await lab.run({
    image: 'nginx',
    mounts: [filesMount('/etc/nginx/conf.d', { 'default.conf': conf })],
  });
  await logHas(lab, id, 'start worker processes');
  const { stdout } = await lab.exec(id, ['curl', '-si', '-H', `Host: ${host}`, `localhost${path}`]);
  const [head = '', body] = stdout.split('\r\n\r\n');
  const location = /^Location: ([^\r\n]*)/m.exec(head)?.[1] ?? '';
  const status = head.split(' ')[1];
  expect(status === '200' ? body : `${status} ${location}`).toBe(answer);
  await lab.runtime.stopContainer(id, 0);
});

const proxyConf = `
upstream Backend { least_conn; server localhost:81 weight=2; server localhost:82; server localhost:83 down; server localhost:1; }
limit_req_zone $binary_remote_addr zone=one:10m rate=1r/s;
server { listen 81; return 200 "a $http_host "; }
server { listen 82; return 200 "b $http_host "; }
server {
  listen 80;
  ssl_protocols TLSv1.3;
  location / { proxy_pass http://Backend; limit_req zone=one burst=9 nodelay; }
  location /own { allow 127.0.0.0/8; deny all; stub_status; }
  location /closed { allow 10.99.0.1; deny all; }
}`;

it('nginx gives the servers of an upstream their turns, skips broken ones, and checks addresses', async () => {
  const lab = createLab();
  const { id } = await lab.run({
    image: 'nginx',
    mounts: [filesMount('/etc/nginx/conf.d', { 'default.conf': proxyConf })],
  });
  await logHas(lab, id, 'start worker processes');
  const script =
    'for i in 1 2 3 4 5 6 7 8; do curl -s localhost; done; echo; curl -s localhost/own | head -n 1; curl -so /dev/null -w "%{http_code}" localhost/closed';
  expect((await lab.exec(id, ['sh', '-c', script])).stdout).toBe(
    'a Backend b Backend a Backend a Backend a Backend b Backend a Backend a Backend \nActive connections: 1 \n403',
  );
  await lab.runtime.stopContainer(id, 0);
});

it.each([
  ['server { if ($host == x) { return 403; } }', 'unexpected "==" in condition'],
  ['server { listen 443 ssl; }', 'no "ssl_certificate" is defined for the "listen ... ssl" directive'],
  ['server { access_log /dev/stdout mine; }', 'unknown log format "mine"'],
  ['upstream a { }', 'no servers are inside upstream'],
  ['server { allow me; }', 'invalid parameter "me"'],
  ['server { lisen 80; }', 'unknown directive "lisen"'],
  ['fastcgi_redirect off;', 'unknown directive "fastcgi_redirect"'],
  ['server { listen 80 proxy_protocol; }', `the lab's nginx does not support "listen proxy_protocol"`],
  ['server { return 200 $connection; }', `the lab's nginx does not support "$connection"`],
  ['map $uri $a { volatile; }', `the lab's nginx does not support "volatile"`],
])('nginx refuses %s', async (text, message) => {
  const lab = createLab();
  const { id } = await lab.run({
    image: 'nginx',
    command: ['sleep', '100'],
    mounts: [filesMount('/etc/nginx/conf.d', { 'a.conf': text })],
  });
  const { stderr } = await lab.exec(id, ['nginx', '-t']);
  expect(stderr.split('\n')[0]).toBe(`nginx: [emerg] ${message} in /etc/nginx/conf.d/a.conf:1`);
  await lab.runtime.stopContainer(id, 0);
});

it('nginx reads what its container’s command wrote, and -s reload finds it under a shell', async () => {
  const lab = createLab();
  const write = (text: string) =>
    `echo 'server { listen 80; return 200 "${text} "; }' > /etc/nginx/conf.d/default.conf`;
  const { id } = await lab.run({
    image: 'nginx',
    command: ['sh', '-c', `${write('one')}; nginx -g 'daemon off;'; echo over`],
  });
  await logHas(lab, id, 'start worker processes');
  const script = `curl -s localhost; ${write('two')}; nginx -s reload; sleep 1; curl -s localhost`;
  expect((await lab.exec(id, ['sh', '-c', script])).stdout).toBe('one two ');
  await lab.runtime.stopContainer(id, 0);
});

it('nginx’s image fills templates with variables, and leaves nginx’s own', async () => {
  const lab = createLab();
  const { id } = await lab.run({
    image: 'nginx',
    environment: { NAME: 'Ada' },
    mounts: [
      filesMount('/etc/nginx/templates', {
        'default.conf.template': 'server { listen 80; return 200 "${NAME} $NAME $uri"; }',
      }),
    ],
  });
  await logHas(lab, id, 'start worker processes');
  expect((await lab.exec(id, ['curl', '-s', 'localhost/x'])).stdout).toBe('Ada Ada /x');
  await lab.runtime.stopContainer(id, 0);
});

it('nginx refuses a wrong pattern when it starts', async () => {
  const lab = createLab();
  const { id } = await lab.run({
    image: 'nginx',
    command: ['sleep', 'infinity'],
    mounts: [filesMount('/etc/nginx/conf.d', { 'default.conf': 'server { location ~ "{2}-" { return 200 x; } }' })],
  });
  expect(await lab.exec(id, ['nginx'])).toEqual({
    stdout: '',
    stderr:
      'nginx: [emerg] pcre2_compile() failed: quantifier does not follow a repeatable item in "{2}-" in /etc/nginx/conf.d/default.conf:1\n',
    code: 1,
  });
  await lab.runtime.stopContainer(id, 0);
});

it('a server that fails answers 500, and its client sees nothing else', async () => {
  const lab = createLab();
  const { id, sandbox } = await lab.run({
    image: 'registry.k8s.io/e2e-test-images/agnhost:2.39',
    args: ['netexec'],
  });
  const client = await lab.run({ image: 'nginx', command: ['sleep', 'infinity'] });
  expect(await lab.exec(client.id, ['curl', '-s', `${sandbox.ip}:8080/echo?msg=%`])).toEqual({
    stdout: 'Internal Server Error\n',
    stderr: '',
    code: 0,
  });
  await lab.runtime.stopContainer(id, 0);
  await lab.runtime.stopContainer(client.id, 0);
});
