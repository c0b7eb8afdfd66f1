import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { realSockets } from '../../src/platform/real/index.ts';
import { createNodeMachine } from '../../src/tools/shared/index.ts';
import { runWhy } from '../../src/tools/why/index.ts';
import { reasonsIn } from '../support/ask-why.ts';
import { freePort } from '../tools/docker/play-docker.ts';
import { spawnLab } from '../support/spawned-lab.ts';
import { runHere } from '../support/run-here.ts';
import { buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { awaitAnswer, expectAnswer } from '../tools/why/expect-answer.ts';

vi.setConfig({ testTimeout: 90_000, hookTimeout: 60_000 });
const home = temporaryFolder();
const program = await buildProgram();
const startLab = () => spawnLab(program, home, ['--data-dir', path.join(home, 'lab'), '--nodes', '1']);
let lab = await startLab();
const env = {
  HOME: home,
  KUBECONFIG: lab.kubeconfig,
  DRYDOCK_KUBECONFIG: lab.kubeconfig,
  DRYDOCK_LAB: path.join(home, 'lab'),
  LANG: 'C',
};
/** Takes the place of 8888. */
const port = await freePort();
const session = await connectSession(lab.kubeconfig, 30_000, () => undefined);
const real = createNodeMachine();
const patience = { timeout: 30_000, interval: 300 };
afterEach(() => run('kubectl delete dockercontainers --all'));
afterAll(async () => {
  session.dispose();
  await lab.stop();
});

const wordsOf = (line: string): string[] =>
  Array.from(line.replaceAll('8888', port).matchAll(/'(.*?)'|\S+/g), ([word, quoted]) => quoted ?? word);

async function run(...lines: readonly string[]): Promise<string> {
  let output = '';
  for (const line of lines) ({ output } = await runHere(wordsOf(line), { cwd: home, env }));
  return output;
}

/** Asks until the answer has `awaited`. */
function why(line = '', awaited: string | RegExp = '', command = runWhy): Promise<string> {
  const ask = async (): Promise<string> => {
    let text = '';
    const output = { ...real.output, write: async (data: string | Uint8Array) => void (text += data) };
    const exitCode = await command(
      { ...real, environment: env, homeFolder: home, output, errors: output },
      wordsOf(line),
    );
    expect(text).toMatch(awaited);
    return `${text}[exit ${exitCode}]`
      .replace(/^Facts are still being collected.*\n/m, '') // it depends on this machine's speed
      .replaceAll(port, '8888')
      .replace(/\d{4}\/\d\d\/\d\d .*/, '…')
      .replace(/\b(172|10)(\.\d+){3}/g, 'IP');
  };
  return vi.waitFor(ask, patience);
}

const asking = (line: string) => (command: typeof runWhy) => why(line, '', command);

/** Waits until the editor's watches give a reason with this sentence too. */
const editorSays = (id: string, text: string): Promise<void> =>
  vi.waitFor(async () => {
    const reasons = (await reasonsIn(session, undefined, false)).filter((reason) => reason.id === id);
    expect(reasons.flatMap(({ sentence, more }) => [sentence.text, more?.text])).toContain(text);
  }, patience);

const listens = (name: string, field = 'openPorts'): Promise<void> =>
  vi.waitFor(
    async () =>
      expect(await run(`kubectl get dockercontainer/${name} -o jsonpath={.report.${field}}`)).toMatch(/^\[\d/),
    patience,
  );

/** The image and command of an nginx with this server block. */
const nginxWith = (server: string): string =>
  `nginx sh -c 'echo "server { ${server} }" >/etc/nginx/conf.d/default.conf; nginx -g "daemon off;"'`;

it('does not start the engine', async () => {
  await why();
  await why('localhost:8888');
  expect(existsSync(path.join(home, 'lab/docker/networks.json'))).toBe(false);
  await run('docker network create shop');
  expect(existsSync(path.join(home, 'lab/docker/networks.json'))).toBe(true);
});

it('quotes the error of a program that stays up without a port', async () => {
  await run(`docker run -d --name web -p 8888:80 busybox sh -c 'echo KeyError: colour; echo reloading; sleep 999'`);
  expect(await why('localhost:8888', 'KeyError: colour')).toMatch('has not opened any port');
});

it('says how many containers it has checked', async () => {
  await run('docker run -d --name idle busybox sleep 999');
  expect(await why('', 'Docker containers checked: 1')).not.toContain('DockerContainer');
});

it('names the missing table behind a 500 from the log of the database', async () => {
  await run(
    `docker run -d --name db --network shop postgres:17 sh -c 'echo "$0"; sleep 999' 'ERROR:  relation "users" does not exist'`,
    `docker run -d --name web --network shop -p 8888:80 ${nginxWith('return 500;')}`,
  );
  await listens('web');
  await (await fetch(`http://127.0.0.1:${port}/users`)).text();
  expect(await why('', 'The log of db says that the table users does not exist')).toContain('in Docker and');
});

it.each(['alpine crond -f', '--health-cmd lsof --health-interval 100ms --health-retries 1 alpine sleep 999'])(
  'names a command that only the lab lacks: %s',
  async (line) => {
    await run(`docker run -d --name job ${line}`);
    expect(await why('', 'The lab cannot run')).toMatch('not your mistake');
  },
);

it('does not blame a working database for a typo in docker exec', async () => {
  await run('docker run -d --name db redis:7');
  await listens('db');
  await run('docker exec db redis-cli -p 6380 ping');
  expect(await why('', '6380')).toMatch('[exit 0]');
});

it('does not blame the container that has got an old address, nor a port that was corrected', async () => {
  await run('docker run -d --name api --network shop nginx');
  await run(`docker run -d --name web --network shop -p 8888:80 ${nginxWith('location / { proxy_pass http://api; }')}`);
  await listens('web');
  await run(
    'docker rm -f api',
    'docker run -d --name cache --network shop redis:7',
    'docker run -d --name api --network shop nginx',
  );
  await listens('api');
  await (await fetch(`http://127.0.0.1:${port}/`)).text();
  await run('docker exec web curl api');
  expect(await why('', 'The program calls api at its old address')).not.toContain('cache');

  await run('docker rm -f web');
  await run(`docker run -d --name try --network shop busybox sh -c 'wget api:81; wget -O- api:80; sleep 999'`);
  await expect.poll(() => run('docker logs try'), patience).toContain('Welcome');
  expect(await why('', 'default: 0')).not.toContain('api:81');
});

it('keeps a failed POST after a GET of the same path has worked', async () => {
  await run(
    `docker run -d --name web -p 8888:80 ${nginxWith(String.raw`if (\$request_method = POST) { return 500; } return 200;`)}`,
  );
  await listens('web');
  for (const method of ['POST', 'GET']) await (await fetch(`http://127.0.0.1:${port}/form`, { method })).text();
  expect(await why('', '/form with 500')).toMatch('[exit 1]');
});

it('masks a password in a connection string, in an error of the start, and after a shorter one', async () => {
  await run(
    `docker run -d -e URL=jdbc:postgresql://db/app?password=hunter2 busybox sh -c 'echo error $URL; exit 1'`,
    `docker run -d -e DB_PASSWORD=hunter2 busybox 'mysql -phunter2'`,
    `docker run -d -e KEY=abcd -e KEY2=abcdhunter2 busybox sh -c 'echo error $KEY2; exit 1'`,
  );
  expect(await why('', 'default: 3')).not.toMatch('hunter2');
});

it('explains how containers have ended, without their passwords', async () => {
  await run(
    `docker run -d --name loop --restart always -e API_TOKEN=hunter22 busybox sh -c 'echo bad token $API_TOKEN; exit 3'`,
    'docker run --name db postgres:16',
    'docker run -d --name prompt alpine',
    'docker run -d --name option alpine -p 80:80',
    'docker run -d --name daemon nginx nginx',
  );
  await awaitAnswer(asking(''), {
    exitCode: 1,
    causes: [
      { id: 'docker-exit', health: 'error', object: 'DockerContainer daemon' },
      { id: 'docker-exit', health: 'error', object: 'DockerContainer db' },
      { id: 'docker-exit', health: 'error', object: 'DockerContainer loop' },
      { id: 'docker-exit', health: 'error', object: 'DockerContainer option' },
      { id: 'docker-exit', health: 'error', object: 'DockerContainer prompt' },
    ],
  });
  await editorSays('docker-exit', 'The program exited with an error.');
  expect(await run('kubectl get dockercontainers -o yaml')).not.toMatch('hunter22');
});

it('finds no problem in a finished job, a stopped server, a working one, or a command that was tried', async () => {
  await run(
    'docker run -d --name job busybox echo done',
    'docker run -d --name stopped -p 80 nginx',
    'docker kill stopped',
    'docker run -d --name web -p 8888:80 -p 443 nginx',
    'docker run --name stranger busybox wget -q web',
  );
  await listens('web');
  await expectAnswer(asking('localhost:8888'), { exitCode: 0, causes: [] });
  await why('localhost:8888/typo', '404');
  await expectAnswer(asking(''), {
    exitCode: 0,
    causes: [{ id: 'docker-call', health: 'none', object: 'DockerContainer stranger' }],
  });
});

it('explains a port that leads nowhere', async () => {
  for (const [published, address, id] of [
    ['-p 8888:3000', '80', 'docker-port'],
    ['-p 8888:80', '8888', 'docker-port'],
    ['-p 8888:80', '127.0.0.1:80', 'docker-port'],
    ['', '8888', 'docker-unpublished'],
  ] as const) {
    await run('docker rm -f web', `docker run -d --name web ${published} ${nginxWith(`listen ${address};`)}`);
    await listens('web', address.includes(':') ? 'loopbackPorts' : 'openPorts');
    await expectAnswer(asking('localhost:8888'), {
      exitCode: 1,
      failsAt: 'Container',
      causes: [{ id, health: 'error', object: 'DockerContainer web' }],
    });
    if (address.includes(':')) await editorSays('docker-port', 'The program listens on port {0} only at 127.0.0.1.');
  }
  await editorSays('docker-unpublished', 'The program listens on port {0} of its container, not of your computer.');
});

it('explains the calls between Compose services', async () => {
  const client = (flags: string, more = {}): object => ({
    image: 'redis',
    command: `redis-cli -e ${flags} ping`,
    depends_on: { db: { condition: 'service_healthy' } },
    ...more,
  });
  const services = {
    db: {
      image: 'redis',
      command: '--requirepass right',
      ports: [`${port}:6379`],
      healthcheck: { test: 'redis-cli ping', interval: '200ms', retries: 100 },
    },
    local: client('-h localhost'),
    published: client(`-h db -p ${port}`),
    image: client('-h cache'),
    apart: client('-h db', { networks: ['other'] }),
    login: client('-h db'),
    works: client('-h db -a right'),
  };
  writeFileSync(path.join(home, 'compose.yaml'), JSON.stringify({ name: 'app', services, networks: { other: {} } }));
  await run('docker compose up -d');
  await editorSays('docker-localhost', 'The program calls {0}, which is its own container.');
  await editorSays('docker-call', 'The program could not connect to {0}.');
  await editorSays('docker-login', 'The database refuses the login of this program.');
  await awaitAnswer(asking(''), {
    exitCode: 1,
    causes: [
      { id: 'docker-call', health: 'error', object: 'DockerContainer app-apart-1' },
      { id: 'docker-call', health: 'error', object: 'DockerContainer app-image-1' },
      { id: 'docker-localhost', health: 'error', object: 'DockerContainer app-local-1' },
      { id: 'docker-login', health: 'error', object: 'DockerContainer app-login-1' },
      { id: 'docker-call', health: 'error', object: 'DockerContainer app-published-1' },
    ],
  });
});

it('explains a database that was not ready, until the call works', async () => {
  await run(
    'docker run -d --name db --network shop redis sleep 999',
    'docker run -d --name app --network shop redis redis-cli -h db ping',
    'docker wait app',
    'docker exec -d db redis-server --protected-mode no',
  );
  await listens('db');
  await expectAnswer(asking(''), {
    exitCode: 1,
    causes: [{ id: 'docker-call', health: 'error', object: 'DockerContainer app' }],
  });
  await run('docker start -a app');
  await why('', 'default: 0');
});

it('counts two containers that miss each other as problems', async () => {
  await run(
    'docker run -d --name a --network shop busybox wget b',
    'docker wait a',
    'docker run -d --name b --network shop busybox wget a',
  );
  await why('', 'default: 2');
});

it('counts a server error until its path works, and a failing health check', async () => {
  const site = 'location /api { root /tmp; try_files /ok =503; } location / { return 200; }';
  await run(
    `docker run -d --name web -p 8888:80 ${nginxWith(site)}`,
    `docker run -d --name sick --health-cmd 'curl localhost' --health-interval 100ms alpine sleep 999`,
  );
  await listens('web');
  for (const target of ['api?token=1', '']) await (await fetch(`http://127.0.0.1:${port}/${target}`)).text();
  await awaitAnswer(asking(''), {
    exitCode: 1,
    causes: [
      { id: 'docker-unhealthy', health: 'error', object: 'DockerContainer sick' },
      { id: 'docker-response', health: 'error', object: 'DockerContainer web' },
    ],
  });
  await editorSays('docker-response', 'The program answered a request for {0} with {1}.');
  await editorSays('docker-unhealthy', 'The image {0} has no program with this name.');
  await run('docker exec web touch /tmp/ok');
  await why('localhost:8888/api', 'succeeded');
  await why('', 'default: 1');
});

it('says where the build has put a missing file, for Docker and for a pod', async () => {
  mkdirSync(path.join(home, 'site/api'), { recursive: true });
  const files = { Dockerfile: 'FROM nginx\nWORKDIR /srv\nCOPY . .', 'api/main.sh': '', 'api/logo.svg': '' };
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(home, 'site', name), text);
  onTestFinished(async () => void (await run('kubectl delete pod moved')));
  await run(
    'docker build -t learner/site:1 site',
    'docker login -u learner -p any',
    'docker push learner/site:1',
    'kubectl run moved --image=learner/site:1 --restart=Never --command -- cat main.sh',
    'docker run -d --name moved learner/site:1 cat main.sh',
    'docker run -d --name absent learner/site:1 cat nginx.conf',
    'docker run -d --name web -p 8888:80 learner/site:1',
  );
  await editorSays('file-not-built', 'The program finds no file {0}.');
  for (const kind of ['pod', 'dockercontainer'])
    await why(`${kind}/moved`, 'no file /srv/main.sh.\n  The build has put a file of this name at /srv/api/main.sh.');
  await why('dockercontainer/absent', 'The build has added /srv/Dockerfile, /srv/api/logo.svg, /srv/api/main.sh.');

  await listens('web');
  await why('localhost:8888/orders', 'try_files $uri /index.html');
  await why('localhost:8888/logo.svg', 'a file of this name at /srv/api/logo.svg');
  expect(await why('dockercontainer/web')).toMatch('[exit 0]');
});

/** Builds the image `name` from these files. */
async function build(name: string, files: Readonly<Record<string, string>>): Promise<void> {
  mkdirSync(path.join(home, name));
  for (const [file, text] of Object.entries(files)) writeFileSync(path.join(home, name, file), text);
  await run(`docker build -t ${name} ${name}`);
}

it('names both servers of an nginx, and both containers that want its port', async () => {
  await build('porch', {
    Dockerfile: 'FROM nginx\nCOPY porch.conf /etc/nginx/conf.d/',
    'porch.conf': 'server { listen 80; server_name _; return 200; }',
  });
  await run('docker run -d --name porch -p 8888:80 porch', 'docker run -d --name late -p 8888:80 nginx');
  await listens('porch');
  await why('dockercontainer/late', /The containers porch and late both want port \d+ of your computer, and porch has/);
  expect(await why('localhost:8888/hours', /default\.conf:1 has answered.*porch\.conf:1/)).not.toContain('try_files');
  await why('localhost:8888', 'default.conf:1 wins, because its server_name matches the host localhost.');
  await why('dockercontainer/porch', 'Warning: dockercontainer/porch');
  expect(await run('docker create -v a:/data -v b:/data/ nginx')).toContain('Duplicate mount point: /data');
});

it('names a page that the build has put beside the root', async () => {
  await build('beside', { Dockerfile: 'FROM nginx\nCOPY index.html /var/www/html/', 'index.html': 'shop' });
  await run('docker run -d --name beside -p 8888:80 beside');
  await listens('beside');
  await why(
    'localhost:8888',
    'reads /usr/share/nginx/html/index.html from its base image, not your file /var/www/html/',
  );
});

it('names the setting that has refused a file, and other mistakes of a start', async () => {
  await build('start', {
    Dockerfile: 'FROM busybox\nCOPY begin.sh /usr/local/bin/\nUSER 7\nCMD ["cat", "/etc/passwd "]',
    'begin.sh': '#!/bin/sh',
  });
  const quiet = "start sh -c 'mkdir /var/a 2>/dev/null'";
  writeFileSync(path.join(home, 'start/main.js'), 'require("greeter")');
  const said = {
    [quiet]: 'refused: create /var/a\n  It runs as user 7, which the image’s USER sets.\n  /var belongs to user 0',
    [`-u 8 ${quiet}`]: 'It runs as user 8, which --user sets.',
    [`--read-only ${quiet}`]: 'With --read-only, it can write only to volumes.',
    'start begin.sh': /begin\.sh is not executable.*chmod \+x.*executable file not found in \$PATH/s,
    start: '“/etc/passwd” ends with a space',
    [`-v '${home}/typo.conf:/etc/nginx/nginx.conf' nginx`]: /where a file should be.*Docker creates a missing folder/s,
    [`-v '${home}/start:/srv' node node /srv/main.js`]: /needs “greeter”.*npm install greeter/s,
  };
  for (const [index, [rest, text]] of Object.entries(said).entries()) {
    await run(`docker run -d --name start-${index} ${rest}`);
    await why(`dockercontainer/start-${index}`, text);
  }
  await editorSays('docker-exit', 'A folder is mounted at {0}, where a file should be.');
});

it('names the port of a built image before any request, if its pod and Service agree on another', async () => {
  mkdirSync(path.join(home, 'other-port'));
  writeFileSync(path.join(home, 'other-port/Dockerfile'), 'FROM nginx\nCOPY . /srv');
  onTestFinished(async () => void (await run('kubectl delete pod,service own')));
  await run(
    'docker build -t learner/own:1 other-port',
    'docker login -u learner -p any',
    'docker push learner/own:1',
    'kubectl run own --image=learner/own:1 --port=8080 --expose',
  );
  await why('service/own', 'It sends requests to port 8080; the program listens on 80.');
  await editorSays('service-port', 'This Service reaches no pod.');
});

it('follows a port-forward while it is open, and explains a cluster name that is called from outside', async () => {
  await run('kubectl run web --image=nginx --port=80 --expose', 'kubectl wait pod/web --for=condition=Ready');
  const refusal = await why('http://web.default.svc');
  expect(refusal).toMatch(/^error: .*\[exit 2\]$/s);
  expect(refusal).toMatchSnapshot();
  for (const [target, facts] of [
    [80, { exitCode: 0, causes: [] }],
    [81, { exitCode: 1, failsAt: 'Port', causes: [] }],
  ] as const) {
    const forward = spawn(process.execPath, [program.cliPath, ...wordsOf(`kubectl port-forward web 8888:${target}`)], {
      env,
    });
    onTestFinished(() => void forward.kill());
    await awaitAnswer(asking('localhost:8888'), facts);
    forward.kill();
    await once(forward, 'exit');
    await why('localhost:8888', 'not sent');
  }
});

it('names a mount that hides the packages of the image, in Docker and in a pod', async () => {
  const folder = path.join(home, 'packages');
  mkdirSync(folder);
  const dockerfile = `FROM node:22-alpine
WORKDIR /app
RUN mkdir -p node_modules/.bin node_modules/tool && cd node_modules && echo 'echo works' >tool/cli && touch tool/index.js \\
  && chmod +x tool/cli && ln -s ../tool/cli .bin/tool
ENV PATH=/app/node_modules/.bin:$PATH`;
  writeFileSync(path.join(folder, 'Dockerfile'), dockerfile);
  writeFileSync(path.join(folder, 'package.json'), '{"scripts": {"start": "tool"}}');
  writeFileSync(path.join(folder, 'main.js'), 'require("tool")');
  writeFileSync(path.join(folder, 'main.mjs'), 'import "tool"');
  const image = 'example.com/packages';
  await run('docker login -u me -p any example.com', `docker build -t ${image} packages`, `docker push ${image}`);
  const start = (rest: string): Promise<string> => run(`docker run -v '${folder}:/app' ${rest}`);
  const hides = 'The mount at /app hides the packages that the image has in /app/node_modules.';
  for (const [name, command] of Object.entries({ bin: 'npm start', cjs: 'node main.js', esm: 'node main.mjs' })) {
    await start(`-d --name ${name} ${image} ${command}`);
    expect(await why(`dockercontainer/${name}`, 'Last line')).toContain(
      `${hides}\n  Give that folder a volume of its own: add -v /app/node_modules,`,
    );
  }
  await start(`-d --name typo ${image} sh -c toool`);
  expect(await why('dockercontainer/typo', 'Last line')).toContain('no such command');
  expect(await start(`-v /app/node_modules ${image} npm start`)).toContain('works');

  const volumeMounts = [{ name: 'code', mountPath: '/app' }];
  const containers = [{ name: 'app', image, command: ['sh', '-c', 'tool'], volumeMounts }];
  const overrides = JSON.stringify({ spec: { containers, volumes: [{ name: 'code', emptyDir: {} }] } });
  onTestFinished(async () => void (await run('kubectl delete pod/packages --now')));
  await run(`kubectl run packages --image=${image} --overrides '${overrides}'`);
  expect(await why('pod/packages', hides)).toContain('Mount it at another folder.');
});

/** Writes files into a new folder of the home, and returns its path. */
function writeFolder(name: string, files: Readonly<Record<string, string>>): string {
  const folder = path.join(home, name);
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  }
  return folder;
}

