// @module-tag cpu-bound
import { describe } from 'vitest';
import { playScripts } from '../../../control-plane/controllers/play-scripts.ts';

describe('kube-proxy, as a learner sees it', () =>
  playScripts(new URL('testdata/', import.meta.url), { systemPods: true }));
