import path from 'node:path';
import { message } from '../../../base/index.ts';
import { missingPythonPackages } from '../../../platform/real/index.ts';
import type { Check } from './finding.ts';

/** Looks for the packages that the build downloads. */
export const pythonCheck: Check = {
  title: 'Python',
  async run({ cliPath }) {
    const missing = (await missingPythonPackages(path.dirname(cliPath))).join(', ');
    if (missing === '') return { status: 'ok', detail: message('pip and Flask are bundled') };
    return {
      status: 'failed',
      detail: message(
        'missing from this build: {0}. Build Drydock again where a Python package index can be reached',
        missing,
      ),
    };
  },
};
