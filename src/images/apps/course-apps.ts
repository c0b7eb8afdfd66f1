import { escapeHtml, messageOf, serverText } from '../../base/index.ts';
import type { Process, Program } from '../../linux/kernel/index.ts';
import { digitsMax, pi } from '../../linux/commands/index.ts';
import { defineCommand, defineSubcommand, doWork, flag, warnOfFlag, commandOf } from '../../linux/lib/index.ts';
import { countingShop } from './counting-shop.ts';
import { handleStop, stopHandlerFile, stopHandlers } from './stop-handlers.ts';
import { countVotes, storingApps } from './storing-apps.ts';
import { askServer, templatePage as page } from './template-page.ts';
import { todoApp } from './todo-app.ts';
import { type App, formOf, htmlPage, readText, serve, text } from './web-app.ts';
import { welcomeApp } from './welcome-app.ts';
import { lenient } from './lenient-command.ts';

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

const pet: App =
  (process) =>
  ({ method, body }) => {
    const { files, hostname } = process.system;
    if (method !== 'POST') return text(`You've hit ${hostname}\nData stored on this pod: ${petData(process)}\n`);
    files.writeFile(petFile, body);
    process.post(1, 'New data has been received and stored.\n');
    return text(`Data stored on pod ${hostname}\n`);
  };

/** For the lab's own apps, which end with 0 at the stop signal. */
const stoppingCleanly =
  (app: App): App =>
  (process) => {
    handleStop(process, 'clean');
    return app(process);
  };

const petData = (process: Process) => readText(process, petFile) ?? 'No data posted yet';

/** Pi with so many decimal places, or with as many as the lab computes. */
async function piText(process: Process, wanted: string | null | undefined): Promise<string> {
  const places = Math.max(0, Number.parseInt(wanted ?? '', 10) || 6);
  // Autoscalers must see the load of the original, so the pod is charged CPU time that nobody spends: 20 s for
  // 100,000 places, and at most 60 s.
  const workMs = Math.min(places ** 2 / 500_000, 60_000);
  for (let leftMs = workMs; leftMs > 0; leftMs -= 100) await process.compute(Math.min(leftMs, 100));
  const digits = await doWork(process, pi(Math.min(places + 1, digitsMax)));
  return `${digits}\n${places < digitsMax ? '' : `The lab computes at most ${digitsMax} digits.\n`}`;
}

