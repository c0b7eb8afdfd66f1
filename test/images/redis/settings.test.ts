import { describe, expect, it } from 'vitest';
import { createSimulatedLab, filesMount, readText } from '../../nodes/containers/lab.ts';

const helpers = `exec 2>&1
serve() { redis-server --logfile /dev/null "$@" & sleep 0.1; }
ask() { printf '%s\\n' "$@" | redis-cli -p \${port:-6379} | grep .; }
`;

/** Runs a script in Redis' image, in virtual time. Resolves with its lines. */
async function play(script: string, config = '', image = 'redis:7.0'): Promise<string[]> {
  const lab = createSimulatedLab();
  const mounts = [filesMount('/in', { 'redis.conf': config })];
  const { id, sandbox } = await lab.run({ image, command: ['bash', '-c', helpers + script], mounts });
  await lab.clock.advance(20_000);
  const log = await readText(lab.runtime.readLog(id, { follow: false, timestamps: false }));
  await lab.runtime.removePodSandbox(sandbox.id);
  return log.split('\n').filter((line) => line !== '' && !line.includes('Redis is starting'));
}

describe('the configuration of Redis', () => {
  it.each([
    ['8', 'max-memory-policy noeviction', 'Bad directive or wrong number of arguments'],
    ['6.2', 'enable-debug-command no', 'Bad directive or wrong number of arguments'],
    ['7.0', 'cluster-nonsense yes', 'Bad directive or wrong number of arguments'],
    ['7.0', 'loglevel nothing', 'argument(s) must be one of the following: debug, verbose, notice, warning'],
    ['7.0', 'maxmemory-samples many', "argument couldn't be parsed into an integer"],
    ['7.0', 'rename-command FLUSHAL ""', 'No such command in rename-command'],
    ['7.0', 'rename-command GET set', 'Target command name already exists'],
    ['7.0', 'maxmemory-clients 5%', "this lab's redis does not have 'maxmemory-clients'"],
    ['7.0', 'user default off', "this lab's redis does not have 'user'"],
    ['8', 'loadmodule /own.so', "this lab's redis does not have 'loadmodule'"],
  ])('stops version %s at `%s`', async (version, line, reason) => {
    const lines = await play('redis-server /in/redis.conf; echo $?', `# first\n${line}\n`, `redis:${version}`);
    expect(lines.slice(1)).toEqual(['Reading the configuration file, at line 2', `>>> '${line}'`, reason, '1']);
  });

  it.each([
    ['4', 'slave-read-only yes\nhash-max-ziplist-entries 8\nsave 900 1\nsave 60 5'],
    ['6.2', 'gopher-enabled no\nlua-time-limit 1\ntls-port 0\ncluster-enabled no\naclfile ""'],
    ['8', 'locale-collate ""\nio-threads-do-reads yes\nloadmodule /modules/rejson.so\nsearch-timeout 1'],
  ])('starts version %s with its own names', async (version, config) => {
    expect(
      await play('redis-server /in/redis.conf >/dev/null & sleep 1; ask ping', config, `redis:${version}`),
    ).toEqual(['PONG']);
  });

  it('reads a name with its value in one argument, and an empty `--save`', async () => {
    const script =
      "serve --save --appendonly no '--requirepass a' --masterauth --b; ask 'auth a' 'config get masterauth' 'config get save'";
    expect(await play(script)).toEqual(['OK', 'masterauth', '--b', 'save']);
  });

  it('does not turn on appendonly if its file cannot be written', async () => {
    expect(await play("serve --dir /in; ask 'config set appendonly yes' 'config get appendonly'")).toEqual([
      expect.stringContaining('Unable to turn on AOF'),
      'appendonly',
      'no',
    ]);
  });

  it('refuses by name what CONFIG SET can change only in the original', async () => {
    expect(await play("serve; ask 'config set port 1' 'config set tls-replication yes'")).toEqual([
      expect.stringContaining("this lab's redis can't change 'port'"),
      expect.stringContaining("this lab's redis does not have 'tls-replication'"),
    ]);
  });

  it('logs to its file, from its level on', async () => {
    const script =
      'redis-server --logfile log --loglevel warning --save "" & sleep 1; kill $!; wait; cut -d" " -f6- log';
    expect(await play(script)).toEqual(['# User requested shutdown...', '# Redis is now ready to exit, bye bye...']);
  });
});

