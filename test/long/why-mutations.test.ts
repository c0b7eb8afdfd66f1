// Changes each leaf of five working apps in up to three ways. SEED=7 draws other changes. Placeholder images and drafts
// of ConfigMaps are not tried. The rules were improved with these apps, so expect less for others.
import { expect, it } from 'vitest';
import { isProblem } from '../../src/why/index.ts';
import { entrances, exposed, requestThrough } from '../why/mutation/entrances.ts';
import { apps } from '../why/mutation/apps.ts';
import { mutationsOf } from '../why/mutation/mutations.ts';
import { namesField } from '../why/mutation/oracle.ts';
import { judgeAll, reasonsInNamespace, tellVerdict, withApp } from '../why/mutation/trial.ts';
import { sampleOf } from './sample.ts';

const seed = Number(process.env['SEED'] ?? 3);
/** For each app and entrance. Every second one gets another fault on top. */
const mutationCount = Number(process.env['MUTATIONS'] ?? 12);

it('Why? names the changed field for 19 of 20 mutations that stop an app (17 in a sample), and each fix works', async () => {
  const all = apps.flatMap((app) => mutationsOf(app, seed));
  const mutations = sampleOf('mutations', all, 100);
  const share = mutations.length / all.length;
  const verdicts = await judgeAll(mutations);
  const { length } = verdicts;
  const missed = verdicts.filter(({ isNamed }) => !isNamed).map(tellVerdict);
  const fixCount = verdicts.reduce((sum, verdict) => sum + verdict.fixCount, 0);
  // How often the oracle takes the answer to another mutation of the app, which may be one of the same field.
  const confused = verdicts.filter(({ mutation }, index) =>
    verdicts.at(index - 1)?.reasons.some((reason) => namesField(reason, mutation)),
  );
  console.log(
    [
      ...missed,
      `named: ${length - missed.length} of ${length}, by chance: ${confused.length}, fixes: ${fixCount}`,
    ].join('\n'),
  );
  // The shares in a sample scatter, so it gets three times the room.
  const room = share < 1 ? 3 : 1;
  expect(length).toBeGreaterThan((200 * share) / room);
  expect(fixCount).toBeGreaterThan((80 * share) / room);
  expect(confused.length).toBeLessThan((room * length) / 5);
  expect.soft(missed.length).toBeLessThanOrEqual((room * length) / 20);
  expect(verdicts.filter(({ badFixes }) => badFixes.length > 0).map(tellVerdict)).toEqual([]);
});

const trials = entrances.flatMap((entrance, offset) =>
  apps
    .filter(({ urls: [url = ''] }) => new URL(url).port !== '')
    // Its default-deny policy would also shut off the Gateway's pod.
    .filter(({ name }) => entrance !== 'Gateway' || name !== 'policies.yaml')
    .flatMap((plain) => {
      const app = exposed(plain, entrance);
      const mutants = mutationsOf(app, seed * 100 + offset)
        .slice(0, mutationCount)
        .map((first, index) => {
          const [second] = index % 2 === 0 ? [] : mutationsOf(first.app, seed * 1000 + offset * 100 + index);
          return second === undefined ? first : { ...second, title: `${first.title}, and ${second.title}` };
        });
      return [{ title: `${app.name} unchanged`, app }, ...mutants].map((trial) => ({ ...trial, entrance }));
    }),
);

it('problems are found exactly when the app’s own request fails, by every way in and with two faults', async () => {
  const results: { title: string; fails: boolean; hasProblem: boolean }[] = [];
  const sample = sampleOf('entrances', trials, 30);
  for (const { title, app, entrance } of sample)
    await withApp(app, async (clinic) => {
      let status: number | undefined;
      // The first request may come while the app still starts.
      for (const waitMs of [3_000, 60_000, 5_000]) {
        await clinic.lab.advance(waitMs);
        status = await requestThrough(clinic, app.urls[0] ?? '', entrance);
      }
      // A Service that selects too many pods fails only some requests.
      for (let count = 0; status === 200 && count < 10; count++)
        status = await requestThrough(clinic, app.urls[0] ?? '', entrance);
      if (status === undefined) return;
      const reasons = await reasonsInNamespace(clinic);
      results.push({
        title: `${entrance}, ${title}: status ${status}, reasons: ${reasons.map(({ id }) => id)}`,
        fails: status !== 200,
        hasProblem: reasons.some(isProblem),
      });
    });
  const wrong = results.filter(({ fails, hasProblem }) => fails !== hasProblem).map(({ title }) => title);
  const failedCount = results.filter(({ fails }) => fails).length;
  console.log(
    `verdicts that agree: ${results.length - wrong.length} of ${results.length}, requests that fail: ${failedCount}`,
  );
  expect(failedCount).toBeGreaterThan(sample.length < trials.length ? 0 : trials.length / 5);
  // A 404 may be a mistyped URL. And a port-forward or a node passes a broken policy that stops all other clients.
  const undecided = /status 404, reasons: (log-\w+)?$|status 200, reasons: policy-no-pods$/;
  expect(wrong.filter((title) => !undecided.test(title))).toEqual([]);
});
