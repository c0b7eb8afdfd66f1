import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { readWorkflow } from '../../../src/tools/workflow/file/read-workflow.ts';
import { javaScriptError, mutantsOf, realVerdicts } from '../../wrong-values.ts';

const here = (name: string) => path.join(import.meta.dirname, name);

// The verdicts are those of GitHub's @actions/workflow-parser 0.3.61. To record them again, set UPDATE=1 and
// REAL_WORKFLOW_PARSER to a program that exits with 0 if that parser accepts its standard input.
it('refuses the same wrong values as GitHub', { timeout: 600_000 }, () => {
  const mutants = [...mutantsOf(parse(readFileSync(here('full-workflow.yaml'), 'utf8')))];
  const real = process.env['UPDATE'] && process.env['REAL_WORKFLOW_PARSER'];
  const ask = (document: unknown) => spawnSync(real as string, { input: stringify(document) }).status === 0;
  const isAccepted = realVerdicts(here('github-verdicts.txt'), mutants, real ? ask : undefined);
  const differences = mutants.flatMap((mutant) => {
    const read = readWorkflow(JSON.stringify(mutant.document));
    const problems = 'problems' in read ? read.problems.map(({ message }) => message).join('; ') : '';
    const isSame = (problems === '') === isAccepted(mutant) && !javaScriptError.test(problems);
    return isSame ? [] : `${mutant.path} as ${mutant.kind}: ${problems || 'accepted'}`;
  });
  expect(differences).toEqual([
    // Workflows that ran before have such defaults, and the runner makes a string of them.
    'on.workflow_dispatch.inputs.tag.default as number: accepted',
    // That parser does not look at the name of an action.
    "jobs.test.steps.0.uses as string: Expected format {org}/{repo}[/path]@ref. Actual 'text'",
    "jobs.test.steps.0.uses as number: Expected format {org}/{repo}[/path]@ref. Actual '7'",
  ]);
});
