import { messageOf } from '../../base/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import {
  bindErrno,
  clientLeftStatus,
  doWork,
  errorText,
  httpDate,
  type HttpRequest,
  type HttpResponse,
  type HttpServer,
  serveHttp,
  type Work,
} from '../../linux/lib/index.ts';
import { headerOf } from '../response-headers.ts';
import { type Block, setting } from './block.ts';
import { checkConfig } from './check-config.ts';
import { type Config, defaultConfig, loadConfig } from './config.ts';
import { NginxConfigError, logWarnings } from './config-error.ts';
import { errorPage, productName } from './error-pages.ts';
import { type Exchange, newExchange } from './exchange.ts';
import { version } from './invocation.ts';
import { logAccess, logError } from './logs.ts';
import { parseConfig } from './parse.ts';
import { passThrough } from './passthrough.ts';
import { resolveNames } from './resolve-names.ts';
import { warnOfIpv6Localhost } from './ipv6-localhost.ts';
import { reportLargeBody } from './report-failure.ts';
import { respond } from './respond.ts';
import { createRuntimeFiles, removePidFile, writePidFile } from './runtime-files.ts';
import { certificateChooser, pickServer } from './servers.ts';

/** Reads the configuration and looks up its names. Rejects with NginxConfigError. */
export async function readConfig(process: Process): Promise<Config> {
  return resolveNames(process, await doWork(process, loadAndCheck(process)));
}

function* loadAndCheck(process: Process): Work<Config> {
  const top = yield* parseConfig(process);
  const config = yield* loadConfig(process, top);
  if (setting(config.http, 'lab_check_endpoints') === 'on') return config;
  return { ...config, warnings: [...config.warnings, ...(yield* checkConfig(process, top))] };
}

/** Serves a configuration until a signal ends the process. Throws NginxConfigError. */
export function runMaster(process: Process, configured: Config): 'resident' {
  let config = configured;
  const notice = (message: string) => logError(process, config, 'notice', message);
  const listening: HttpServer[] = [];
  const openPorts = createListeners(
    process,
    () => config,
    (server) => listening.push(server),
  );
  if (config === defaultConfig)
    process.system.onFilesMade = () => {
      if (process.exitCode !== undefined) return;
      createRuntimeFiles(process, configured.runtime);
      writePidFile(process, configured.runtime, process.pid);
    };
  else createRuntimeFiles(process, config.runtime);
  openPorts(config);
  if (config !== defaultConfig) writePidFile(process, config.runtime, process.pid);
  notice(`nginx/${version(process)} (the lab's own HTTP server; it reads nginx's configuration)`);
  notice('start worker processes');
  const failedCall = workerFailure(process, config);
  if (failedCall !== undefined) {
    logError(process, config, 'emerg', `${failedCall} failed (1: Operation not permitted)`);
    logError(
      process,
      config,
      'alert',
      `worker process ${process.pid + 1} exited with fatal code 2 and cannot be respawned`,
    );
  }
  process.title = 'nginx: master process';
  const reload = async () => {
    try {
      const next = await readConfig(process);
      createRuntimeFiles(process, next.runtime);
      openPorts(next);
      if (next.runtime.pidFile !== config.runtime.pidFile) writePidFile(process, next.runtime, process.pid);
      config = next;
      logWarnings(process, next.warnings, (text) => logError(process, next, 'warn', text));
      notice('reconfiguring');
    } catch (error) {
      if (process.exitCode === undefined) logError(process, config, 'emerg', messageOf(error));
    }
  };
  process.handle('HUP', () => void reload());
  process.handle('USR1', 'ignore'); // logs are opened for each line
  const exit = () => {
    notice('exit');
    removePidFile(process, config.runtime);
    process.finish(0);
  };
  const stop = (signal: string) => () => {
    notice(`signal ${signal} received, exiting`);
    exit();
  };
  process.handle('QUIT', () => {
    notice('signal 3 (SIGQUIT) received, shutting down');
    process.handle('QUIT', 'ignore');
    process.handle('HUP', 'ignore');
    let busyPorts = listening.length;
    if (busyPorts === 0 || workerFailure(process, config) !== undefined) return exit();
    for (const server of listening)
      server.drain(() => {
        busyPorts--;
        if (busyPorts === 0) exit();
      });
  });
  process.handle('TERM', stop('15 (SIGTERM)'));
  process.handle('INT', stop('2 (SIGINT)'));
  return 'resident';
}