describe('the guards of Redis', () => {
  it('limits clients, and closes idle ones but no subscribers', async () => {
    const script = `serve --maxclients 2 --timeout 2
redis-cli subscribe a >/dev/null & (sleep 5; echo ping) | redis-cli & sleep 1
ask ping; sleep 3; ask 'publish a b'; sleep 2`;
    expect(await play(script)).toEqual([
      'ERR max number of clients reached',
      '1',
      'Error: Server closed the connection',
    ]);
  });

  it('closes a client whose answer is over its limit', async () => {
    const script = `serve --client-output-buffer-limit normal 5kb 0 0; ask "set a $(printf %09000d 1)"; redis-cli get a`;
    expect(await play(script)).toEqual(['OK', 'Error: Server closed the connection']);
  });

  it('keeps the stored keys of a database that `databases` hides', async () => {
    const script = `serve --databases 32; ask 'select 20' 'set a 1' shutdown 2>/dev/null; wait
serve --databases 1; ask 'select 1' shutdown 2>/dev/null; wait
serve --databases 32; ask 'select 20' 'get a'`;
    expect((await play(script)).filter((line) => !line.startsWith('Error'))).toEqual([
      'OK',
      'OK',
      'ERR DB index is out of range',
      'OK',
      '1',
    ]);
  });

  it('writes only while a replica answers, and a replica reads only while its master does', async () => {
    const script = `serve --save '' --min-replicas-to-write 1 --min-replicas-max-lag 2; master=$!
serve --port 7000 --replicaof localhost 6379 --replica-serve-stale-data no --replica-announce-ip copy
sleep 5; ask 'set a 1'; ask 'info replication' | grep -o 'ip=.*online'
(echo sync; sleep 9) | redis-cli > /dev/null & sleep 1; ask 'config set min-replicas-to-write 2' 'set a 3'
sleep 4; ask 'set a 9'
kill $master; sleep 1; port=7000 ask 'get a' 'config set replica-serve-stale-data yes replica-read-only no' 'incr a'`;
    expect((await play(script)).map((line) => line.split(' ')[0])).toEqual([
      'OK',
      'ip=copy,port=7000,state=online',
      'OK',
      'OK',
      'NOREPLICAS',
      'MASTERDOWN',
      'OK',
      '4',
    ]);
  });

  it('opens a cut-off append-only file only with aof-load-truncated', async () => {
    const script = `serve --appendonly yes; ask 'set a 1' 'set b 2'; kill $!; wait; truncate -s -3 appendonly.aof
serve --appendonly yes --aof-load-truncated no; wait $!; echo $?
serve --appendonly yes; ask 'exists a b'`;
    expect((await play(script)).slice(2)).toEqual([expect.stringContaining('Unexpected end of file'), '1', '1']);
  });

  it('announces a key that expires although nobody reads it', async () => {
    const script = `serve --notify-keyspace-events Kx; redis-cli subscribe __keyspace@0__:a > heard & sleep 1
ask 'set a 1 ex 2'; sleep 1.9; tail -1 heard; sleep 0.3; tail -1 heard`;
    expect(await play(script)).toEqual(['OK', '1', 'expired']);
  });
});

describe('the keys of Redis', () => {
  /** `read` is read all the time, `asked` gets only EXISTS, `often` is read only at first, and `lasting` lives longest. */
  it.each([
    ['allkeys-lru', 'read'],
    ['allkeys-lfu', 'often read'],
    ['volatile-lru', 'plain read'],
    ['volatile-ttl', 'lasting plain'],
    ['allkeys-lrm', ''],
  ])('%s keeps: %s', async (policy, kept) => {
    const script = `serve --maxmemory 8kb --maxmemory-policy ${policy}
{ printf 'set %s 1 ex 100\\n' read asked often; echo set lasting 1 ex 900; echo set plain 1; echo get often
  for n in $(seq 60); do echo set k$n 1 ex 500; echo get read; echo exists asked; done; } | redis-cli | grep OOM
echo left $(redis-cli keys '[^k]*' | sort)`;
    expect(await play(script, '', 'redis:8.6')).toEqual([`left ${kept}`.trim()]);
  });

  it('are scanned in pages, unless a small collection is packed', async () => {
    const script = `serve; all=$(seq -f m%g 130)
ask "mset $(echo $all)" "sadd s $(echo $all)" "hset h $(echo $all)" "zadd z $(printf '1 %s ' $all)" > /dev/null
for scan in scan 'sscan s' 'hscan h' 'zscan z'; do redis-cli $scan 0 | head -1 | sed 's/^[1-9].*/more/'; done
redis-cli --scan --pattern 'm*' | sort -u | wc -l`;
    expect(await play(script)).toEqual(['more', 'more', '0', 'more', '65']);
  });
});