interface Twin {
  readonly image?: string;
  /** The files of a build, in place of an image. */
  readonly build?: Readonly<Record<string, string>>;
  readonly script?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly mount?: readonly [path: string, files: Readonly<Record<string, string>>];
  /** What Why? says of both. */
  readonly both: string | RegExp;
  readonly ofDocker: string;
}

const twins: Readonly<Record<string, Twin>> = {
  folder: {
    script: 'cat /etc/app/app.ini',
    mount: ['/config', { 'app.ini': 'a' }],
    both: 'The program finds no file /etc/app/app.ini.',
    ofDocker: 'puts it at /config/app.ini. Check both paths after -v',
  },
  absent: {
    script: 'cat /config/app.ini',
    mount: ['/config', { 'other.txt': 'a' }],
    both: /no file (\/config\/|“)app\.ini/,
    ofDocker: 'had only: other.txt',
  },
  misnamed: {
    script: ': ${DATABASE_HOST:?is required}',
    env: { DATABSE_HOST: 'db' },
    both: 'It has a variable with a similar name: DATABSE_HOST',
    ofDocker: 'reads the variable DATABASE_HOST',
  },
  needed: {
    script: ': ${GREETING:?is required}',
    both: 'reads the variable GREETING, which is not set.',
    ofDocker: 'Set it with -e, or under environment in Compose.',
  },
  site: {
    image: 'nginx',
    mount: ['/etc/nginx/sites-available', { default: 'server {\n  listen 80;\n}\n' }],
    both: /(not read|The file) \/etc\/nginx\/sites-available\/default/,
    ofDocker: 'It reads only /etc/nginx/nginx.conf, /etc/nginx/conf.d/*.conf.',
  },
  settings: {
    image: 'redis:7',
    mount: ['/config', { 'redis.conf': 'maxmemory 1mb' }],
    both: 'The file /config/redis.conf is mounted, but the server has not read it.',
    ofDocker: 'redis-server /config/redis.conf',
  },
  password: {
    image: 'redis:7',
    env: { REDIS_PASSWORD: 'hunter22' },
    both: 'The variable REDIS_PASSWORD is set, but this image does not read it.',
    ofDocker: 'after the name of the image',
  },
  beside: {
    script: 'mkdir -p /srv/data; echo a >/srv/data/notes.txt; sleep 999',
    mount: ['/data', {}],
    both: 'The program writes to /srv/data, but its volume is mounted at /data.',
    ofDocker: 'is lost whenever the container is replaced',
  },
  crlf: {
    build: {
      Dockerfile: 'FROM busybox\nCOPY --chmod=755 run.sh /\nCMD /run.sh; exit',
      'run.sh': '#!/bin/sh\r\necho hello\r\n',
    },
    both: 'A script has Windows line endings (CRLF).',
    ofDocker: 'Save it with LF. If it is in the image',
  },
  node: {
    build: {
      Dockerfile: 'FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nCMD ["node", "main.js"]',
      'package.json': '{"dependencies": {"express": "4"}}',
      'main.js': 'require("express")',
    },
    both: 'The program needs “express”, but its build has put no such package or file into the image.',
    ofDocker: 'add RUN npm install to the Dockerfile',
  },
  python: {
    build: {
      Dockerfile: 'FROM python:3.13-slim\nWORKDIR /app\nCOPY . .\nCMD ["uvicorn", "main:app"]',
      'requirements.txt': 'uvicorn',
    },
    both: 'The program needs “uvicorn”, but its build has put no such package or file into the image.',
    ofDocker: 'add RUN pip install -r requirements.txt to the Dockerfile',
  },
};

