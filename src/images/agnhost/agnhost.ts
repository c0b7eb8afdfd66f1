import { serverText } from '../../base/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import {
  type Command,
  defineCommand,
  defineSubcommand,
  durationMs,
  flag,
  formatCalendar,
  hangUp,
  type HttpRequest,
  type HttpResponse,
  printResult,
  unsupported,
  withTimeout,
} from '../../linux/lib/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { askOverUdp, dial, netexecAnswer, printResolver, serveUdp } from './network.ts';
import { serveGrpcHealth } from '../apps/grpc-health-server.ts';
import { pause } from '../apps/pause.ts';
import { log, readText, serve, text, warnOfUnreadFlags } from '../apps/web-app.ts';
import { conversionWebhook } from './conversion-webhook.ts';
import { guestbook } from './guestbook.ts';
import { issuerDiscovery } from './issuer-discovery.ts';
import { logsGenerator } from './logs-generator.ts';
import { mounttest } from './mounttest.ts';
import { nettest } from './nettest.ts';
import { porter } from './porter.ts';
import { testWebserver } from './test-webserver.ts';
import { admissionWebhook } from './webhook.ts';
import { refuseAsCalled } from '../refuse-as-called.ts';
import { lenient } from '../apps/lenient-command.ts';

/** The value of a parameter in a URL's query. */
function parameter({ query }: HttpRequest, name: string): string {
  const value = new RegExp(`(?:^|&)${name}=([^&]*)`).exec(query)?.[1] ?? '';
  return decodeURIComponent(value.replaceAll('+', ' '));
}

function paused(process: Process): 'resident' {
  warnOfUnreadFlags(process);
  process.post(1, 'Paused\n');
  return pause(process);
}

const serveHostname = defineSubcommand(
  lenient({
    summary: "Answer each request with the pod's name",
    flags: {
      givenPort: flag.text('--port PORT', 'The port (default: 9376)'),
      servesUdp: flag.boolean('--udp', 'Answer over UDP too'),
    },
    run(process, { givenPort, servesUdp }) {
      const port = Number(givenPort ?? '9376');
      log(process, `Serving on port ${port}.`);
      if (servesUdp && !serveUdp(process, port, () => process.system.hostname)) return complainOfUdp(process, port);
      const answer = (request: HttpRequest) => {
        log(process, `HTTP request from ${request.remoteIp}:${request.remotePort}`);
        return text(process.system.hostname);
      };
      return serve(process, port, answer, { stopsCleanly: true });
    },
  }),
);

const netexec = defineSubcommand(
  lenient({
    summary: 'Serve /hostname, /echo, /dial and other paths for network tests',
    flags: {
      httpPort: flag.text('--http-port PORT', 'The HTTP port (default: 8080)'),
      givenUdpPort: flag.text('--udp-port PORT', 'The UDP port, or -1 for none (default: 8081)'),
      delaySeconds: flag.text('--delay-shutdown SECONDS', 'Keep serving this long after SIGTERM'),
    },
    run(process, { httpPort, givenUdpPort, delaySeconds = '0' }) {
      const { system } = process;
      const port = Number(httpPort ?? '8080');
      if (!/^-?\d+$/.test(delaySeconds))
        return process.complain(`Error: invalid argument "${delaySeconds}" for "--delay-shutdown" flag`);
      const isTerminating = delayShutdown(process, Number(delaySeconds));
      const exitSoon = (code: number) => {
        system.clock.schedule(0, () => process.finish(code));
        return text('');
      };
      log(process, `Started HTTP server on port ${port}`);
      const udpPort = Number(givenUdpPort ?? '8081');
      if (udpPort > 0 && !serveUdp(process, udpPort, (command, client) => netexecAnswer(process, command, client)))
        return complainOfUdp(process, udpPort);
      const answer = (request: HttpRequest) => {
        log(process, `GET ${request.target}`);
        switch (request.path) {
          case '/hostname':
          case '/hostName':
            return text(system.hostname);
          case '/clientip':
            return text(`${request.remoteIp}:${request.remotePort}`);
          case '/echo':
            return text(parameter(request, 'msg'), Number(parameter(request, 'code') || '200'));
          case '/healthz':
            return text('');
          case '/readyz':
            return isTerminating() ? text('shutting down', 503) : text('ok');
          case '/header':
            return text(request.header(parameter(request, 'key').toLowerCase()) ?? '');
          case '/redirect':
            return redirect(parameter(request, 'location'), Number(parameter(request, 'code') || '302'));
          case '/exit':
            return exitSoon(Number(parameter(request, 'code') || '0'));
          case '/shutdown':
            return exitSoon(0);
          case '/dial':
            return dial(process, (name) => parameter(request, name));
          case '/shell':
          case '/upload':
            return text(`this lab's agnhost does not have ${request.path}\n`, 501);
          default:
            return text(`NOW: ${formatCalendar('%F %T.%N +0000 UTC', system.nowMs())}`);
        }
      };
      return serve(process, port, answer);
    },
  }),
);

