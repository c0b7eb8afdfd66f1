import { decodeText, nginxDifferences } from '../../base/index.ts';
import { type Process, unlessFileError, reportDifference } from '../../linux/kernel/index.ts';
import { nginxFiles } from '../catalog/nginx.ts';
import { hasBusybox, type HttpRequest } from '../../linux/lib/index.ts';
import type { Config } from './config.ts';

const defaultSite = '/etc/nginx/conf.d/default.conf';

/** Warns of the usual health check `wget localhost` on Alpine, which passes here only because the lab has no IPv6. */
export function warnOfIpv6Localhost(process: Process, { servers }: Config, port: number, request: HttpRequest): void {
  if (request.remoteIp !== '127.0.0.1' || request.header('user-agent') !== 'Wget' || !hasBusybox(process)) return;
  if (!/^localhost(:|$)/.test(request.header('host') ?? '')) return;
  if (servers.some(({ listens }) => listens.some((listen) => listen.port === port && listen.host.startsWith('['))))
    return;
  // The real entry script adds an IPv6 listener to the image's own site, if that is unchanged.
  const site = unlessFileError(() => decodeText(process.system.files.readFile(defaultSite)));
  if (site === String(nginxFiles[defaultSite]).replace('80;', `${port};`)) return;
  reportDifference(process, nginxDifferences.ipv6Localhost(port));
}
