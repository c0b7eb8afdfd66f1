import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseUpOptions, UsageError } from '../../../src/lab/cli/options.ts';

describe('the flags of the audit log', () => {
  it('name files relative to where the user stands', () => {
    const { auditPolicyFile, auditLogFile } = parseUpOptions([
      '--audit-policy-file',
      'policy.yaml',
      '--audit-log-path',
      '/var/log/audit.log',
    ]);
    expect([auditPolicyFile, auditLogFile]).toEqual([path.resolve('policy.yaml'), '/var/log/audit.log']);
    expect(parseUpOptions([]).auditPolicyFile).toBeUndefined();
  });

  it('make no sense without a policy', () => {
    expect(() => parseUpOptions(['--audit-log-path', 'x'])).toThrow(
      new UsageError('--audit-log-path needs --audit-policy-file'),
    );
  });
});

describe('the flags of a real etcd', () => {
  it('take a list of URLs, and then no nodes too', () => {
    const { etcd, nodes } = parseUpOptions([
      '--etcd-servers=https://a:1,http://[::1]:2',
      '--etcd-cafile=ca',
      '--nodes=0',
    ]);
    expect([etcd, nodes]).toEqual([{ servers: ['https://a:1', 'http://[::1]:2'], caFile: path.resolve('ca') }, 0]);
  });

  it.each([
    ['--etcd-servers=a:2379', '--etcd-servers takes URLs such as https://127.0.0.1:2379, not "a:2379"'],
    ['--etcd-cafile=ca', '--etcd-cafile, --etcd-certfile and --etcd-keyfile need --etcd-servers'],
    ['--etcd-servers=https://a --etcd-keyfile=k', '--etcd-certfile and --etcd-keyfile need each other'],
    [
      '--encryption-provider-config-automatic-reload=true',
      '--encryption-provider-config-automatic-reload is not supported: the file is read at the start. Start the lab again after a change',
    ],
    ['--data-dir=', '--data-dir takes a path, not an empty string'],
    ['--nodes=0', '--nodes takes a number from 1 to 5000, not "0"'],
  ])('%s is refused', (flags, message) => {
    expect(() => parseUpOptions(flags.split(' '))).toThrow(new UsageError(message));
  });
});