const apps = new Map(
  Object.entries<App>({
    ...storingApps,
    page,
    todo: todoApp,
    shop: stoppingCleanly(countingShop),
    placeholder: (process) => {
      process.post(1, readText(process, '/pages/index') ?? '');
      return page(process);
    },
    inspector: (process) => (request) =>
      request.path === '/env'
        ? text([...process.environment].map(([name, value]) => `${name}=${value}\n`).join(''))
        : request.path === '/volume-config'
          ? text(readText(process, formOf(request).get('path') ?? '') ?? '')
          : page(process)(request),
    kiada: (process) => (request) => {
      const failsAtMs = process.startedAtMs + Number(process.variable('FAIL_AFTER_SECONDS')) * 1000;
      return process.system.nowMs() >= failsAtMs ? text('FAIL_AFTER_SECONDS is over.\n', 500) : page(process)(request);
    },
    // After FailAfterCallCount numbers it fails, and so does its probe.
    numbers: (process) => {
      let left = Number(process.variable('FailAfterCallCount')) || Number.POSITIVE_INFINITY;
      return ({ path }) => {
        if (left <= 0) return text(`${process.system.hostname} has failed.\n`, 500);
        if (path === '/healthz') return text('Healthy\n');
        left--;
        return text(`${Math.floor(process.system.host.random.next() * 100)}\n`);
      };
    },
    'kubia-pet': pet,
    'kubia-pet-peers': (process) => async (request) => {
      if (request.method === 'POST') return pet(process)(request);
      if (request.path === '/data') return text(petData(process));
      let lines = '';
      const reply = await process.system.network.query('kubia.default.svc.cluster.local', 'SRV').catch(() => undefined);
      for (const peer of reply?.answers ?? []) {
        if (peer.type === 'SRV')
          lines += `- ${peer.target}: ${await askServer(process, `${peer.target}:8080/data`).catch((error) => `Error: ${messageOf(error)}`)}\n`;
      }
      return text(
        `You've hit ${process.system.hostname}\nData stored in the cluster:\n${lines || 'No peers discovered.'}`,
      );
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
    welcome: stoppingCleanly(welcomeApp),
    // For the example on liveness probes: after five answers it fails.
    unhealthy: (process) => {
      let left = 5;
      return (request) => (left-- > 0 ? page(process)(request) : text(`${process.system.hostname} has failed.\n`, 500));
    },
    // The original computes a million square roots for each request. Here that is only reckoned.
    'hpa-example': (process) => async () => {
      await process.compute(100);
      return text('OK!');
    },
  }),
);

const colorPage =
  (givenColor: string | undefined): App =>
  (process) => {
    const { host, hostname } = process.system;
    const name =
      givenColor ?? process.variable('APP_COLOR') ?? [...colors.keys()][Math.floor(host.random.next() * colors.size)];
    const color = colors.get(name ?? '');
    if (color === undefined)
      throw new Error(`Color not supported. Received '${name}' expected one of ${[...colors.keys()]}`);
    return () =>
      htmlPage(`<body style="background: ${color}; color: white">\n<h1>Hello from ${escapeHtml(hostname)}!</h1>`);
  };

/** Where the flags of the original app say to listen. */
interface Listener {
  readonly address: string | undefined;
  /** A port, or an address that ends with one. */
  readonly port: string | undefined;
}

const listener = flag.group(
  {
    port: flag.text('--listen-port PORT', 'Listen on this port instead'),
    address: flag.text('--listen-address HOST:PORT', 'Listen on this address instead'),
  },
  ({ port, address }): Listener => ({ port: port ?? address, address: /^(.*):/.exec(address ?? '')?.[1] }),
);

/** Logs the start. Returns the port that an option or a variable of the original app names, or else the usual one. */
function announce(process: Process, listener: Listener, usualPort: string | undefined): number {
  const port = /(?:^|:)(\d{1,5})$/.exec(listener.port ?? process.variable('ASPNETCORE_URLS') ?? '')?.[1] ?? usualPort;
  process.post(
    1,
    serverText(
      "This is the lab's own version of this image's app.{0}\n",
      port === '0' ? '' : ` Listening on port ${port}.`,
    ),
  );
  return Number(port);
}

const start = (process: Process, app: App, listener: Listener, usualPort: string | undefined): ReturnType<Program> =>
  serve(process, announce(process, listener, usualPort), app(process), { address: listener.address });

const staticApp = defineSubcommand(
  lenient({
    summary: 'Answer every request with the same text',
    usage: 'PORT',
    flags: {
      listener,
      body: flag.text('--response-text TEXT', 'The text'),
      status: flag.text('--response-code CODE', 'The status of each response (default: 200)'),
    },
    run(process, { listener, body, status }, [port]) {
      const app: App = () => () => text(`${body ?? ''}\n`, Number(status) || 200);
      return start(process, app, listener, port);
    },
  }),
);

const piApp = defineSubcommand(
  lenient({
    summary: 'Compute pi',
    usage: 'PORT',
    flags: {
      listener,
      mode: flag.text('-m MODE', 'With web, serve /?dp=N instead of printing'),
      places: flag.text('-dp N', 'The decimal places to print (default: 6)'),
    },
    run(process, { listener, mode, places }, [port]) {
      if (mode !== 'web') return piText(process, places).then((digits) => process.print(digits).then(() => 0));
      if (places !== undefined) warnOfFlag(process, '-dp');
      const app: App = () => async (request) => text(await piText(process, formOf(request).get('dp')));
      return start(process, app, listener, port);
    },
  }),
);

const colorApp = defineSubcommand(
  lenient({
    summary: 'Serve a page in one color',
    usage: 'PORT',
    flags: {
      listener,
      color: flag.text(
        '--color NAME',
        `One of ${[...colors.keys()].join(', ')} (default: $APP_COLOR, or a random one)`,
      ),
    },
    run(process, { listener, color }, [port]) {
      return start(process, colorPage(color), listener, port);
    },
  }),
);

/** Sets the handlers that the image names, before any app starts. */
export const courseApp: Program = Object.assign(
  (process: Process) => {
    const named = readText(process, stopHandlerFile);
    const handler = stopHandlers.find((each) => each === named);
    if (handler !== undefined) handleStop(process, handler);
    return command(process);
  },
  { describe: () => commandOf(command) },
);

const command = defineCommand(
  lenient({
    summary: 'Run the app of a book or a course',
    usage: 'APP PORT',
    details: 'The image names its app. Only those above have options of their own.',
    commands: { static: staticApp, pi: piApp, 'webapp-color': colorApp },
    flags: {
      listener,
    },
    run(process, { listener }, [name = '', port]) {
      const app = apps.get(name);
      if (app !== undefined) return start(process, app, listener, port);
      announce(process, listener, port);
      return name === 'worker' ? countVotes(process) : process.complain(`course-app: there is no app "${name}"`);
    },
  }),
);
