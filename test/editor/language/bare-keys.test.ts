import { expect, it } from 'vitest';
import { loadApiSchema } from '../../../src/editor/language/schema/api-schema.ts';
import { manifest, mend } from './check.ts';

const container = 'spec:\n  containers:\n    - name: a\n      image: b\n      ports:\n        - containerPort: 80\n';

it.each([
  '      resources?\n      env?\n',
  '      resources?\r\n      args:\r\n        - >\r\n          date\r\n      env?\r\n',
  '  volumes:\n    - name: a\n      conf?\n      na?\n      p?',
])('several missing colons blame no other line: %j', (lines) => {
  const typed = (colon: string) => manifest('Pod', container + lines.replaceAll('?', colon));
  expect(mend(typed(''), loadApiSchema())).toBe(typed(':'));
});
