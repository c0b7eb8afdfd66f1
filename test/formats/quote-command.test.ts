import { expect, it } from 'vitest';
import { commandText } from '../../src/formats/index.ts';

it('shows a command for the usual shell of each platform', () => {
  const words = ['kubectl', '--for=condition=Ready', '8080:80', '앱/k8s', "it's", 'a,b', '-a.b'];
  const plain = 'kubectl --for=condition=Ready 8080:80 앱/k8s';
  expect(commandText(words, 'linux')).toBe(`${plain} 'it'\\''s' 'a,b' -a.b`);
  expect(commandText(words, 'win32')).toBe(`${plain} 'it''s' 'a,b' '-a.b'`);
});
