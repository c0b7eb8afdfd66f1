import { expect, it } from 'vitest';
import { churn } from './churn.ts';
import { collectGarbage } from '../heap.ts';
import { shareOf } from './sample.ts';

/** ROUNDS=5000 npm run test:long churn. 100 rounds are ten minutes of the cluster's time. */
const rounds = Number(process.env['ROUNDS'] ?? shareOf(600));

it(`has its memory back after ${rounds} Deployments of ten pods came and went`, async () => {
  const { before, most, after } = await churn(rounds, collectGarbage);
  expect(most / before).toBeLessThan(3);
  expect(after / before).toBeLessThan(1.5);
});