it('finds the same mistakes of files and variables in a pod and in Docker', async () => {
  onTestFinished(async () => void (await run('kubectl delete pods,configmaps,pvc -l twin --now --wait=false')));
  const items: object[] = [];
  for (const [name, twin] of Object.entries(twins)) {
    const { build, image = build ? `example.com/${name}` : 'busybox', script, env = {}, mount } = twin;
    if (build)
      await run(
        'docker login -u me -p any example.com',
        `docker build -t ${image} '${writeFolder(`twins/${name}`, build)}'`,
        `docker push ${image}`,
      );
    const options = Object.entries(env).map((pair) => `-e ${pair.join('=')}`);
    if (mount) options.push(`-v '${writeFolder(`twins/${name}`, mount[1])}:${mount[0]}'`);
    await run(`docker run -d --name ${name} ${options.join(' ')} ${image} ${script ? `sh -c '${script}'` : ''}`);

    const metadata = { name, labels: { twin: name } };
    const isClaim = mount !== undefined && Object.keys(mount[1]).length === 0;
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } };
    if (isClaim) items.push({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim });
    else if (mount) items.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: mount[1] });
    const container = {
      name,
      image,
      command: script && ['sh', '-c', script],
      env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
      volumeMounts: mount && [{ name, mountPath: mount[0] }],
    };
    const volumes = mount && [
      { name, ...(isClaim ? { persistentVolumeClaim: { claimName: name } } : { configMap: { name } }) },
    ];
    items.push({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [container], volumes } });
  }
  writeFolder('twins', { 'all.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) });
  await run('kubectl apply -f twins/all.json');

  for (const [name, { both, ofDocker }] of Object.entries(twins)) {
    const answer = await why(`dockercontainer/${name}`, ofDocker);
    expect(answer).toMatch(both);
    expect(answer).not.toMatch(/\bpod\b|mountPath|volumeMounts|envFrom|emptyDir|ConfigMap/);
  }
  for (const [name, { both }] of Object.entries(twins)) await why(`pod/${name}`, both);
});

