import { generateSchema } from '../scripts/generate-schema.ts';

/** Nearly every test imports src/kubernetes/api/generated, which git does not keep. Vitest calls this before the first test. */
export const setup = generateSchema;