/** Ends the process with 0, so many seconds after TERM, or at once after INT. The result tells if TERM has come. */
function delayShutdown(process: Process, seconds: number): () => boolean {
  let isTerminating = false;
  pause(process);
  if (seconds > 0)
    process.handle('TERM', () => {
      if (isTerminating) return;
      isTerminating = true;
      log(process, `Sleeping ${seconds} seconds before terminating...`);
      const timer = process.system.clock.schedule(seconds * 1000, () => process.finish(0));
      process.onExit(() => timer.dispose());
    });
  return () => isTerminating;
}

function complainOfUdp(process: Process, port: number): Promise<number> {
  return process.complain(`listen udp :${port}: bind: address already in use`);
}

function redirect(location: string, status = 302): HttpResponse {
  return { status, headers: [['Location', location]] };
}

/** The server of the Kubernetes docs on liveness probes: healthy for ten seconds, and then no longer. */
const liveness = defineSubcommand(
  lenient({
    summary: 'Serve /healthz on port 8080, which fails after ten seconds',
    run(process) {
      const seconds = () => (process.system.nowMs() - process.startedAtMs) / 1000;
      return serve(process, 8080, (request) => {
        switch (request.path) {
          case '/started':
            return text(`${seconds()}s`);
          case '/healthz':
            return seconds() > 10 ? text(`error: ${seconds()}`, 500) : text('ok');
          case '/redirect':
            return redirect(parameter(request, 'loc'));
          default:
            return text('404 page not found\n', 404);
        }
      });
    },
  }),
);

/** Serving until --delay-unhealthy-sec is over, or as /make-serving and /make-not-serving of its HTTP port say. */
const grpcHealthChecking = defineSubcommand(
  lenient({
    summary: 'Answer gRPC health checks',
    flags: {
      givenPort: flag.text('--port PORT', 'The gRPC port (default: 5000)'),
      httpPort: flag.text('--http-port PORT', 'The port of /make-serving and /make-not-serving (default: 8080)'),
      healthySeconds: flag.text('--delay-unhealthy-sec N', 'Become unhealthy after N seconds'),
      service: flag.text('--service NAME', 'Also answer checks of this service'),
    },
    run(process, { givenPort, httpPort, healthySeconds, service }) {
      const port = Number(givenPort ?? '5000');
      const delayMs = Number(healthySeconds ?? '-1') * 1000;
      let forced: boolean | undefined;
      const isServing = () => forced ?? (delayMs < 0 || process.system.nowMs() < process.startedAtMs + delayMs);
      serveGrpcHealth(process, port, service ?? '', isServing);
      log(process, `gRPC server starting to listen on :${port}`);
      return serve(process, Number(httpPort ?? '8080'), ({ path }) => {
        if (path !== '/make-serving' && path !== '/make-not-serving') return text('404 page not found\n', 404);
        forced = path === '/make-serving';
        return text('');
      });
    },
  }),
);

