// Manifests that the API server accepts, and that then fail. Why? and the editor are tested with the same ones.

/** A pod with one container. NAME stands for the name that all its objects have. */
export interface WrongManifest {
  readonly id: string;
  readonly sentence: string;
  /** The fields of the container, in flow style. */
  readonly container: string;
  /** The data of a ConfigMap, which is the pod's volume `v`. */
  readonly files?: Readonly<Record<string, string>>;
  /** The source of the volume `v`, if it is another. */
  readonly volume?: string;
  /** More fields of the PodSpec. */
  readonly pod?: string;
  /** The ports of a Service that selects the pod. */
  readonly service?: string;
  /** True if only running it shows the mistake. */
  readonly needsRun?: true;
  readonly hasNoFix?: true;
}

const mount = (path: string, subPath?: string): string =>
  `volumeMounts: [{name: v, mountPath: ${path}${subPath === undefined ? '' : `, subPath: ${subPath}`}}]`;
const shell = (script: string, image = 'busybox'): string =>
  `image: ${image}, command: [sh, -c, ${JSON.stringify(script)}]`;
const ready = (get = 'port: 80'): string => `readinessProbe: {httpGet: {${get}}, periodSeconds: 5}`;
const nginx = `image: nginx, ${ready()}`;
const sites = `${nginx}, ${mount('/etc/nginx/conf.d')}`;
const server = 'server {\n  listen 80;\n  return 200 "hi";\n}\n';
const whole = `events {}\nhttp {\ninclude /etc/nginx/mime.types;\n${server}}\n`;
const site = (directives: string) => ({
  'default.conf': `server {\n  listen 80;\n  location / { ${directives} }\n}\n`,
});
const script = `image: busybox, command: [/s/run.sh], ${mount('/s')}`;
const executable = 'configMap: {name: NAME, defaultMode: 493}';
const readOnly = 'securityContext: {readOnlyRootFilesystem: true}';
const asUser = 'securityContext: {runAsUser: 1000}';
const needsRun = true;
const hasNoFix = true;

/** A server that the cases call. */
export const backend: string = `{apiVersion: v1, kind: Pod, metadata: {name: backend, labels: {app: backend}}, spec: {containers: [{name: c, image: nginx}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: backend}, spec: {selector: {app: backend}, ports: [{port: 8081, targetPort: 80}]}}
`;