/** The call with which a worker fails to become its user. The master then listens, but nobody answers. */
function workerFailure({ system }: Process, { runtime: { worker }, hasWorkers }: Config): string | undefined {
  const { uid, gid, capabilities } = system.spec.user;
  if (worker === undefined || !hasWorkers) return undefined;
  if (worker.gid !== gid && !capabilities.includes('SETGID')) return `setgid(${worker.gid})`;
  return worker.uid !== uid && !capabilities.includes('SETUID') ? `setuid(${worker.uid})` : undefined;
}

/** Returns a function that opens the ports of a configuration, unless they are open. It throws NginxConfigError. */
export function createListeners(
  process: Process,
  current: () => Config,
  onOpened?: (server: HttpServer) => void,
): (config: Config) => void {
  const ports = new Set<number>();
  const exchanges = new WeakMap<HttpRequest, Exchange>();
  const blocks = new WeakMap<HttpResponse, Block>();
  let requests = 0;
  const serve = (port: number, address: string) =>
    serveHttp(process, port, {
      address,
      divert: (connection, awaitClient) =>
        current().servers.some(({ block }) => block.directives.has('lab_ssl_passthrough'))
          ? passThrough(process, current(), port, connection, awaitClient)
          : undefined,
      tls: () => certificateChooser(current(), port),
      bodyBytesMax: () => current().bodyBytesMax,
      onBodyTooLarge: (head, remoteIp) => reportLargeBody(process, current().http, head, remoteIp),
      commonHeaders: (response) =>
        (
          [
            ['Server', productName(process, blocks.get(response) ?? current().http)],
            ['Date', httpDate(process.system.nowMs())],
          ] as const
        ).filter(([name]) => headerOf(response, name.toLowerCase()) === undefined),
      handle: async (request) => {
        const config = current();
        if (workerFailure(process, config) !== undefined) {
          await process.block(new Promise<void>((resolve) => request.life.whenOver(resolve)));
          return { status: clientLeftStatus };
        }
        warnOfIpv6Localhost(process, config, port, request);
        const server = await pickServer(process, config, port, request);
        const exchange = newExchange({ process, config, server, port, request, number: ++requests });
        exchanges.set(request, exchange);
        const response = await respond(exchange);
        blocks.set(response, exchange.block);
        return response;
      },
      errorResponse: (status) => errorPage(process, current().http, status),
      onServed: (request, { status }, bodyBytes, remoteIp) => {
        if (workerFailure(process, current()) === undefined)
          logAccess(process, current(), request && exchanges.get(request), { status, bodyBytes, remoteIp });
      },
    });
  return ({ servers }) => {
    const listens = servers.flatMap((server) => server.listens).filter(({ port }) => !ports.has(port));
    const onAll = new Set(
      listens.filter(({ host }) => /^(?:\*?|0\.0\.0\.0|\[::\])$/.test(host)).map(({ port }) => port),
    );
    const opened = new Set<string>();
    for (const { host, port } of listens) {
      const address = onAll.has(port) ? '0.0.0.0' : host.replace(/^localhost$/, '127.0.0.1');
      try {
        if (opened.has(`${address}:${port}`)) continue;
        const server = serve(port, address);
        onOpened?.(server);
        opened.add(`${address}:${port}`);
        ports.add(port);
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error;
        throw new NginxConfigError(`bind() to ${address}:${port} failed (${bindErrno(error)}: ${errorText(error)})`);
      }
    }
  };
}
