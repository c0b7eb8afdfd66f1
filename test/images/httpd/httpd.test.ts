import { execFileSync } from 'node:child_process';
import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { createSimulatedLab, filesMount } from '../../nodes/containers/lab.ts';
import { passUntil } from '../../support/pass-until.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const file = (name: string) => path.join(import.meta.dirname, 'testdata', name);
const read = (name: string) => readFileSync(file(name), 'utf8');

const modules = `mpm_event authn_file authn_core authz_host authz_user authz_core access_compat auth_basic mime headers
  autoindex dir alias rewrite proxy proxy_http`.split(/\s+/);
const loadLines = (folder: string, names: readonly string[]) =>
  names.map((name) => `LoadModule ${name}_module ${folder}/mod_${name}.so\n`).join('');

/** With HTTPD_MODULES=FOLDER, the `httpd` on the PATH writes the answers. It needs root, and the ports 18090 to 18092. */
function record(folder: string): void {
  const site = temporaryFolder();
  chmodSync(site, 0o755);
  const moved = (name: string) => read(name).replace(/(?<![\w/])\/site\b/g, site);
  writeFileSync(`${site}/site.conf`, loadLines(folder, modules) + moved('site.conf'));
  writeFileSync(file('site.txt'), execFileSync('sh', ['-c', moved('site.sh')]));
}

async function run(script: string, files: Readonly<Record<string, string>> = {}): Promise<string> {
  // Simulated time would not wait for these modules.
  await import('../../../src/images/httpd/httpd.ts');
  await import('../../../src/linux/commands/openssl/openssl.ts');
  await import('../../../src/images/apt-apk-yum/package-manager.ts');
  const lab = createSimulatedLab();
  const work = lab
    .run({ image: 'httpd', command: ['sleep', 'infinity'], mounts: [filesMount('/given', files)] })
    .then(({ id }) => lab.exec(id, ['sh', '-c', `exec 2>&1; ${script}`]));
  return (await passUntil(lab.clock, work, 600_000)).stdout;
}

const withCurl = '{ apt-get update; apt-get install -y curl openssl; } > /dev/null';

it('answers as the real Apache does: sections, passwords, rewrites, proxies, ranges and error pages', async () => {
  if (process.env.HTTPD_MODULES) record(process.env.HTTPD_MODULES);
  const conf = loadLines('modules', [...modules, 'unixd']) + read('site.conf');
  const script = `${withCurl}; mkdir /site; cp /given/site.conf /site\n${read('site.sh')}`;
  expect(await run(script, { 'site.conf': conf })).toBe(read('site.txt'));
});

it('follows the lines that Dockerfiles switch on with sed', async () => {
  const script = `${withCurl}
    sed -i -e '/LoadModule rewrite_module/s/^#//' -e 's/AllowOverride None/AllowOverride All/' \\
      -e 's/^#\\(Include .*httpd-ssl.conf\\)/\\1/' -e 's/^#\\(LoadModule .*mod_ssl.so\\)/\\1/' conf/httpd.conf
    openssl req -x509 -newkey ec -keyout conf/server.key -out conf/server.crt -subj /CN=a
    printf 'RewriteEngine On\\nRewriteRule ^deep /index.html\\n' > htdocs/.htaccess
    httpd-foreground > /dev/null 2>&1 & sleep 1
    curl -sk https://localhost/deep; curl -so /dev/null -w '%{http_code}' localhost/.htaccess; kill $!`;
  expect(await run(script)).toBe('<html><body><h1>It works!</h1></body></html>\n403');
});

// Apache 2.4 allows one byte more than each length.
it('refuses a request whose head is over a limit', async () => {
  const script = `${withCurl}
    httpd-foreground -c 'LimitRequestLine 30' -c 'LimitRequestFieldSize 24' -c 'LimitRequestFields 4' > /dev/null 2>&1 &
    sleep 1; ask() { curl -so /dev/null -w '%{http_code} ' "$@"; }
    ask localhost/${'a'.repeat(17)}; ask localhost/${'a'.repeat(18)}
    ask localhost -H 'A: ${'b'.repeat(22)}'; ask localhost -H 'A: ${'b'.repeat(23)}'
    ask localhost -H 'A: b' -H 'C: d'; kill $!`;
  expect(await run(script)).toBe('404 414 200 400 400 ');
});

