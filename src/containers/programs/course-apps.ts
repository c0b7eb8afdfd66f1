import { decodeText, messageOf } from '../../base/index.ts';
import type { Process, Program } from '../process/process.ts';
import { flag, serve, text } from './demo-servers.ts';
import { sendRequest } from './http/http-client.ts';
import { type App, escapeHtml, htmlPage } from './http/html-page.ts';
import { countVotes, storingApps } from './storing-apps.ts';

const petFile = '/var/data/kubia.txt';
const colors = new Map(
  Object.entries({
    red: '#e74c3c',
    green: '#16a085',
    blue: '#2980b9',
    blue2: '#30336b',
    pink: '#be2edd',
    darkblue: '#130f40',
  }),
);

function readText({ system: { files } }: Process, path: string): string | undefined {
  return files.find(path)?.node.kind === 'file' ? decodeText(files.readFile(path).subarray(0, 64 * 1024)) : undefined;
}

/** Answers with a file of /pages, in which {hostname} stands for the pod's name. */
const page: App =
  (process) =>
  ({ path }) => {
    const own = /^\/\w{1,50}$/.test(path) ? readText(process, `/pages${path}`) : undefined;
    const body = (own ?? readText(process, '/pages/index') ?? '').replaceAll('{hostname}', process.system.hostname);
    return body.startsWith('<') ? { ...htmlPage(''), body } : text(body);
  };

const pet: App =
  (process) =>
  ({ method, body }) => {
    const { files, hostname } = process.system;
    if (method !== 'POST') return text(`You've hit ${hostname}\nData stored on this pod: ${petData(process)}\n`);
    files.writeFile(petFile, body);
    process.post(1, 'New data has been received and stored.\n');
    return text(`Data stored on pod ${hostname}\n`);
  };

const petData = (process: Process) => readText(process, petFile) ?? 'No data posted yet';

async function askPeer(process: Process, host: string): Promise<string> {
  const response = await sendRequest(process, {
    method: 'GET',
    host,
    port: 8080,
    target: '/data',
    headers: [['Host', host]],
  });
  const first = await response.body.next().finally(response.close);
  return first.done === true ? '' : decodeText(first.value);
}

const apps = new Map(
  Object.entries<App>({
    ...storingApps,
    page,
    'kubia-pet': pet,
    'kubia-pet-peers': (process) => async (request) => {
      if (request.method === 'POST') return pet(process)(request);
      if (request.path === '/data') return text(petData(process));
      let lines = '';
      for (const peer of process.system.network.query('kubia.default.svc.cluster.local', 'SRV').answers) {
        if (peer.type === 'SRV')
          lines += `- ${peer.target}: ${await askPeer(process, peer.target).catch((error) => `Error: ${messageOf(error)}`)}\n`;
      }
      return text(
        `You've hit ${process.system.hostname}\nData stored in the cluster:\n${lines || 'No peers discovered.'}`,
      );
    },
    'webapp-color': (process) => {
      const { host, hostname } = process.system;
      const name =
        flag(process, 'color') ??
        process.variable('APP_COLOR') ??
        [...colors.keys()][Math.floor(host.random.next() * colors.size)];
      const color = colors.get(name ?? '');
      if (color === undefined)
        throw new Error(`Color not supported. Received '${name}' expected one of ${[...colors.keys()]}`);
      return () =>
        htmlPage(`<body style="background: ${color}; color: white">\n<h1>Hello from ${escapeHtml(hostname)}!</h1>`);
    },
    // After /status500, its liveness probe fails.
    kubetm: (process) => {
      let status = 200;
      return (request) => {
        if (/^\/status[25]00$/.test(request.path)) status = Number(request.path.slice(-3));
        if (request.path !== '/health') return page(process)(request);
        return text(
          `${process.system.hostname} ${status === 200 ? 'is Running' : ': Internal Server Error'}\n`,
          status,
        );
      };
    },
    // The original computes a million square roots for each request. Here that is only reckoned.
    'hpa-example': (process) => async () => {
      await process.compute(100);
      return text('OK!');
    },
  }),
);

/** `course-app NAME PORT`: the app of a book or a course. */
export const courseApp: Program = (process) => {
  const [, name = '', port] = process.args;
  process.post(
    1,
    `This is the lab's own version of this image's app.${port === '0' ? '' : ` Listening on port ${port}.`}\n`,
  );
  if (name === 'worker') return countVotes(process);
  const app = apps.get(name);
  return app === undefined
    ? process.complain(`course-app: there is no app "${name}"`)
    : serve(process, Number(port), app(process));
};
