import { beforeAll } from 'vitest';
import { cleanUp } from './clean-up.ts';

// Vitest runs what the first beforeAll returns after all other hooks, also after afterAll.
beforeAll(() => cleanUp);
