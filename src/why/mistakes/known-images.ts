import type { Container } from '../../kubernetes/api/index.ts';

/** What the server of a well-known image needs. */
export interface KnownServer {
  /** The user that the image has for it. */
  readonly user: number;
  /** Where it writes at its start, outside of the image's own volumes. */
  readonly folders: readonly string[];
  /** True if only root may write there. */
  readonly needsRoot?: boolean;
  /** Where it keeps its data. The folder belongs to its user. */
  readonly data?: string;
  /** What it uses if it starts as root. */
  readonly capabilities?: readonly string[];
}

const switchUser = ['CHOWN', 'SETGID', 'SETUID'];
const database = { user: 999, capabilities: [...switchUser, 'DAC_OVERRIDE', 'FOWNER'] };
const mysql = { ...database, folders: ['/tmp', '/var/run/mysqld'], data: '/var/lib/mysql' };
const servers: ReadonlyMap<string, KnownServer> = new Map<string, KnownServer>([
  ['nginx', { user: 101, folders: ['/var/cache/nginx', '/var/run'], needsRoot: true, capabilities: switchUser }],
  ['nginxinc/nginx-unprivileged', { user: 101, folders: ['/tmp'] }],
  ['httpd', { user: 33, folders: ['/usr/local/apache2/logs'], needsRoot: true }],
  ['redis', { user: 999, folders: [], data: '/data', capabilities: switchUser }],
  ['postgres', { ...database, folders: ['/var/run/postgresql'], data: '/var/lib/postgresql' }],
  ['mysql', mysql],
  ['mariadb', mysql],
  ['mongo', { ...database, folders: ['/tmp'], data: '/data/db' }],
  ['prom/prometheus', { user: 65534, folders: [], data: '/prometheus' }],
]);

/** `nginx` for `docker.io/library/nginx:1.27`. */
export const imageNameOf = ({ image = '' }: Container): string =>
  image.replace(/^(docker\.io\/)?(library\/)?/, '').replace(/[:@].*$/, '');

/** The server of the container's image, whether or not the container starts it. */
export function serverOf(container: Container): KnownServer | undefined {
  const server = servers.get(imageNameOf(container));
  return server && /postgres:.*alpine/.test(container.image ?? '') ? { ...server, user: 70 } : server;
}

/** By the last part of a repository. */
const databaseEngines: ReadonlyMap<string, string> = new Map(
  Object.entries({
    postgres: ['postgres', 'postgresql', 'postgis'],
    redis: ['redis', 'valkey'],
    mysql: ['mysql', 'mariadb'],
    mongo: ['mongo', 'mongodb'],
  }).flatMap(([engine, names]) => names.map((name) => [name, engine] as const)),
);

/** The database that a container's image is named after, whoever has published it. */
export const databaseOf = ({ image = '' }: Container): string | undefined =>
  databaseEngines.get(image.replace(/@.*/, '').replace(/^.*\/|:.*/g, ''));

/** True for the images of nginx's makers. */
export const isNginx = (container: Container): boolean =>
  /^(nginx|nginxinc\/nginx-unprivileged)$/.test(imageNameOf(container));

/** True for an official image that has a system or a language, but no application. */
export const isBaseImage = (container: Container): boolean =>
  /^(alpine|busybox|centos|debian|ubuntu|node|python)$/.test(imageNameOf(container));

/** True if the lab's image is known to take a stop signal as its original does. It runs the user's code, or a server's rules. */
export const stopsAsOriginal = (container: Container): boolean =>
  isBaseImage(container) ||
  isNginx(container) ||
  /^(bash|curlimages\/curl|gcr\.io\/distroless\/nodejs.*|redis|postgres)$/.test(imageNameOf(container));

/** True for an official image that has a language, but none of its packages. */
export const isLanguageImage = (container: Container): boolean => /^(node|python)$/.test(imageNameOf(container));

/** True if the image is known to name no user. */
export const isRootImage = (container: Container): boolean =>
  isBaseImage(container) || /^(nginx|httpd|redis|postgres|mysql|mariadb|mongo)$/.test(imageNameOf(container));

/** True if the image is known to lack this program. */
export function lacksProgram(container: Container, program: string): boolean {
  const name = imageNameOf(container);
  if (program === 'curl') return /^(alpine|busybox|debian|ubuntu)$/.test(name);
  const isAlpine = /^(nginx|node|python|redis)$/.test(name) && /:.*alpine/.test(container.image ?? '');
  return program === 'bash' && (isAlpine || /^(alpine|busybox|curlimages\/curl)$/.test(name));
}

/** `command` and `args` together. */
export const wordsOf = ({ command = [], args = [] }: Container): readonly string[] => [...command, ...args];

/** True for the name or path of a shell. */
export const isShell = (word = ''): boolean => /(^|\/)(ba|da|a|k|z)?sh$/.test(word);

/** True if a command line has a shell or a shell script. */
export const usesShell = (words: readonly string[]): boolean =>
  words.some((word) => isShell(word.slice(word.lastIndexOf('.') + 1)));

/** True if the container starts what its image starts. */
export const hasDefaultCommand = (container: Container): boolean =>
  /^(nginx -g daemon off;|httpd-foreground)?$/.test(wordsOf(container).join(' '));
