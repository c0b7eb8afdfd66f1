import Mocha from 'mocha';

/** The argument of run.ts: only tests whose names have it. Empty: all but those marked `(long)`. */
declare const onlyTestsWith: string;

/** Only a test that hangs takes so long, also on a slow and busy machine. */
const testMsMax = 180_000;

/** Called by VS Code's extension host. Resolves when all tests have passed; the last line counts them. */
export async function run(): Promise<void> {
  const mocha = new Mocha({ ui: 'bdd', timeout: testMsMax, color: false, reporter: 'spec' });
  if (onlyTestsWith === '') mocha.fgrep('(long)').invert();
  else mocha.fgrep(onlyTestsWith);
  mocha.suite.emit('pre-require', globalThis, '', mocha);
  await import('./drydock.ts');
  await import('./actions.ts');
  await import('./editor.ts');
  await import('./user-files.ts');
  await import('./event-loop.ts');
  await new Promise<void>((resolve, reject) => {
    const runner = mocha.run((failures) => {
      const { passes = 0, pending = 0 } = runner.stats ?? {};
      console.log(`${passes} passed, ${failures} failed, ${pending} skipped`);
      if (failures === 0) resolve();
      else reject(new Error(`${failures} failed`));
    });
    // npm test repeats these lines at its end.
    runner.on('fail', (test, error: Error) => console.log(`  ✖ ${test.fullTitle()}: ${error.message}`));
    runner.on('pending', (test) => console.log(`skipped: ${test.fullTitle()}`));
  });
}
