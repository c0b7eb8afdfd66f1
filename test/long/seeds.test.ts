import { describe } from 'vitest';
import { testSeeds } from '../simulation/seeds.ts';

// SEEDS=1000 npm run test:long seeds
describe('A whole cluster in virtual time', () => testSeeds(300));