/** By the name of their objects. */
export const wrongManifests: Readonly<Record<string, WrongManifest>> = {
  'nginx-user': {
    id: 'write-denied',
    sentence: 'The program has no permission for /var/cache/nginx/client_temp.',
    container: `${nginx}, ${asUser}`,
  },
  'mkdir-user': {
    id: 'write-denied',
    sentence: 'The program has no permission for /store.',
    container: shell('mkdir /store && sleep 999'),
    pod: asUser,
  },
  'httpd-user': {
    id: 'write-denied',
    sentence: 'The program has no permission for /usr/local/apache2/logs/httpd.pid',
    container: `image: httpd, ${ready()}, ${asUser}`,
  },
  'private-key': {
    id: 'write-denied',
    sentence: 'The program has no permission for /keys/key.',
    container: `${shell('cat /keys/key && sleep 999')}, ${asUser}, ${mount('/keys')}`,
    files: { key: 'k' },
    volume: 'configMap: {name: NAME, defaultMode: 256}',
    needsRun,
  },
  'nginx-ro': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /var/cache/nginx/client_temp.',
    container: `${nginx}, ${readOnly}`,
  },
  'nginx-pid': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /run/nginx.pid.',
    container: `${nginx}, ${readOnly}, ${mount('/var/cache/nginx')}`,
    volume: 'emptyDir: {}',
  },
  'unprivileged-ro': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /tmp/proxy_temp.',
    container: `image: nginxinc/nginx-unprivileged, ${ready('port: 8080')}, ${readOnly}`,
  },
  'tmp-ro': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /tmp/a.',
    container: `${shell('echo x > /tmp/a && sleep 999')}, ${readOnly}`,
  },
  'etc-ro': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /etc/a.',
    container: `${shell('touch /etc/a && sleep 999', 'debian')}, ${readOnly}`,
  },
  'mount-ro': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /w/a.',
    container: `${shell('touch /w/a && sleep 999')}, volumeMounts: [{name: v, mountPath: /w, readOnly: true}]`,
    volume: 'emptyDir: {}',
  },
  'goes-on': {
    id: 'crash',
    sentence: 'The program exits as soon as it starts.',
    container: `${shell('touch /tmp/a; echo no license; exit 1')}, ${readOnly}`,
    needsRun,
    hasNoFix,
  },
  'nginx-root': {
    id: 'runs-as-root',
    sentence: 'runAsNonRoot keeps this container from starting.',
    container: nginx,
    pod: 'securityContext: {runAsNonRoot: true}',
  },
  'named-user': {
    id: 'runs-as-root',
    sentence: 'runAsNonRoot keeps this container from starting.',
    container: `${shell('sleep 999', 'curlimages/curl')}, securityContext: {runAsNonRoot: true}`,
  },
  'drop-all': {
    id: 'capability-missing',
    sentence: 'The program needs capabilities that its container drops: CHOWN, SETGID, SETUID.',
    container: `${nginx}, securityContext: {capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}`,
  },
  'drop-setgid': {
    id: 'capability-missing',
    sentence: 'The program needs capabilities that its container drops: SETGID.',
    container: `${nginx}, securityContext: {capabilities: {drop: [SETGID, MKNOD]}}`,
  },
  'chown-user': {
    id: 'needs-root',
    sentence: 'The program does something that only root may do.',
    container: `${shell('chown 5 /tmp')}, ${asUser}`,
    needsRun,
    hasNoFix,
  },
  'no-sub-path': {
    id: 'mount-on-file',
    sentence: 'A folder is mounted at /etc/nginx/nginx.conf, where a file should be.',
    container: `${nginx}, ${mount('/etc/nginx/nginx.conf')}`,
    files: { 'nginx.conf': whole },
  },
  'new-folder': {
    id: 'mount-on-file',
    sentence: 'A folder is mounted at /app/c.yml, where a file should be.',
    container: `${shell('cat /app/c.yml && sleep 999')}, ${mount('/app/c.yml')}`,
    files: { 'c.yml': 'a' },
  },
  'sub-path': {
    id: 'mount-sub-path',
    sentence: 'The volume v has no file “c.yml”.',
    container: `${shell('cat /app/c.yml && sleep 999')}, ${mount('/app/c.yml', 'c.yml')}`,
    files: { 'c.yaml': 'a', other: 'b' },
  },
  'on-folder': {
    id: 'mount-on-folder',
    sentence: 'A file is mounted at /usr/share/nginx/html, which is a folder.',
    container: `${nginx}, ${mount('/usr/share/nginx/html', 'index.html')}`,
    files: { 'index.html': 'a' },
  },
  nested: {
    id: 'mount-nested',
    sentence: 'No file can be mounted inside the volume at /c.',
    container: `${shell('cat /c/a /c/b && sleep 999')}, volumeMounts: [{name: v, mountPath: /c}, {name: v, mountPath: /c/b, subPath: a}]`,
    files: { a: 'a' },
    needsRun,
  },
  hidden: {
    id: 'mount-hides',
    sentence: 'The volume at /etc/nginx has no file “mime.types”.',
    container: `${nginx}, ${mount('/etc/nginx')}`,
    files: { 'nginx.conf': whole, more: '' },
  },
  'config-as-command': {
    id: 'command-arguments',
    sentence: '“/c/redis.conf” is an argument, but is started as the program.',
    container: `image: redis, command: [/c/redis.conf], ${mount('/c')}`,
    files: { 'redis.conf': 'port 6379\n' },
  },
  'site-suffix': {
    id: 'nginx-unread',
    sentence: 'nginx does not read /etc/nginx/conf.d/site.',
    container: sites,
    files: { site: server },
  },
  'sites-enabled': {
    id: 'nginx-unread',
    sentence: 'nginx does not read /etc/nginx/sites-enabled/a.conf.',
    container: `${nginx}, ${mount('/etc/nginx/sites-enabled')}`,
    files: { 'a.conf': server },
  },
  'probe-service': {
    id: 'probe-host',
    sentence: 'The probe cannot look up “backend”.',
    container: `image: nginx, ${ready('host: backend, port: 80')}`,
  },
  'apk-user': {
    id: 'command-install',
    sentence: 'The command cannot install its packages.',
    container: `${shell('apk add curl', 'alpine')}, ${asUser}`,
    needsRun,
    hasNoFix,
  },
  'apt-user': {
    id: 'command-install',
    sentence: 'The command cannot install its packages.',
    container: `${shell('apt-get update', 'debian')}, ${asUser}`,
    needsRun,
    hasNoFix,
  },
  etc: {
    id: 'mount-etc',
    sentence: 'A read-only volume covers all of /etc, where the node must add files.',
    container: `${nginx}, ${mount('/etc')}`,
    files: { 'app.conf': 'a' },
  },
  'above-token': {
    needsRun: true,
    id: 'mount-nested',
    sentence: 'No file can be mounted inside the volume at /run/secrets.',
    container: `${nginx}, ${mount('/run/secrets')}`,
    files: { 'app.conf': 'a' },
  },
  'shell-variable': {
    id: 'command-variable',
    sentence: 'The variable P is not replaced in the command.',
    container: 'image: redis, args: [--port, $P], env: [{name: P, value: "6379"}]',
  },
  'two-servers': {
    id: 'port-shared',
    sentence: 'The containers c and second both want port 80, and c has got it first.',
    container: 'image: nginx}, {name: second, image: nginx',
    needsRun,
    hasNoFix,
  },
  mode: {
    id: 'script-mode',
    sentence: 'The file /s/run.sh is not executable.',
    container: script,
    files: { 'run.sh': '#!/bin/sh\nsleep 999\n' },
  },
  'mode-in-shell': {
    id: 'script-mode',
    sentence: 'The file /s/go is not executable.',
    container: `${shell('./go now')}, workingDir: /s, ${mount('/s')}`,
    files: { go: '#!/bin/sh\nsleep 999\n' },
  },
  crlf: {
    id: 'script-crlf',
    sentence: 'The script /s/run.sh has Windows line endings (CRLF).',
    container: script,
    files: { 'run.sh': '#!/bin/sh\r\nsleep 999\r\n' },
    volume: executable,
  },
  interpreter: {
    id: 'script-interpreter',
    sentence: '/s/run.sh exists, but the program that should run it does not.',
    container: script,
    files: { 'run.sh': '#!/bin/bash\nsleep 999\n' },
    volume: executable,
    needsRun,
  },
  shebang: {
    id: 'script-shebang',
    sentence: 'The script /s/run.sh does not say which program runs it.',
    container: script,
    files: { 'run.sh': 'sleep 999\n' },
    volume: executable,
  },
  dash: {
    id: 'script-bash',
    sentence: 'The script uses syntax that sh does not know.',
    container: shell('source /dev/null && sleep 999', 'debian'),
    needsRun,
  },
  'no-update': {
    id: 'command-install',
    sentence: 'The command cannot install its packages.',
    container: shell('apt-get install -y curl && sleep 999', 'debian'),
    needsRun,
  },
  'no-yes': {
    id: 'command-install',
    sentence: 'The command cannot install its packages.',
    container: shell('apt-get update && apt-get install curl && sleep 999', 'debian'),
    needsRun,
  },
  'one-string': {
    id: 'command-one-string',
    sentence: 'The whole command line is read as the name of a program.',
    container: 'image: busybox, command: [sleep 999]',
  },
  'no-bash': {
    id: 'command-no-bash',
    sentence: 'The image has no bash.',
    container: 'image: alpine, command: [/bin/bash, -c, sleep 999]',
  },
  link: {
    id: 'service-variable',
    sentence: 'The variable BACKEND_PORT holds an address, not a port number.',
    container: shell('wget -O- http://backend:$BACKEND_PORT && sleep 999'),
  },
  'own-pod': {
    id: 'calls-localhost',
    sentence: 'The program calls localhost:8081, which is its own pod.',
    container: `${shell('wget -O- $URL && sleep 999')}, env: [{name: URL, value: "http://localhost:8081"}]`,
    needsRun,
  },
  'local-probe': {
    id: 'listens-locally',
    sentence: 'The program listens on port 80 only at 127.0.0.1.',
    container: `image: nginx, livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}, ${mount('/etc/nginx/conf.d')}`,
    files: { 'a.conf': server.replace('80', '127.0.0.1:80') },
  },
  'local-service': {
    id: 'listens-locally',
    sentence: 'The program listens on port 6379 only at 127.0.0.1.',
    container: 'image: redis, args: [--bind, 127.0.0.1, --port, "6379"]',
    service: '{port: 6379}',
  },
  daemon: {
    id: 'nginx-daemon',
    sentence: 'nginx goes to the background, so its container exits.',
    container: `${nginx}, command: [nginx]`,
  },
  'daemon-script': {
    id: 'nginx-daemon',
    sentence: 'nginx goes to the background, so its container exits.',
    container: `${shell('echo hi\nnginx\n', 'nginx')}, ${ready()}`,
  },
  'site-as-main': {
    id: 'nginx-context',
    sentence: 'This nginx configuration does not belong at /etc/nginx/nginx.conf.',
    container: `${nginx}, ${mount('/etc/nginx/nginx.conf', 'site')}`,
    files: { site: server },
  },
  'main-as-site': {
    id: 'nginx-context',
    sentence: 'This nginx configuration does not belong at /etc/nginx/conf.d/nginx.conf.',
    container: sites,
    files: { 'nginx.conf': whole },
  },
  events: {
    id: 'nginx-events',
    sentence: 'The configuration of nginx has no events block.',
    container: `${nginx}, ${mount('/etc/nginx/nginx.conf', 'main')}`,
    files: { main: `http {\n${server}}\n` },
  },
  variable: {
    id: 'nginx-variable',
    sentence: 'nginx does not know the variable API_HOST.',
    container: `${sites}, env: [{name: API_HOST, value: "backend:8081"}]`,
    files: site('proxy_pass http://$API_HOST;'),
  },
  upstream: {
    id: 'nginx-upstream',
    sentence: 'nginx does not start, because it finds no host “backend-svc”.',
    container: sites,
    files: site('proxy_pass http://backend-svc:8081;'),
    needsRun,
  },
  directive: {
    id: 'nginx-config',
    sentence: 'nginx refuses its configuration.',
    container: sites,
    files: site('retrun 200;'),
    needsRun,
    hasNoFix,
  },
  resolver: {
    id: 'nginx-resolver',
    sentence: 'nginx answers 502, because it cannot look up “backend”.',
    container: sites,
    files: site('set $u http://backend:8081; proxy_pass $u;'),
  },
  index: {
    id: 'nginx-index',
    sentence: 'nginx answers 403, because /usr/share/nginx/html has no index page.',
    container: `${nginx}, ${mount('/usr/share/nginx/html')}`,
    files: { 'home.html': 'a', 'a.css': 'b' },
  },
  'page-mode': {
    id: 'nginx-page-mode',
    sentence: 'nginx answers 403, because it may not read /usr/share/nginx/html/index.html.',
    container: `${nginx}, ${mount('/usr/share/nginx/html')}`,
    files: { 'index.html': 'a' },
    volume: 'configMap: {name: NAME, defaultMode: 256}',
  },
  templates: {
    id: 'nginx-templates',
    sentence: 'nginx starts without its templates.',
    container: `image: nginxinc/nginx-unprivileged, ${ready()}, ${readOnly}, volumeMounts: [{name: v, mountPath: /etc/nginx/templates}, {name: tmp, mountPath: /tmp}]`,
    files: { 'a.conf.template': server },
    volume: 'configMap: {name: NAME}}, {name: tmp, emptyDir: {}',
  },
  https: {
    id: 'probe-scheme',
    sentence: 'The probe uses HTTPS, but port 80 speaks plain HTTP.',
    container: `image: nginx, ${ready('port: 80, scheme: HTTPS')}`,
  },
  'port-name': {
    id: 'probe-port-name',
    sentence: 'The probe asks for a port called “http”, which the container does not have.',
    container: `image: nginx, ${ready('port: http')}`,
  },
  'startup-name': {
    id: 'probe-port-name',
    sentence: 'The probe asks for a port called “http”, which the container does not have.',
    container: 'image: nginx, startupProbe: {tcpSocket: {port: http}}',
  },
  'liveness-name': {
    id: 'probe-port-name',
    sentence: 'The probe asks for a port called “http”, which the container does not have.',
    container: 'image: nginx, ports: [{name: web, containerPort: 80}], livenessProbe: {tcpSocket: {port: http}}',
  },
  host: {
    id: 'probe-host',
    sentence: 'The probe goes to the node, not to the pod.',
    container: `image: nginx, ${ready('port: 80, host: 127.0.0.1')}`,
  },
  'no-curl': {
    id: 'probe-command',
    sentence: 'The probe runs “curl”, but the image has no such program.',
    container: `image: traefik/whoami, readinessProbe: {exec: {command: [curl, -f, "localhost:80/health"]}}`,
    needsRun,
  },
  redirect: {
    id: 'probe-status',
    sentence: 'The probe follows a redirect from /, and fails there.',
    container: sites,
    files: site('return 302 /login; } location /login { return 401;'),
    needsRun,
  },
  slow: {
    id: 'probe-restart',
    sentence: 'The program runs, but is restarted because it fails its probe.',
    needsRun,
    container: `${shell('sleep 40; nginx -g "daemon off;"', 'nginx')}, ${ready()}, livenessProbe: {httpGet: {port: 80}, periodSeconds: 2}`,
  },
  'own-exit-code': {
    id: 'probe-restart',
    sentence: 'The program runs, but is restarted because it fails its probe.',
    container: `${shell('trap "exit 7" QUIT; sleep 20 & wait; nginx; sleep 999', 'nginx')}, startupProbe: {tcpSocket: {port: 80}, periodSeconds: 2}`,
    needsRun,
  },
  'crashes-itself': {
    id: 'crash',
    sentence: 'The program exits as soon as it starts.',
    container: `${shell('sleep 5; exit 1')}, livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 2, failureThreshold: 9}`,
    needsRun,
    hasNoFix,
  },
  'redis-user': {
    id: 'write-denied',
    sentence: 'The program has no permission for /data.',
    container: `image: redis, args: [--appendonly, "yes"], ${asUser}`,
    needsRun,
  },
  'redis-drop': {
    id: 'capability-missing',
    sentence: 'The program needs capabilities that its container drops',
    container: 'image: "redis:7", securityContext: {capabilities: {drop: [ALL]}}',
    needsRun,
  },
  'redis-daemon': {
    id: 'server-daemon',
    sentence: 'The server goes to the background, so its container exits.',
    container: 'image: redis, args: [--daemonize, "yes"]',
  },
  'redis-typo': {
    id: 'server-config',
    sentence: 'The server refuses its configuration.',
    container: 'image: redis, args: [--maxmemroy, "1"]',
    needsRun,
    hasNoFix,
  },
  'mysql-ro': {
    id: 'write-read-only',
    sentence: 'The program cannot write to /var/run/mysqld/mysqld.sock.lock.',
    container: `image: mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: a}], ${readOnly}, ${mount('/tmp')}`,
    volume: 'emptyDir: {}',
  },
  'mongo-user': {
    id: 'write-denied',
    sentence: 'The program has no permission for /data/db.',
    container: `image: mongo, ${asUser}`,
    needsRun,
  },
  'mongo-local': {
    id: 'listens-locally',
    sentence: 'The program listens on port 27017 only at 127.0.0.1.',
    container: 'image: mongo, command: [mongod]',
    service: '{port: 27017}',
    needsRun,
  },
  password: {
    id: 'database-password',
    sentence: 'The database does not start without a password.',
    container: 'image: mysql',
    needsRun,
  },
  'postgres-setting': {
    id: 'server-config',
    sentence: 'The server refuses its configuration.',
    container: 'image: "postgres:17", args: [-c, ssl=on], env: [{name: POSTGRES_PASSWORD, value: x}]',
    needsRun,
    hasNoFix,
  },
};

