import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createSeededRandom } from '../../src/platform/simulated/random.ts';
import {
  type Answer,
  difference,
  instantRequest,
  ourAnswer,
  rangeRequest,
  realAnswer,
  sourcesOf,
  testdata,
} from '../images/prometheus/answers.ts';
import { measureHold } from '../images/prometheus/holds.ts';
import { crowdedStorage, hostileRequests } from '../images/prometheus/hostile.ts';
import { randomQuery } from '../images/prometheus/random-query.ts';
import { realVersion, startRealPrometheus } from '../images/prometheus/real-prometheus.ts';
import { storageOf, testSeries } from '../images/prometheus/samples.ts';
import { needs } from '../support/needs.ts';

const version = realVersion();

describe('beside the real Prometheus', needs(version !== undefined, 'prometheus and promtool'), () => {
  it('ours gives the same answers to 2,000 random queries, at a moment and over a range', async () => {
    const real = await startRealPrometheus(testSeries());
    onTestFinished(real.stop);
    const sources = sourcesOf(storageOf(testSeries()), version as string);
    const found: (string | undefined)[] = [];
    let withSeries = 0;
    // Which of several wrong matches is reported depends on the order of the series.
    const brief = (answer: Answer): Answer => (answer[0] === 422 ? [422, {}] : answer);
    for (let seed = 1; seed <= 2000; seed++) {
      const query = randomQuery(createSeededRandom(seed));
      for (const request of [instantRequest(query), rangeRequest(query)]) {
        const answer = await realAnswer(real.url, request);
        if (JSON.stringify(answer).includes('"metric"')) withSeries++;
        found.push(difference(request, brief(await ourAnswer(sources, request)), brief(answer)));
      }
    }
    expect(withSeries).toBeGreaterThan(2500);
    expect(found.filter((text) => text !== undefined)).toEqual([]);
  });

  it('the real promtool passes the test file that our rules pass', () => {
    const { status, stderr } = spawnSync('promtool', ['test', 'rules', fileURLToPath(testdata('rules.test.yml'))], {
      encoding: 'utf8',
    });
    expect([status, stderr]).toEqual([0, '']);
  });
});

describe('on a full storage', () => {
  const sources = sourcesOf(crowdedStorage(), '3.5.0');
  for (const [target, status] of hostileRequests) {
    it(`${decodeURIComponent(target)
      .replace(/.*query=/, '')
      .slice(0, 70)} ends, and never holds the event loop`, async () => {
      const measured = await measureHold(sources, target);
      expect(measured.status).toBe(status);
      expect(measured.holdMs).toBeLessThan(10);
    });
  }
});
