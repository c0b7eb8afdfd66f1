// @module-tag rest
// @module-tag virtual-time
// @module-tag also-long
// SEED=17,20 runs these generated clusters, and SEEDS=60 the first sixty.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { it, vi } from 'vitest';
import { tabs } from '../../../../scripts/lesson/true-graph/claims.ts';
import { compareClaims } from '../../../../scripts/lesson/true-graph/compare-claims.ts';
import { GraphCheck } from '../../../../scripts/lesson/true-graph/graph-check.ts';
import { Oracle } from '../../../../scripts/lesson/true-graph/oracle.ts';
import { readManifestDocuments } from '../../../../src/formats/index.ts';
import { seedsOf } from '../../../support/gate-sample.ts';
import { buildProgram } from '../../../support/program.ts';
import { buildCluster, inNewLab } from './build-cluster.ts';
import { generateCluster, type Manifest } from './generate-cluster.ts';
import { compareAnswers, tryRoutes } from './try-routes.ts';

vi.setConfig({ testTimeout: 240_000 });
const program = await buildProgram();
const testdata = path.join(import.meta.dirname, 'testdata');
const { SEED } = process.env;
const seeds = SEED?.split(',').map(Number) ?? seedsOf(8, 500).map((seed) => seed + 1);

it.each(readdirSync(testdata))('draws the case %s truly', (file) =>
  inNewLab(program, async (session) => {
    const manifests = [...readManifestDocuments(readFileSync(path.join(testdata, file), 'utf8'))] as Manifest[];
    const check = new GraphCheck(session, { asksServer: true });
    try {
      await buildCluster(session, { manifests, changes: [] });
      await check.expectTrue(file);
    } finally {
      check.dispose();
    }
  }),
);

it.each(seeds)('draws the generated cluster %i truly', (seed) =>
  inNewLab(program, async (session) => {
    // The graph sees each change, as it does beside a user.
    const check = new GraphCheck(session, { asksServer: true });
    const ofLessons = new Oracle(session, { asksServer: false });
    try {
      await buildCluster(session, generateCluster(seed));
      await check.expectTrue(`SEED=${seed}`);
      await check.expectNone(`the routes of SEED=${seed}`, async () =>
        compareAnswers(await tryRoutes(session), (tab) => check.claimsOf(tab), (await check.oracle.read()).apps),
      );
      await check.expectNone(`the oracle of lessons, SEED=${seed}`, async () => {
        const [asked, own] = [await check.oracle.read(), await ofLessons.read()];
        return tabs.flatMap((tab) => compareClaims(tab, own[tab], asked[tab]));
      });
    } finally {
      check.dispose();
      ofLessons.dispose();
    }
  }),
);
