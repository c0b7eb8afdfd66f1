import { parentPort } from 'node:worker_threads';
import { inEnglish } from '../../../src/base/index.ts';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { createLanguageWorkspace } from '../../../src/editor/language/index.ts';

/* Checks each text that it gets as the editor does, and answers with the number of problems. */

const schema = loadApiSchema();

parentPort?.on('message', (text: string) => {
  const workspace = createLanguageWorkspace(schema, inEnglish);
  workspace.setText('a.yaml', text);
  workspace.fixAll('a.yaml', text);
  workspace.complete('a.yaml', text.length);
  parentPort?.postMessage(workspace.problems('a.yaml').length);
});
