// @module-tag cpu-bound
import { describe } from 'vitest';
import { playScripts } from './play-scripts.ts';

describe('golden scripts', () => playScripts(new URL('testdata/', import.meta.url)));
