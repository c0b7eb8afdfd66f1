import { decodeText } from '../../base/index.ts';
import { defineCommand, flag, formatCalendar, type HttpRequest } from '../../linux/lib/index.ts';
import { log, serve, text } from './web-app.ts';
import { lenient } from './lenient-command.ts';

/** hashicorp/http-echo: answers with the text of -text. */
export const httpEcho = defineCommand(
  lenient({
    summary: 'Answer every HTTP request with the same text',
    helpFlags: '-h',
    flags: {
      message: flag.text('-text TEXT', 'The text (default: $ECHO_TEXT)'),
      listen: flag.text('-listen ADDRESS', 'Where to listen (default: :5678)'),
      statusCode: flag.text('-status-code CODE', 'The status of each response (default: 200)'),
    },
    run(process, { message, listen, statusCode }) {
      const body = message ?? process.variable('ECHO_TEXT');
      if (body === undefined) return process.complain('Missing -text option!', 127);
      const port = Number(/:(\d+)$/.exec(listen ?? ':5678')?.[1] ?? '5678');
      const status = Number(statusCode) || 200;
      log(process, `[INFO] server is listening on :${port}`, 1);
      const answer = ({ header, head, remoteIp, remotePort }: HttpRequest) => {
        const client = `${header('host') ?? ''} ${remoteIp}:${remotePort}`;
        log(process, `${client} "${head.startLine}" ${status} ${body.length + 1} "${header('user-agent') ?? ''}"`, 1);
        return text(`${body}\n`, status);
      };
      return serve(process, port, answer, {
        address: /^(.*):/.exec(listen ?? '')?.[1],
      });
    },
  }),
);

/**
 * gcr.io/google-samples/kubernetes-bootcamp: the app of Kubernetes' basics tutorial. The image says which version it
 * is.
 */
export const bootcamp = defineCommand(
  lenient({
    summary: "Serve the pod's name and the app's version on port 8080",
    run(process) {
      const { system } = process;
      const version = process.variable('BOOTCAMP_VERSION') ?? '1';
      let requests = 0;
      process.post(
        1,
        `Kubernetes Bootcamp App Started At: ${formatCalendar('%Y-%m-%dT%H:%M:%SZ', system.nowMs())} | Running On:  ${system.hostname} \n\n`,
      );
      return serve(process, 8080, () => {
        requests++;
        process.post(
          1,
          `Running On: ${system.hostname} | Total Requests: ${requests} | App Uptime: ${((system.nowMs() - process.startedAtMs) / 1000).toFixed(3)} seconds | Log Time: ${formatCalendar('%Y-%m-%dT%H:%M:%SZ', system.nowMs())}\n`,
        );
        return text(`Hello Kubernetes bootcamp! | Running on: ${system.hostname} | v=${version}\n`);
      });
    },
  }),
);

/** gcr.io/google-samples/hello-app. */
export const helloApp = defineCommand(
  lenient({
    summary: 'Serve a greeting on port $PORT, or 8080',
    run(process) {
      const port = Number(process.variable('PORT') ?? '8080');
      log(process, `Server listening on port ${port}`);
      return serve(process, port, (request) => {
        log(process, `Serving request: ${request.path}`);
        return text(
          `Hello, world!\nVersion: ${process.variable('HELLO_VERSION') ?? '1.0.0'}\nHostname: ${process.system.hostname}\n`,
        );
      });
    },
  }),
);

/** traefik/whoami: answers with the server's name and the request. */
export const whoamiServer = defineCommand(
  lenient({
    summary: "Answer with the pod's name, its addresses and the request",
    helpFlags: '-h',
    flags: {
      givenPort: flag.text('-port PORT', 'The port (default: $WHOAMI_PORT_NUMBER, or 80)'),
      givenName: flag.text('-name NAME', 'A name to show in each response (default: $WHOAMI_NAME)'),
    },
    run(process, { givenPort, givenName }) {
      const port = Number(givenPort ?? process.variable('WHOAMI_PORT_NUMBER') ?? '80');
      const name = givenName ?? process.variable('WHOAMI_NAME');
      log(process, `Starting up on port ${port}`);
      return serve(process, port, (request) => {
        if (request.path === '/health') return text('');
        return text(
          `${name ? `Name: ${name}\n` : ''}Hostname: ${process.system.hostname}\nIP: 127.0.0.1\nIP: ${process.system.network.ip}\nRemoteAddr: ${request.remoteIp}:${request.remotePort}\n${request.head.startLine}\n${request.head.rawLines.join('\n')}\n`,
        );
      });
    },
  }),
);

/** registry.k8s.io/echoserver: answers with the request. */
export const echoserver = defineCommand(
  lenient({
    summary: 'Answer on port 8080 with the details of each request',
    run(process) {
      const answer = (request: HttpRequest) => {
        const headers = [...request.head.headers].sort().map(([name, value]) => `\t${name}=${value}\n`);
        return text(`

Hostname: ${process.system.hostname}

Pod Information:
\t-no pod information available-

Request Information:
\tclient_address=${request.remoteIp}
\tmethod=${request.method}
\treal path=${request.target}
\tquery=${request.query}
\trequest_version=${request.version}
\trequest_scheme=http
\trequest_uri=http://${request.header('host') ?? ''}${request.target}

Request Headers:
${headers.join('')}
Request Body:
\t${request.body.length === 0 ? '-no body in request-' : decodeText(request.body)}

`);
      };
      return serve(process, 8080, answer, { stopsCleanly: true, server: 'echoserver' });
    },
  }),
);
