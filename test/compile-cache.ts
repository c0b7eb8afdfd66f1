import { enableCompileCache, flushCompileCache } from 'node:module';
import path from 'node:path';
import { afterAll } from 'vitest';
import { root } from '../scripts/root.ts';

// Workers share the stripped and compiled sources. Vitest kills a worker, so it can't save them when it exits.
enableCompileCache(path.join(root, '.vscode-test', 'cache', 'modules'));
afterAll(() => flushCompileCache());
