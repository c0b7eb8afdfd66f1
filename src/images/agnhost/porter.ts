import { encodeText, lazyLoad } from '../../base/index.ts';
import type { TlsIdentity } from '../../platform/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import {
  defineSubcommand,
  flag,
  type HttpRequest,
  type HttpResponse,
  sniffContentType,
} from '../../linux/lib/index.ts';
import { log, readText, serve, text } from '../apps/web-app.ts';
import { lenient } from '../apps/lenient-command.ts';

/** porter: for each variable SERVE_PORT_n or SERVE_TLS_PORT_n, serves its value on port n. */
export const porter = defineSubcommand(
  lenient({
    summary: 'Serve the value of each $SERVE_PORT_n and $SERVE_TLS_PORT_n on port n',
    flags: {
      isJson: flag.boolean('--json-response', "Answer in JSON, with the request's method"),
    },
    async run(process, { isJson }) {
      const load = lazyLoad(() => loadIdentity(process));
      for (const [name, value] of process.environment) {
        const [, protocol, port] = /^SERVE_(?:(TLS|SCTP)_)?PORT_(\d+)$/.exec(name) ?? [];
        if (port === undefined) continue;
        const identity = protocol === 'TLS' ? await load() : undefined;
        if (protocol !== undefined && identity === undefined) {
          const cause =
            protocol === 'TLS' ? 'CERT_FILE and KEY_FILE are not a certificate and its key' : 'this lab has no SCTP';
          log(process, `server on port "${port}" failed: ${cause}`);
          continue;
        }
        const side = identity && { identity };
        const handle = ({ method, tls }: HttpRequest) =>
          side && !tls
            ? text('Client sent an HTTP request to an HTTPS server.\n', 400)
            : respond(method, value, isJson);
        const result = serve(process, Number(port), handle, { stopsCleanly: true, tls: () => side && (() => side) });
        if (result !== 'resident') return result;
      }
      return process.exited;
    },
  }),
);

function respond(method: string, value: string, isJson: boolean): HttpResponse {
  const body = encodeText(isJson ? JSON.stringify({ Method: method, Body: value }) : value);
  return { status: 200, headers: [['Content-Type', isJson ? 'application/json' : sniffContentType(body)]], body };
}

/** The original image contains a key. The lab ships none, so it makes one unless the pod brings its own. */
async function loadIdentity(process: Process): Promise<TlsIdentity | undefined> {
  const { tls } = process.system.host;
  const [certificateFile, keyFile] = [process.variable('CERT_FILE'), process.variable('KEY_FILE')];
  if (certificateFile || keyFile) {
    const read = (file: string) => readText(process, process.path(file)) ?? '';
    const identity = {
      certificatePem: read(certificateFile || 'localhost.crt'),
      keyPem: read(keyFile || 'localhost.key'),
    };
    return tls.checkIdentity(identity) === undefined ? identity : undefined;
  }
  const keyPem = await process.block(tls.makeKey());
  const certificatePem = tls.makeCertificate({
    keyPem,
    subject: [['CN', 'localhost']],
    alternativeNames: ['127.0.0.1'],
    days: 3650,
  });
  return { certificatePem, keyPem };
}
