// @module-tag cpu-bound
import { describe } from 'vitest';
import { playScripts } from '../../control-plane/controllers/play-scripts.ts';

describe('golden scripts of the node', () => playScripts(new URL('testdata/', import.meta.url)));