it('does not say that an image has no packages if it lacks only one', async () => {
  const Dockerfile =
    'FROM node:22-alpine\nWORKDIR /app\nRUN mkdir -p node_modules/a && touch node_modules/a/index.js main.js';
  await run(`docker build -t some '${writeFolder('some', { Dockerfile })}'`);
  await run(`docker run -d --name some some sh -c 'echo "sh: nodemon: not found"; exit 1'`);
  expect(await why('dockercontainer/some', 'nodemon')).not.toContain('no such package or file');
});

it('names a forgotten COPY, of a file or from a stage, as a cause of a missing module', async () => {
  const start = 'FROM node:22-alpine\nWORKDIR /app\nCOPY main.js .\nCMD ["node", "main.js"]';
  const stage = 'FROM busybox AS packages\nRUN mkdir -p /app/node_modules/express\n';
  const folders = {
    own: { Dockerfile: start.replace('node:22-alpine', 'python:3.13-slim'), 'main.js': '', 'utils.py': '' },
    staged: {
      Dockerfile: `${stage}${start}\nCOPY package.json .`,
      'main.js': 'require("express")',
      'package.json': '{}',
    },
  };
  for (const [name, files] of Object.entries(folders))
    await run(`docker build -t ${name} '${writeFolder(name, files)}'`);
  await run(
    `docker run -d --name own own sh -c 'echo No module named utils; exit 1'`,
    'docker run -d --name staged staged',
  );
  expect(await why('dockercontainer/own', 'needs “utils”')).toMatch(/your own file.*If it is a package/);
  expect(await why('dockercontainer/staged', 'needs “express”')).toContain('from the stage that installs it');
});

