import { afterAll, afterEach, expect, it } from 'vitest';
import { isProblem } from '../../src/why/index.ts';
import { namesHost } from '../../src/why/placeholders/diagnosis.ts';
import { tell } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';
import { apply, openTerminal } from './terminal.ts';

const lab = await openTerminal();
afterAll(() => lab.close());
afterEach(() => lab.type('kubectl delete deploy,pod --all --now\nkubectl delete svc -l run\nsleep 3s'));

const database = 'kubectl run db --image=mysql --env=MYSQL_ROOT_PASSWORD=a --port=3306 --expose -l run=db\nsleep 5s';
const pod = (container: string): string =>
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {containers: [{name: app, ${container}}]}}`);
const problems = async (): Promise<string[]> =>
  (await lab.why()).filter(isProblem).map(({ id, object }) => `${id} ${object.name}`);

it('a placeholder is one note for all replicas, and none in another cluster', async () => {
  await lab.type('kubectl create deploy blog --image=wordpress --replicas=2\nsleep 5s');
  await awaitCause(lab, {
    id: 'placeholder',
    health: 'none',
    object: 'Pod blog-…',
    fixes: [{ kind: 'realCluster', object: 'Deployment blog', image: 'wordpress' }],
  });
  expect(await lab.why('default', { isOtherCluster: true })).toEqual([]);
});

it.each([
  ['has its address', 'image: nginx, env: [{name: DB_HOST, value: db}]'],
  ['has connected to it', 'image: busybox, command: [sh, -c, "nc db 3306; sleep 999"]'],
])('it is a problem while a ready app %s', async (_, container) => {
  await lab.type(`${database}\n${pod(container)}`);
  expect(tell(await lab.reason('placeholder-client'))).toContain(
    'This app uses db, which is only a placeholder: the lab cannot run MySQL.',
  );
  expect(await problems()).toEqual(['placeholder db']);
  await lab.type('kubectl delete pod app --now');
  expect(await problems()).toEqual([]);
});

it('it is a problem also behind another placeholder of its pod', async () => {
  const containers =
    '[{name: logs, image: fluent/fluent-bit}, {name: blog, image: wordpress}, {name: db, image: mongo}]';
  await lab.type(
    apply(`{apiVersion: v1, kind: Pod, metadata: {name: db, labels: {run: db}}, spec: {containers: ${containers}}}`),
  );
  await lab.type(
    `kubectl expose pod db --port=27017\n${pod('image: nginx, env: [{name: DB_HOST, value: db.default}]')}`,
  );
  expect(tell(await lab.reason('placeholder-client'))).toContain('cannot run MongoDB');
  expect(await problems()).toEqual(['placeholder db']);
});

it.each([
  ['nc db 3306', ['placeholder db']],
  ['echo SyntaxError', ['crash app', 'placeholder db']],
])('it explains only a crash that may follow from it: %s', async (command, expected) => {
  const app = pod(`image: busybox, command: [sh, -c, "${command}; exit 1"], env: [{name: DB_HOST, value: db}]`);
  await lab.type(`${database}\n${app}\nsleep 25s`);
  expect(await problems()).toEqual(expected);
});

it.each([
  ['readinessProbe: {exec: {command: [pgrep, mongodb]}}', 'Its health check needs'],
  ['livenessProbe: {exec: {command: [mongosh]}, periodSeconds: 1}', 'Its health check needs'],
  ['command: [numactl, mongod]', 'Its command needs'],
  ['command: [mongosh]', 'Its command needs'],
])('it is the only reason of a pod with %s', async (field, text) => {
  await lab.type(`${pod(`image: mongo, ${field}`)}\nsleep 35s`);
  expect((await lab.why()).map(tell)).toEqual([expect.stringContaining(text)]);
});

it.each([
  ['DB_HOST', 'db', true],
  ['DB_HOST', 'db-0.db.shop.svc.cluster.local', true],
  ['SOURCE', 'jdbc:mysql://db:3306/shop', true],
  ['DSN', 'root:a@tcp(db:3306)/shop', true],
  ['MONGO_URI', 'mongodb://me:a@db/shop', true],
  ['DB_HOST', 'db.prod.svc', false],
  ['DSN', 'db.prod:3306', false],
  ['DB_NAME', 'db', false],
  ['DB_HOST', 'db2', false],
  ['DB_HOST', 'db.example.com', false],
  ['DATABASE_URL', 'postgres://db:1234@pg/db', false],
])('%s=%s names the host db: %s', (name, value, expected) =>
  expect(namesHost('db', [{ name, value }], [], 'shop')).toBe(expected),
);
