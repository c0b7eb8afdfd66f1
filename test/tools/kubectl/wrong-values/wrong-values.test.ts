// @module-tag also-long
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { toYaml } from '../../../../src/formats/index.ts';
import { createNodeMachine } from '../../../../src/tools/shared/index.ts';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { startServer } from '../../../control-plane/apiserver/harness.ts';
import { openDoor } from '../../../control-plane/apiserver/http/harness.ts';
import { javaScriptError, mutantsOf, realVerdicts } from '../../../wrong-values.ts';
import { createFakeMachine } from '../fake-machine.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { files, scenarios } from './scenarios.ts';

/*
 * testdata has the wrong values with which the real kubectl 1.34 still succeeds. KUBECTL=/path/to/kubectl asks it
 * again. LONG=1 tries every wrong value, and not a seeded sample.
 */
const realKubectl = process.env['KUBECTL'];
const isLong = process.env['LONG'] === '1';

/** Wrong values that only the real kubectl refuses, each with its reason. */
const knownDifferences = [
  /^apply-web metadata.finalizers.0=null$/, // it can't compute the patch; the server would take it
  /^apply-list .*\.a=null$/, // it checks a List by itself, and more strictly than the server does
  /^patch-.*merge .*\.name=(list|map)$/, // it panics
];

globalThis.require ??= createRequire(import.meta.url);
const { connect, clock } = createNodeMachine();
const { server } = await startServer();
const door = await openDoor(server);
const folder = temporaryFolder();
afterAll(async () => {
  await door.server.close();
  server.stop();
});

async function runOurs(args: readonly string[], texts: Record<string, string>) {
  const inFolder = Object.entries(texts).map(([name, text]) => [`/work/${name}`, text]);
  const all = { ...texts, ...Object.fromEntries(inFolder), '/kubeconfig': door.kubeconfig };
  const machine = createFakeMachine({ files: all, environment: { KUBECONFIG: '/kubeconfig' } });
  const exitCode = await runKubectl({ ...machine, connect, clock }, args);
  return { exitCode, text: machine.printed.output + machine.printed.errors };
}

function realAccepts(program: string, args: readonly string[], texts: Record<string, string>): Promise<boolean> {
  for (const [name, text] of Object.entries({ ...texts, kubeconfig: door.kubeconfig }))
    writeFileSync(path.join(folder, name), text);
  const env = { HOME: folder, KUBECONFIG: path.join(folder, 'kubeconfig') };
  return new Promise((resolve) => execFile(program, args, { cwd: folder, env }, (error) => resolve(!error)));
}

expect((await runOurs(['apply', '-f', 'web.yaml', '-f', 'list.yaml'], files)).exitCode).toBe(0);

it.for(scenarios)(
  'one wrong value in $name',
  { timeout: realKubectl || isLong ? 600_000 : 60_000 },
  async (scenario) => {
    const { name, file, args, document } = scenario;
    const all = [...mutantsOf(document)];
    const textsWith = (wrong: unknown) => ({ ...files, [file]: toYaml(wrong) });
    const answers: boolean[] = [];
    if (realKubectl)
      for (const each of all) answers.push(await realAccepts(realKubectl, args, textsWith(each.document)));
    const recording = path.join(import.meta.dirname, 'testdata', `${name}.txt`);
    const isAccepted = realVerdicts(recording, all, realKubectl ? () => answers.shift() === true : undefined);
    const [sample = []] = await fc.sample(fc.subarray(all, { minLength: 25, maxLength: 25 }), { numRuns: 1 });
    const faults: string[] = [];
    expect(await runOurs(args, files)).toMatchObject({ exitCode: 0 });
    for (const mutant of isLong ? all : sample) {
      const { exitCode, text } = await runOurs(args, textsWith(mutant.document));
      const title = `${name} ${mutant.path}=${mutant.kind}`;
      const isKnown = knownDifferences.some((pattern) => pattern.test(title));
      if (javaScriptError.test(text) || (exitCode === 0 && !isAccepted(mutant) && !isKnown))
        faults.push(`${title}: ${text}`);
    }
    expect(faults).toEqual([]);
  },
);
