import { registerHooks } from 'node:module';

/*
 * Vitest sends a message to its main process for each import statement, and Node.js asks the disk about each. That is
 * much of the time to load src. Our imports name their file in full, and only watch mode needs the messages.
 */
const isRegistered = Symbol.for('drydock.resolveSources'); // a worker runs this file again for each test file

if (process.env['VITEST_MODE'] !== 'WATCH' && !(isRegistered in globalThis)) {
  Object.assign(globalThis, { [isRegistered]: true });
  registerHooks({
    resolve: (specifier, context, nextResolve) =>
      specifier.startsWith('.') && specifier.endsWith('.ts')
        ? { url: new URL(specifier, context.parentURL).href, format: 'module-typescript', shortCircuit: true }
        : nextResolve(specifier, context),
  });
}