const connect = defineSubcommand({
  summary: 'Try a connection, and print why it fails',
  usage: 'HOST:PORT',
  flags: {
    timeout: flag.text('--timeout DURATION', 'Give up after this time, such as 5s'),
    protocol: flag.text('--protocol NAME', 'tcp (the default) or udp'),
    udpData: flag.text('--udp-data TEXT', 'What to send over UDP (default: hostname)'),
  },
  async run(process, { timeout, protocol = 'tcp', udpData }, [target = '']) {
    if (protocol !== 'tcp' && protocol !== 'udp') throw unsupported(`--protocol=${protocol}`);
    const [, host, port] = /^(.*):(\d+)$/.exec(target) ?? [];
    if (host === undefined) return process.complain(`UNKNOWN: address ${target}: missing port in address`);
    const [, amount, unit] = /^(\d+)(ms|s|m)$/.exec(timeout ?? '') ?? [];
    const timeoutMs = amount === undefined ? undefined : durationMs(amount, unit);
    try {
      if (protocol === 'udp') {
        const request = `${udpData ?? 'hostname'}\n`;
        const answer = await askOverUdp(process, host, Number(port), request, timeoutMs);
        return answer === undefined ? await process.complain('TIMEOUT') : 0;
      }
      const connection = await withTimeout(process, process.system.network.connect(host, Number(port)), timeoutMs);
      if (connection === 'late') return await process.complain('TIMEOUT');
      hangUp(connection);
      return 0;
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      if (error.code === 'ENOTFOUND') return process.complain(`DNS: lookup ${host}: no such host`);
      if (error.code === 'ETIMEDOUT') return process.complain('TIMEOUT');
      return process.complain(
        error.code === 'ECONNREFUSED' ? 'REFUSED' : `OTHER: dial ${protocol} ${target}: ${error.message}`,
      );
    }
  },
});

const printer = (summary: string, run: Program): Command => ({ summary, syntax: 'operands', run });

/** The commands of registry.k8s.io/e2e-test-images/agnhost that the lab has. Kubernetes: test/images/agnhost. */
const commands: Readonly<Record<string, Command>> = {
  pause: lenient({ summary: 'Wait for a signal. This is the default', run: paused }),
  'serve-hostname': serveHostname,
  netexec,
  mounttest,
  nettest,
  liveness,
  connect,
  'test-service-account-issuer-discovery': issuerDiscovery,
  webhook: admissionWebhook,
  'crd-conversion-webhook': conversionWebhook,
  'grpc-health-checking': grpcHealthChecking,
  'test-webserver': testWebserver,
  'logs-generator': logsGenerator,
  guestbook,
  'entrypoint-tester': {
    summary: 'Print the command line',
    rewrite: () => [], // --help is printed too
    run: (process) => printResult(process, `[${process.args.join(' ')}]`),
  },
  porter,
  'etc-hosts': printer('Print /etc/hosts', (process) => printResult(process, readText(process, '/etc/hosts') ?? '')),
  'dns-suffix': printer('Print the DNS search domains', (process) => printResolver(process, 'search')),
  'dns-server-list': printer('Print the DNS servers', (process) => printResolver(process, 'nameserver')),
};

export const agnhost = defineCommand({
  summary: "Run one of the small servers and checks that Kubernetes' tests use",
  syntax: 'operands',
  helpFlags: '-h',
  commands: Object.fromEntries(
    Object.entries(commands).map(([name, command]) => [name, { ...command, helpFlags: '-h' }]),
  ),
  refuse: refuseAsCalled,
  run: (process, _, [name]) =>
    name === undefined
      ? paused(process)
      : process.complain(
          serverText('agnhost: this lab has {0} of agnhost, not {1}', Object.keys(commands).join(', '), name),
        ),
});