it('does not advise a namesake of a file that .dockerignore may exclude', async () => {
  onTestFinished(
    async () => void (await run(`docker build '${writeFolder('ignoring', { Dockerfile: 'FROM busybox' })}'`)),
  );
  const files = { '.dockerignore': 'config.json', 'config.json': '', 'test/config.json': '' };
  await run(`docker build '${writeFolder('ignoring', { ...files, Dockerfile: 'FROM busybox\nCOPY config.json /' })}'`);
  expect(await why('', 'COPY config.json')).toContain('Check whether .dockerignore excludes config.json.');
});

it('tells a named volume from a folder, and finds a file one folder down', async () => {
  const parent = writeFolder('parent', { 'shop/package.json': '{}' });
  await run(
    'docker run -d --name named -v public:/site busybox cat /site/index.html',
    `docker run -d --name parent -v '${parent}:/app' busybox sh -c 'ls /app; cat /app/package.json'`,
  );
  expect(await why('dockercontainer/named', '“public” is a named volume')).toContain('./public:/site');
  await why('dockercontainer/parent', 'puts it at /app/shop/package.json');
});

it('reports a failed build until its folder is built', async () => {
  onTestFinished(
    async () => void (await run(`docker build '${writeFolder('failing', { Dockerfile: 'FROM busybox' })}'`)),
  );
  const Dockerfile = 'FROM busybox\n\nCOPY main.js /\n';
  writeFolder('failing', { Dockerfile, 'src/main.js': '' });
  await run('docker build -t failing failing');
  await editorSays('docker-build-failed', 'The build context has a file of this name at {0}. Use that path.');
  await run(`docker build -t other '${writeFolder('other', { Dockerfile: 'FROM busybox' })}'`);
  expect(await why('', 'has failed in line 3 of its Dockerfile: COPY main.js /')).toMatch('[exit 1]');
  expect(await why('-n kube-public', 'Note: dockerengine/local')).toMatch('[exit 0]');

  writeFolder('failing', { Dockerfile: 'FROM debian\nARG TOKEN\nRUN echo $TOKEN; apt-get install -y curl' });
  await run('docker build -q --build-arg TOKEN=hunter22 failing');
  expect(await why('', 'The command cannot install its packages.')).toContain('apt-get update');
  const kept = await run('kubectl get dockerengine/local -o jsonpath={.failedBuild.output}');
  expect(kept).toContain('Unable to locate package');
  expect(kept).not.toContain('hunter22');

  writeFolder('failing', { Dockerfile: 'FROM busybox' });
  await run('docker build -t renamed failing');
  expect(await why()).not.toContain('The build');
});

