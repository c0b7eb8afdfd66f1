import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Reporter, SerializedError, TestModule, Vitest } from 'vitest/node';
import type { Tally } from './test-tally.ts';

/** What a walk keeps in `meta.steps`. Its steps count in place of the test, and each failed step is one of its errors. */
export interface StepCounts {
  passed: number;
  readonly skips: string[];
}

/** Writes a Tally. vitest's JSON reporter leaves out the errors of hooks, unhandled errors and crashed workers. */
export default class TallyReporter implements Reporter {
  private file = '';
  private doneCount = 0;

  onInit({ config }: Vitest): void {
    this.file = (config.outputFile as { tally: string }).tally;
  }

  /** Some files take minutes, so this also prints how far the run is. */
  onTestRunStart(files: readonly unknown[]): void {
    const half = process.env['DRYDOCK_TEST_HALF'];
    if (half)
      setInterval(() => console.log(`… ${this.doneCount} of ${files.length} ${half} files done`), 30_000).unref();
  }

  onTestModuleEnd(): void {
    this.doneCount++;
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const cpuMs: Record<string, number> = {};
    const tally = { passed: 0, failures: [] as string[], skips: [] as string[], cpuMs } satisfies Tally;
    const join = (...parts: readonly unknown[]) => parts.filter(Boolean).join(': ');
    for (const module of modules) {
      const fail = (...parts: readonly unknown[]) => tally.failures.push(join(module.relativeModuleId, ...parts));
      cpuMs[module.relativeModuleId] = (module.meta() as { cpuMs?: number }).cpuMs ?? 0;
      if (module.state() === 'pending' || module.state() === 'queued') fail('did not run to its end');
      for (const { message } of module.errors()) fail(message);
      for (const suite of module.children.allSuites())
        for (const { message } of suite.errors()) fail(suite.fullName, message);
      for (const test of module.children.allTests()) {
        const result = test.result();
        const { skipReason, steps } = test.meta() as { skipReason?: string; steps?: StepCounts };
        tally.passed += steps?.passed ?? Number(result.state === 'passed');
        tally.skips.push(...(steps?.skips ?? []).map((reason) => join(test.fullName, reason)));
        if (result.state === 'failed' && steps) for (const { message } of result.errors) fail(message);
        else if (result.state === 'failed') fail(test.fullName, result.errors[0]?.message);
        else if (result.state === 'skipped') tally.skips.push(join(test.fullName, skipReason ?? result.note));
      }
    }
    for (const error of unhandled)
      tally.failures.push(join(error['VITEST_TEST_PATH'], 'unhandled error', error.message));
    mkdirSync(path.dirname(this.file), { recursive: true });
    writeFileSync(this.file, JSON.stringify(tally));
  }
}
