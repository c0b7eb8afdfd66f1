import { describe, expect, it } from 'vitest';
import { compileRegex, variableLines } from '../../../src/base/index.ts';
import { humanDuration } from '../../../src/formats/docker-api-values.ts';
import { readDotenv } from '../../../src/tools/docker/compose/dotenv.ts';
import { interpolate } from '../../../src/tools/docker/compose/interpolation.ts';
import { readPorts, splitVolume } from '../../../src/tools/docker/input/parse-flag-values.ts';
import { readDockerignore } from '../../../src/formats/dockerignore.ts';

describe('what our docker reads', () => {
  it.each([
    ['*/temp*', 'a/temp.txt a/temp/b', 'temp a/b/temp'],
    ['temp?', 'tempa', 'temp a/tempa'],
    ['**/*.go', 'a.go a/b/c.go', 'ago'],
    ['./node_modules/\r\n# a', 'node_modules node_modules/a', 'a a/node_modules'],
    ['*.md\n!README*.md\nREADME-secret.md', 'a.md README-secret.md', 'README.md a/b.md'],
    ['[^a-c]+', 'd+', 'a+ dd'],
  ])('the .dockerignore %j ignores %s, but not %s', (text, ignored, kept) => {
    for (const { isIgnored } of [readDockerignore(text), readDockerignore(text, compileRegex)])
      expect(`${ignored} ${kept}`.split(' ').filter(isIgnored).join(' ')).toBe(ignored);
  });

  it('tells a drive of Windows from a volume with one letter', () => {
    expect(['C:\\내 앱:/app:ro', 'c:/app:/app', 'c:/app:ro'].map(splitVolume)).toEqual([
      { source: 'C:\\내 앱', target: '/app', options: 'ro' },
      { source: 'c:/app', target: '/app', options: '' },
      { source: 'c', target: '/app', options: 'ro' },
    ]);
  });

  it('reads ranges of ports and addresses', () => {
    expect(readPorts(['8080-8081:80-81', '[::1]::53/udp'])).toEqual({
      '80/tcp': [{ HostIp: '', HostPort: '8080' }],
      '81/tcp': [{ HostIp: '', HostPort: '8081' }],
      '53/udp': [{ HostIp: '::1', HostPort: '' }],
    });
  });

  it('fills in variables from a .env', () => {
    const values = readDotenv(`export A=1 # one\nE=\nB='$A'\nC="$A\\n"\n`, '.env', {
      valueOf: () => undefined,
      onMissing() {},
    });
    const source = { valueOf: (name: string) => values.get(name), onMissing() {} };
    expect(interpolate(`$B|$C|\${E-x}|\${E:-\${A}}|\${A:+y}|$$A`, source)).toBe('$A|1\n||1|y|$A');
  });

  it('quotes variables for each shell', () => {
    expect(['sh', 'powershell', 'cmd'].flatMap((shell) => variableLines({ A: "O'Neil" }, shell))).toEqual([
      `export A='O'\\''Neil'`,
      `$env:A = 'O''Neil'`,
      `set "A=O'Neil"`,
    ]);
  });
});

it('counts long times in weeks, months and years, as Docker does', () => {
  const days = [0, 1, 13, 14, 59, 60, 729, 730];
  expect(days.map((count) => humanDuration(count * 86_400_000)).join(', ')).toBe(
    'Less than a second, 24 hours, 13 days, 2 weeks, 8 weeks, 2 months, 24 months, 2 years',
  );
});
