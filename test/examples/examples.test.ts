// @module-tag core
import { describe } from 'vitest';
import { playScripts } from '../control-plane/controllers/play-scripts.ts';

describe('the well-known examples do their job', () => playScripts(new URL('./', import.meta.url)));
