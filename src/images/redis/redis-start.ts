import { serverText } from '../../base/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import { DeviceFile, type Process, type Program } from '../../linux/kernel/index.ts';
import { acceptConnections, dropRoot, errorText, isFromEntrypoint, maySwitchUser } from '../../linux/lib/index.ts';
import type { RedisState } from './redis-state.ts';

/** Does what the image's entrypoint does. From Redis 8 on, missing capabilities don't stop it. Throws StartFailure. */
export async function becomeRedisUser(process: Process): Promise<void> {
  if (!isFromEntrypoint(process)) return;
  if (Number.parseInt(process.variable('REDIS_VERSION') ?? '', 10) < 8) await dropRoot(process, 'redis', ['.']);
  else if (maySwitchUser(process) && !process.variable('SKIP_DROP_PRIVS'))
    await dropRoot(process, 'redis', ['.'], { ignoresChownErrors: true });
}

/** With `daemonize yes`, starts the server again in the background. True if this process has to end. */
export function daemonize({ process, settings }: RedisState, program: Program): boolean {
  if (settings.get('daemonize') !== 'yes') return false;
  const { system, environment, workingFolder } = process;
  const args = [...process.args, '--daemonize', 'no'];
  system.spawn(program, {
    args,
    environment,
    workingFolder,
    parent: process,
    files: [0, 1, 2].map(() => new DeviceFile()),
  });
  return true;
}

/** Listens on each address of `bind`. If that fails, logs why and returns false. */
export function listen(server: RedisState, serve: Parameters<typeof acceptConnections>[2]): boolean {
  const port = Number(server.settings.get('port'));
  const listensNowhere = port === 0 || server.settings.get('bind') === '';
  if (listensNowhere && server.process.system.spec.isLenient) return true;
  if (listensNowhere) {
    const hasSocket = server.settings.get('unixsocket') !== '';
    server.log(
      hasSocket
        ? serverText("this lab's redis does not have '{0}'", 'unixsocket')
        : 'Configured to not listen anywhere, exiting.',
      '#',
    );
    return false;
  }
  // The network has only IPv4, so an address of IPv6 stands for its counterpart.
  const given = server.settings
    .get('bind')
    .replace(/::1\b|localhost/g, '127.0.0.1')
    .split(' ');
  const entries = given.some((entry) => /^-?(?:[:*]+|0\.0\.0\.0)$/.test(entry)) ? ['*'] : given;
  for (const address of new Set(entries.map((entry) => entry.replace(/^-/, '')))) {
    try {
      acceptConnections(server.process, { port, address }, serve);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      server.log(
        `Warning: Could not create server TCP listening socket ${address}:${port}: bind: ${errorText(error)}`,
        '#',
      );
      if (error.code === 'EADDRNOTAVAIL' && entries.includes(`-${address}`)) continue;
      server.log(`Failed listening on port ${port} (TCP), aborting.`, '#');
      return false;
    }
  }
  return true;
}

/** True if protected mode refuses a client. Before Redis 7, any `bind` turns that mode off. */
export function isDenied({ settings, version }: RedisState, ip: string): boolean {
  if (settings.get('protected-mode') !== 'yes' || settings.get('requirepass') !== '' || ip.startsWith('127.'))
    return false;
  return Number.parseInt(version, 10) >= 7 || settings.get('bind') === '* -::*';
}