it.each([
  ['all -SSLv3', '0'],
  ['all -TLSv1.3', '35'],
  ['TLSv1.3 TLSv1.2', '35'],
  ['-all +TLSv1.3', '0'],
])('with SSLProtocol %s, a client that needs TLS 1.3 ends with %s', async (versions, exitCode) => {
  const script = `${withCurl}
    sed -i -e 's/^#\\(Include .*httpd-ssl.conf\\)/\\1/' -e 's/^#\\(LoadModule .*mod_ssl.so\\)/\\1/' conf/httpd.conf
    openssl req -x509 -newkey ec -keyout conf/server.key -out conf/server.crt -subj /CN=a
    httpd-foreground -c 'SSLProtocol ${versions}' > /dev/null 2>&1 & sleep 1
    curl -sko /dev/null --tlsv1.3 https://localhost; printf $?; kill $!`;
  expect(await run(script)).toBe(exitCode);
});

it('says how long a client may keep a file, by its type', async () => {
  const more = `${loadLines('modules', ['expires'])}DirectorySlash On
    ExpiresActive On
    ExpiresDefault A5
    ExpiresByType image/* "access plus 1 month 2 minutes"
    ExpiresByType image/gif "modification plus 1 hour"`;
  const script = `${withCurl}; cat /given/more >> conf/httpd.conf; touch htdocs/a.png; touch -d 2001-01-01 htdocs/a.gif
    httpd-foreground > /dev/null 2>&1 & sleep 1
    for name in index.html a.png a.gif none.png; do curl -sI localhost/$name; done; kill $!`;
  const output = await run(script, { more });
  expect(output.match(/(?<=^Cache-Control: )\S+/gm)).toEqual(['max-age=5', 'max-age=2592120', 'max-age=0']);
  expect(output.match(/^Expires: .* GMT/gm)).toHaveLength(3);
});

it('passes on no forwarded address that RequestHeader has removed', async () => {
  const more = `${loadLines('modules', ['proxy', 'proxy_http'])}RequestHeader unset X-Forwarded-For
    ProxyPass / http://127.0.0.1:81/`;
  const script = `${withCurl}; apt-get install -y netcat-openbsd > /dev/null; cat /given/more >> conf/httpd.conf
    httpd-foreground > /dev/null 2>&1 & server=$!; sleep 9 | nc -l 81 > /tmp/seen & sleep 1
    curl -sm 1 -H 'X-Forwarded-For: 192.0.2.1' localhost; grep -i forwarded-for /tmp/seen; kill $server`;
  expect(await run(script, { more })).toBe('X-Forwarded-For: 127.0.0.1\r\n');
});

const invalid = (name: string) =>
  `Invalid command '${name}', perhaps misspelled or defined by a module not included in the server configuration`;

it.each([
  ['Tymeout 1', invalid('Tymeout')],
  ['RewriteEngine On', invalid('RewriteEngine')],
  ['Require all denied', 'Require not allowed here'],
  ['Include conf/none.conf', 'Could not open configuration file /usr/local/apache2/conf/none.conf'],
  ['Include conf/httpd.conf', 'too large for the lab'],
  ['LoadModule php_module modules/libphp.so', 'Cannot load modules/libphp.so into server'],
  ['<If "true">\n</If>', 'does not support "<If>"'],
  ['AddHandler cgi-script .cgi', 'does not support "AddHandler"'],
  ['<VirtualHost 127.0.0.1:80>\n</VirtualHost>', 'does not support "<VirtualHost'],
  ['<Location />\nDeny from 10.244/16\n</Location>', 'does not support "Deny from 10.244/16"'],
  ['<Location />\nRequire ip 10.0.0.0/33\n</Location>', 'does not support "Require ip 10.0.0.0/33"'],
  ['DirectorySlash Off', 'does not support "DirectorySlash Off"'],
  ['Header set A b env=c', 'does not support "Header set A b env=c"'],
  ['<Location />\nRequire host a\n</Location>', 'does not support "Require host a"'],
  ['LoadModule rewrite_module modules/mod_rewrite.so\nRewriteRule a b [C]', 'does not support "RewriteRule [C]"'],
])('does not start with %j', async (lines, message) => {
  const output = await run('cat /given/more >> conf/httpd.conf; httpd-foreground; echo "exit $?"', { more: lines });
  expect(output).toMatch(/Syntax error on line \d+ of \/usr\/local\/apache2\/conf\/httpd.conf:[^]*exit 1\n$/);
  expect(output).toContain(message);
});

it('starts in a stored image, which has no folder of modules and loads only an MPM', async () => {
  const conf = `${loadLines('modules', ['mpm_event'])}Listen 80\nDirectoryIndex index.html\nHeader set A b\n`;
  const script = `${withCurl}; rmdir modules; httpd-foreground -f /given/old > /dev/null 2>&1 & sleep 1; curl -s localhost; kill $!`;
  expect(await run(script, { old: conf })).toContain('It works!');
});
