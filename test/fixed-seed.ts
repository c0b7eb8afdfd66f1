import * as fc from 'fast-check';

// Property tests try the same cases in every run, so that the same code gives the same result. SEED=7 tries others.
fc.configureGlobal({ seed: Number(process.env['SEED'] ?? 1) });
