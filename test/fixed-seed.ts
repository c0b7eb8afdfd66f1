import * as fc from 'fast-check';
import { seed } from './long/sample.ts';

// Property tests try the same cases in every run, so that the same code gives the same result. SEED=7 tries others,
// and so does a sample of the long suite.
fc.configureGlobal({ seed });