it('does not take the health check of a starting server for a call of the program', async () => {
  const check = `--health-cmd 'redis-cli ping' --health-interval 100ms --health-retries 1000`;
  await run(
    `docker run -d --name slow ${check} redis sleep 999`,
    `docker run -d --name caller ${check} redis sh -c 'while true; do redis-cli -p 7000 ping; sleep 1; done'`,
  );
  await vi.waitFor(async () => expect(await run('docker inspect slow')).toContain('Connection refused'), patience);
  expect(await why('', 'calls localhost:7000')).not.toContain('6379');
});

it('says where PostgreSQL 18 wants its volume', async () => {
  await run('docker run -d -e POSTGRES_PASSWORD=secret -v /var/lib/postgresql/data postgres:18');
  expect(await why('', 'Since version 18')).toContain('Mount the volume at /var/lib/postgresql instead.');
});

it.each(['watch', 'up --watch', 'up -w'])('compose %s says what to do instead', async (command) =>
  expect(await run(`docker compose ${command}`)).toContain("does not watch files. Run 'docker compose up -d --build'"),
);

it('makes a crash a note for a named namespace, and everywhere after a restart of the lab', async () => {
  await run(
    'docker network create yesterday',
    `docker run -d --name db --network yesterday -p 8888:80 busybox sh -c 'echo KeyError: colour; exit 1'`,
  );
  const note =
    /Note: dockercontainer\/db\n.*KeyError: colour\n\n(Other namespaces[^\n]*\n)?Problems[^\n]*: 0\n\[exit 0]$/s;
  const questions = ['', '-A', 'dockercontainer/db -n kube-public'];
  for (const line of questions) expect(await why(line, 'Error: dockercontainer/db')).toMatch('[exit 1]');
  expect(await why('-n kube-public')).toMatch(note);

  await run('kubectl delete pod,service web --ignore-not-found');
  await lab.stop();
  lab = await startLab();
  expect(await run('docker logs db')).toBe('KeyError: colour\n');
  for (const line of questions) expect(await why(line, 'dockercontainer/db')).toMatch(note);
  expect(await why('localhost:8888')).toMatch(/KeyError: colour.*\[exit 1]/s);
  await run('docker run -d --name caller --network yesterday busybox wget db');
  expect(await why('', 'The container db is not running')).toMatch('[exit 1]');
});

