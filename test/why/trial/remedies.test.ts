// @module-tag also-long
// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { everyNth } from '../../support/gate-sample.ts';
import { remedyCases } from './remedy-cases.ts';
import { createProject } from './try-project.ts';

const cases = Object.entries(remedyCases).flatMap(([remedy, row]) => row.map((each) => ({ ...each, remedy })));

describe('a scenario passes once its advice is followed', () => {
  it.each(everyNth(6, cases))('$remedy: $name', { timeout: 120_000 }, async (row) => {
    const project = createProject({ 'app.yaml': row.manifest });
    const { findings, summary, hasRequests } = await project.run(row.scenario, row.workload);
    const told = findings.map((finding) => project.tell(finding)).join('\n\n');
    expect(
      findings.map(({ cause }) => [cause?.id, cause?.remedy, cause?.place !== undefined, cause?.fix !== undefined]),
      `${summary}\n${told}`,
    ).toContainEqual([row.cause, row.remedy, true, row.followed === undefined]);
    // In one snapshot file, the rows outside the sample would count as obsolete.
    const name = `${row.remedy} ${row.name}`.toLowerCase().replaceAll(/\W+/g, '-');
    await expect(`${told}\n`).toMatchFileSnapshot(`testdata/${name}.txt`);

    const fix = findings.find(({ cause }) => cause?.remedy === row.remedy)?.cause?.fix;
    if (fix !== undefined) project.applyFix(fix);
    else project.write('app.yaml', row.followed ?? '');
    const again = await project.run(row.scenario, row.workload);
    expect(again.hasRequests).toBe(hasRequests);
    expect(again.verdict, [again.summary, ...again.findings.map((each) => project.tell(each))].join('\n')).toBe(
      'passed',
    );
  });
});
