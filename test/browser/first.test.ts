// @module-tag core
import { it } from '../support/window/fixture.ts';
import { takeFirstMinute } from './first-minute.ts';

it('a beginner gets from the welcome page through the first lesson', ({ walk }) => takeFirstMinute(walk));