it('does not follow a port-forward whose port leads to another program', async ({ skip }) => {
  await run('kubectl run web --image=nginx');
  await run('kubectl wait pod/web --for=condition=Ready');
  const other = await realSockets.listen(Number(port), ({ writer }) => writer.end());
  onTestFinished(() => other.dispose());
  const forward = spawn(process.execPath, [program.cliPath, ...wordsOf('kubectl port-forward web 8888:80')], {
    env,
  });
  onTestFinished(() => void forward.kill());
  const [first] = await Promise.race([once(forward.stdout, 'data'), once(forward, 'exit')]);
  skip(!String(first).includes('[::1]'), 'this computer has no IPv6 loopback');
  const holder = `Port ${port} of this computer is used by another program.`;
  expect(await why('127.0.0.1:8888', holder)).toMatch('[exit 1]');
});

it('names the program that has a published port, and opens the port of a resumed container once it is free', async () => {
  await run('docker run -d --name web -p 8888:80 nginx');
  await lab.stop();
  const other = await realSockets.listen(Number(port), ({ writer }) => writer.end());
  onTestFinished(() => other.dispose());
  lab = await startLab();
  const holder = `Port ${port} of this computer is used by another program.`;
  expect(await run('docker run -d --name late -p 8888:80 nginx')).toContain(`port is already allocated\n${holder}`);
  await why('dockercontainer/late', `At its last start: ${holder} Once the port is free, docker start works.`);
  await why('dockercontainer/web', `${holder}\n  The lab opens the port as soon as it is free.`);
  expect(await why('localhost:8888', holder)).toMatch('[exit 1]');
  other.dispose();
  await vi.waitFor(async () => expect((await fetch(`http://127.0.0.1:${port}`)).status).toBe(200), patience);
  expect(await why('dockercontainer/web', 'Problems found for dockercontainer/web: 0')).toMatch('[exit 0]');
});

