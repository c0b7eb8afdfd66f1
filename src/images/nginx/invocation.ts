import { folderName, type Process } from '../../linux/kernel/index.ts';

/** What the command line changes in the configuration. */
interface NginxOptions {
  readonly configFile?: string | undefined;
  readonly prefix?: string | undefined;
  readonly errorLog?: string | undefined;
  readonly directives?: string | undefined;
}

const optionsByProcess = new WeakMap<Process, NginxOptions>();

/** Keeps the options of an nginx process, which reads them again at each reload. */
export function setNginxOptions(process: Process, options: NginxOptions): void {
  optionsByProcess.set(process, options);
}

/** The flags of an nginx process. */
export function nginxOptions(process: Process): NginxOptions {
  return optionsByProcess.get(process) ?? {};
}

/** True for the nginx of apt, apk or yum. It has other default paths than that of nginx's image. */
export function isPackaged({ system }: Process): boolean {
  const has = (path: string) => system.files.find(path) !== undefined;
  return has('/var/lib/nginx') && has('/run/nginx') && !has('/docker-entrypoint.d');
}

/** Makes the path of a page, log or temporary folder absolute. It starts at `-p`. */
export function fromPrefix(process: Process, path: string): string {
  if (path.startsWith('/')) return path;
  const prefix = nginxOptions(process).prefix ?? (isPackaged(process) ? '/usr/share/nginx' : '/etc/nginx');
  return `${process.path(prefix).replace(/\/$/, '')}/${path}`;
}

/** The path of the main configuration file. */
export function configPath(process: Process): string {
  return fromPrefix(process, nginxOptions(process).configFile ?? '/etc/nginx/nginx.conf');
}

/** Makes the path of an included file, a certificate or a password file absolute. */
export function besideConfig(process: Process, path: string): string {
  return path.startsWith('/') ? path : `${folderName(configPath(process)).replace(/\/$/, '')}/${path}`;
}

/** The version that the image reports. */
export function version(process: Process): string {
  return process.variable('NGINX_VERSION') ?? '1.27.5';
}

/** True if the image's nginx is older than 1.minor.patch. */
export function isOlderThan(process: Process, minor: number, patch: number): boolean {
  const [, ownMinor = 0, ownPatch = 0] = version(process).split('.').map(Number);
  return (ownMinor - minor || ownPatch - patch) < 0;
}
