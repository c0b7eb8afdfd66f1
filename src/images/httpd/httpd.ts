import { httpdDifferences } from '../../base/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import { DeviceFile, noteCause, type Process, resolvePath, reportDifference } from '../../linux/kernel/index.ts';
import {
  bindErrno,
  defineCommand,
  errorText,
  flag,
  type FlagUse,
  formatCalendar,
  type HttpRequest,
  maySwitchUser,
  reportStartFailure,
  StartFailure,
  unsupported,
  warnOfFlag,
  writeErrorIn,
} from '../../linux/lib/index.ts';
import { lengthOf } from '../response-headers.ts';
import { logError, newVisit } from './visit.ts';
import { defaultHttpdConfig, type HttpdConfig, noSocketsText, readHttpdConfig } from './httpd-config.ts';
import { writePidFile } from './pid-file.ts';
import { certificateChooser } from './virtual-hosts.ts';
import { respond } from './respond.ts';
import { listenHttp, warnOfUnreadFlags } from '../apps/web-app.ts';
import { refuseAsCalled } from '../refuse-as-called.ts';
import { lenient } from '../apps/lenient-command.ts';

/** httpd: serves files and proxies requests, with Apache's messages and its usual directives. */
export const httpd = defineCommand({
  ...lenient({
    summary: 'Serve files over HTTP',
    details:
      'Only the httpd image reads a configuration. The package of a distribution\nserves /var/www/html on port 80. The only action of -k is start.',
    helpFlags: '-h',
    flags: {
      configuration: flag.inOrder({
        '-f': flag.text('-f FILE', 'Read this file instead of conf/httpd.conf'),
        '-c': flag.text('-c DIRECTIVE', 'Add a directive to the configuration'),
        '-C': flag.text('-C DIRECTIVE', 'The same as -c'),
      }),
      mode: flag.noEffect(
        '-DFOREGROUND, -D NAME, -k start',
        'only FOREGROUND counts: without it, httpd goes to the background',
      ),
    },
    async run(process, { configuration }) {
      const action = process.args.find((arg) => /^(?:-[tvVlLMS]|stop|restart|graceful.*|configtest|status)$/.test(arg));
      if (action !== undefined) throw unsupported(action);
      const isDaemon = !process.args.some((arg) => /foreground$|NO_DETACH$|ONE_PROCESS$|^-X$/i.test(arg));
      const server = isDaemon ? forkDaemon(process) : process;
      try {
        const config = await (isOfImage(process) ? imageConfig : fixedConfig)(process, configuration);
        for (const { address, port } of config.listeners) checkBind(process, port, address);
        if (isOfImage(process)) writePidFile(server, 'httpd', resolvePath(config.serverRoot, config.pidFile));
        warnOfUnreadFlags(process);
        start(server, config);
      } catch (error) {
        if (isDaemon) server.finish(1);
        return reportStartFailure(process, error);
      }
      if (!isDaemon) return process.exited;
      if (process.isInit) noteCause(process, httpdDifferences.daemonAsMainProcess());
      return 0;
    },
  }),
  refuse: refuseAsCalled,
});

/** False for a distribution's package. */
const isOfImage = (process: Process): boolean => process.variable('HTTPD_PREFIX') !== undefined;

/** The server's process in the background. Only the image's configuration leads the logs to the caller's output. */
function forkDaemon(process: Process): Process {
  const { system, args, environment, workingFolder } = process;
  const daemon = system.createProcess({ args, environment, workingFolder, files: process.inheritFiles() });
  for (const descriptor of isOfImage(process) ? [0] : [0, 1, 2]) daemon.setFile(descriptor, new DeviceFile());
  return daemon;
}

async function imageConfig(process: Process, flags: readonly FlagUse<string>[]): Promise<HttpdConfig> {
  const directives = flags.filter(({ name }) => name !== '-f').map(({ value }) => value);
  const path = flags.findLast(({ name }) => name === '-f')?.value ?? 'conf/httpd.conf';
  return readHttpdConfig(process, path, directives);
}

/** For a distribution's package, and for images that were built on an httpd without httpd.conf. */
function fixedConfig(process: Process, flags: readonly FlagUse<string>[]): HttpdConfig {
  const error = writeErrorIn(process, '/var/log');
  if (error) reportDifference(process, httpdDifferences.unwritableLogs(error.message));
  for (const name of new Set(flags.map(({ name }) => name))) warnOfFlag(process, name);
  return defaultHttpdConfig(
    process.variable('HTTPD_VERSION') === undefined ? '/var/www/html' : '/usr/local/apache2/htdocs',
  );
}

function start(process: Process, config: HttpdConfig): void {
  const { system } = process;
  const { user } = system.spec;
  const now = (format: string) => formatCalendar(format, system.nowMs());
  const files = maySwitchUser(process) ? system.files.asUser({ ...user, ...config.worker }) : system.files;
  const answer = async (port: number, request: HttpRequest) => {
    const visit = newVisit({ process, config, files, port, request });
    const response = await respond(visit);
    const outcome = `"${request.head.startLine}" ${response.status} ${lengthOf(response) || '-'}`;
    process.post(1, `${request.remoteIp} - ${visit.user ?? '-'} [${now('%d/%b/%Y:%T %z')}] ${outcome}\n`);
    return response;
  };
  for (const { address, port } of config.listeners) {
    checkBind(process, port, address); // two lines of the configuration may overlap
    const tls = () => certificateChooser(config, port);
    const options = { stopsCleanly: true, server: config.product, address, tls };
    void listenHttp(process, port, (request) => answer(port, request), options);
  }
  logError(process, "[notice] the lab's own HTTP server in httpd's place: resuming normal operations");
  if (user.uid === 0 && !maySwitchUser(process))
    logError(
      process,
      `[unixd:alert] (1)Operation not permitted: AH02156: setgid: unable to set group id to Group ${config.worker.gid}`,
    );
}

function checkBind(process: Process, port: number, address = '0.0.0.0'): void {
  try {
    process.system.network.listen(port, () => undefined, { address }).dispose();
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new StartFailure(
      `(${bindErrno(error)})${errorText(error)}: AH00072: make_sock: could not bind to address ${address}:${port}\n${noSocketsText}`,
    );
  }
}