it('names a placeholder that an image is built on, in Compose, in Why? and in a pod', async () => {
  writeFileSync(path.join(home, 'Dockerfile'), 'FROM mysql:8.4\nENV MYSQL_ROOT_PASSWORD=a\n');
  writeFileSync(path.join(home, '.dockerignore'), '*\n');
  const compose = (check: string): void =>
    writeFileSync(
      path.join(home, 'compose.yaml'),
      `name: own\nservices:\n  db: {build: ., image: example.com/own, ports: ["${port}:3306"], ${check}}\n  app: {image: nginx, depends_on: [db]}`,
    );
  compose('');
  for (const command of ['up -d', 'up -d', 'ps'])
    expect(await run(`docker compose ${command}`)).toContain("db: this lab can't run MySQL");
  await listens('own-db-1');
  await awaitAnswer(asking('dockercontainer/own-app-1'), {
    exitCode: 1,
    causes: [
      { id: 'placeholder', health: 'warning', object: 'DockerContainer own-db-1' },
      { id: 'placeholder-client', health: 'warning', object: 'DockerContainer own-app-1' },
    ],
  });
  expect(await why('tcp://localhost:8888')).toMatch(/only a placeholder answers.*\[exit 1\]/s);
  compose('healthcheck: {test: mysqladmin ping, interval: 100ms, retries: 1}');
  expect(await run('docker compose up --wait')).toContain("is unhealthy: this lab can't run MySQL");
  await why('', 'Its health check needs the real program');

  onTestFinished(async () => void (await run('kubectl delete pod/own svc/own --now')));
  await run(
    'docker login -u me -p any example.com',
    'docker push example.com/own',
    'kubectl run own --image=example.com/own --port=3306 --expose',
  );
  await awaitAnswer(asking('tcp://own:3306 --from pod/own'), {
    exitCode: 1,
    failsAt: 'Port',
    causes: [
      {
        id: 'placeholder',
        health: 'warning',
        object: 'Pod own',
        fixes: [{ kind: 'realCluster', object: 'Pod own', image: 'example.com/own' }],
      },
    ],
  });
});

it.each([
  ['swift:5.10', "can't run Swift programs"],
  ['confluentinc/cp-kafka', 'Use your real Docker'],
  ['someone/unheard-of', 'needs your real Docker'],
])('a pull of %s names the limit', async (image, text) => expect(await run(`docker pull ${image}`)).toContain(text));
