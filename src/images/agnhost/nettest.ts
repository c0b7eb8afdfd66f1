import { decodeText } from '../../base/index.ts';
import { defineSubcommand, flag, type HttpResponse, UsageError } from '../../linux/lib/index.ts';
import { listenHttp, log, text } from '../apps/web-app.ts';

const sourcesMax = 1000;
const messageBytesMax = 1024;

/** The receiving half of agnhost nettest: /write counts a message by its sender, and /read shows the counts. */
export const nettest = defineSubcommand({
  summary: 'Count the messages to /write by sender, and show them at /read',
  flags: {
    port: flag.text('--port PORT', 'The port (default: 8080)'),
  },
  run(process, { port = '8080' }, [extra]) {
    if (extra !== undefined) throw new UsageError(`unexpected argument '${extra}'`);
    const { hostname } = process.system;
    const received = new Map<string, number>();
    const count = (source: string | undefined): HttpResponse => {
      if (!source) return text(`the body must be JSON with a Source, in at most ${messageBytesMax} bytes\n`, 400);
      if (received.size >= sourcesMax && !received.has(source)) return text(`more than ${sourcesMax} sources\n`, 507);
      received.set(source, (received.get(source) ?? 0) + 1);
      return text(`${JSON.stringify({ Hostname: hostname })}\n`);
    };
    log(process, "This lab's nettest only receives. It contacts no peers.");
    return listenHttp(process, Number(port), ({ path, body }) => {
      if (path === '/write') return count(sourceOf(body));
      if (path !== '/read') return text("this lab's nettest has only /read and /write\n", 404);
      return text(JSON.stringify({ Hostname: hostname, Received: Object.fromEntries(received) }, undefined, '\t'));
    });
  },
});

function sourceOf(body: Uint8Array): string | undefined {
  try {
    const { Source } = JSON.parse(decodeText(body.subarray(0, messageBytesMax))) as { readonly Source?: unknown };
    return typeof Source === 'string' ? Source : undefined;
  } catch {
    return undefined;
  }
}