/** The documents of a case. The workload is the last. */
export function documentsOf(name: string, wrong: WrongManifest, kind: 'Pod' | 'Deployment'): readonly string[] {
  const { container, files, volume = files && 'configMap: {name: NAME}', pod, service } = wrong;
  const fields = [
    'terminationGracePeriodSeconds: 1',
    `containers: [{name: c, ${container}}]`,
    volume && `volumes: [{name: v, ${volume}}]`,
    pod,
  ];
  const spec = `spec: {${fields.filter(Boolean).join(', ')}}`;
  const metadata = 'metadata: {name: NAME, labels: {app: NAME}}';
  return [
    ...(files ? [`apiVersion: v1\nkind: ConfigMap\n${metadata}\ndata: ${JSON.stringify(files)}`] : []),
    ...(service
      ? [`apiVersion: v1\nkind: Service\n${metadata}\nspec: {selector: {app: NAME}, ports: [${service}]}`]
      : []),
    kind === 'Pod'
      ? `apiVersion: v1\nkind: Pod\n${metadata}\n${spec}`
      : `apiVersion: apps/v1\nkind: Deployment\n${metadata}\nspec: {selector: {matchLabels: {app: NAME}}, template: {${metadata}, ${spec}}}`,
  ].map((text) => `${text.replaceAll('NAME', name)}\n`);
}
