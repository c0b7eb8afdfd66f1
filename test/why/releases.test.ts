import { gzipSync } from 'node:zlib';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { isProblem, type Reason } from '../../src/why/index.ts';
import { tell } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';
import { adviceOf, commandsOf, openTerminal, type Terminal } from './terminal.ts';

let lab: Terminal;
beforeAll(async () => void (lab = await openTerminal()));
afterAll(() => lab.close());
afterEach(() => lab.run('helm uninstall shop --no-hooks\nkubectl delete jobs,secrets --all\nsleep 5s'));

const install = 'helm install shop ./chart';
const upgrade = 'helm upgrade shop ./chart';
const wait = '--wait --timeout 15s';

/** Types commands of a reason, after which no problem may be left. */
async function follow(reason: Reason, indexes: readonly number[], values = '--reset-values'): Promise<void> {
  for (const index of indexes)
    await lab.type(commandsOf(reason)[index]?.replace('CHART', `./chart ${values}`) ?? 'none');
  await lab.run('sleep 15s');
  expect(lab.shown().filter(isProblem).map(tell)).toEqual([]);
}

it('names the claim that --wait waits for in vain, only in the namespace of the release', async () => {
  await lab.run(`${install} --set claim=true ${wait}`);
  const reason = await awaitCause(lab, {
    id: 'release-failed',
    health: 'error',
    object: 'Secret sh.helm.release.v1.shop.v1',
  });
  expect([(await lab.why()).filter(isProblem), await lab.why('kube-public')]).toEqual([[reason], []]);
  await follow(reason, [0], '');
});

it.each([
  ['an upgrade', 0],
  ['a rollback', 1],
])('blames a broken pod, and %s helps', async (_, index) => {
  await lab.run(`${install}\n${upgrade} --set image=ngnix ${wait}\n${upgrade} --set image=ngnix ${wait}`);
  const reason = await lab.reason('release-failed');
  expect(adviceOf(reason)).toMatch(/not ready: Deployment web.*helm rollback shop 1 -n default/);
  expect(reason.cause).toEqual((await lab.reason('image-name')).object);
  await follow(reason, [index]);
});

it('advises a longer timeout for pods that are only slow', async () => {
  await lab.run(`${install} --set delay=40 ${wait}`);
  const reason = await lab.reason('release-failed');
  expect(commandsOf(reason)).toEqual(['helm upgrade shop CHART --wait --timeout 15m -n default']);
  await follow(reason, [0], '');
});

it('names a failed install hook, and its advice runs the hook again', async () => {
  await lab.run(`${install} --set 'hook=exit 1'`);
  const reason = await lab.reason('release-failed');
  expect([reason.more?.values, reason.cause?.kind]).toEqual([['Job migrate'], 'Job']);
  await follow(reason, [0, 1], '--set hook=date');
});

it.each([
  ['field is immutable', `${upgrade} --set label=other`],
  ['conflict with', `kubectl scale deployment web --replicas=2\n${upgrade}`],
  ['login', `${upgrade} --set password=314159`],
])('quotes a refusal without the values of Secrets: %s', async (error, lines) => {
  await lab.run(`${install}\n${lines}`);
  const reason = await lab.reason('release-failed');
  expect([tell(reason).includes(error), tell(reason).includes('314159')]).toEqual([true, false]);
  await follow(reason, [0]);
});

it.each([
  ['pending-install', `killed-${install} --wait`],
  ['pending-upgrade', `${install}\nkilled-${upgrade} --set image=httpd --wait`],
  ['uninstalling', `${install} --set event=pre-delete,hook=date\nkilled-helm uninstall shop`],
])('finds a release that a killed helm has left in %s', async (status, lines) => {
  await lab.run(`${lines}\nsleep 15s`);
  const reason = await lab.reason('release-pending');
  expect([tell(reason).split('\n')[1], isProblem(reason)]).toEqual([
    expect.stringContaining(`The Helm release shop is still ${status}, which blocks upgrades.`),
    true,
  ]);
  await follow(reason, [0]);
  await lab.type(`${upgrade} --install`);
});

it('gives a slow hook as long as Helm does', async () => {
  await lab.run(`killed-${install} --set 'hook=sleep 999'`);
  expect(isProblem(await lab.reason('release-pending'))).toBe(false);
  await lab.run('sleep 5m');
  expect(isProblem(await lab.reason('release-pending'))).toBe(true);
});

it('needs only the labels of a Secret', async () => {
  await lab.type(
    'kubectl create secret generic x --from-literal=release=junk\nkubectl label secret x owner=helm name=old status=failed version=4',
  );
  await awaitCause(lab, { id: 'release-failed', health: 'error', object: 'Secret x' });
});

it('keeps the cause at the end of a long error of Helm 3, without the Secret that it quotes', async () => {
  const start = 'cannot patch "login" with kind Secret: "" is invalid: patch: Invalid value:';
  const cause = 'cannot unmarshal number into Go struct field Secret.stringData of type string';
  const description = `${start} "{${'314159 '.repeat(200)}}": json: ${cause}`;
  const data = gzipSync(JSON.stringify({ info: { description } })).toString('base64');
  await lab.type(
    `kubectl create secret generic x --from-literal=release=${data}\nkubectl label secret x owner=helm status=failed`,
  );
  expect((await lab.reason('release-failed')).proof?.parts).toEqual([{ text: `${start} … ${cause}` }]);
});
