import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { filesMount, logHas } from '../../nodes/containers/lab.ts';
import { usePython } from './python-lab.ts';

const { lab, run, shell } = usePython();

describe('python', () => {
  it('has the standard library, on the files, network and processes of its container', async () => {
    const library = readFileSync(new URL('library.py', import.meta.url), 'utf8');
    const sh = await shell({ mounts: [filesMount('/app', { 'library.py': library })] });
    expect(await sh('python /app/library.py')).toMatch(/^\.{16}\n-+\nRan 16 tests in .*\n\nOK\n$/);
  });

  it("says which version runs, prefers the program's own modules, and shows only its frames", async () => {
    const files = { 'app.py': 'import secrets\n', 'secrets.py': 'import os\nos.environ["PASSWORD"]\n' };
    const { id } = await run({
      image: 'python:3.11.6',
      command: ['python', '/app/app.py'],
      mounts: [filesMount('/app', files)],
    });
    expect(await lab.exit(id)).toBe(1);
    expect((await lab.log(id)).replace(/line \d+, in __getitem__/, 'line N, in __getitem__')).toBe(
      `drydock: Python 3.14.2 runs instead of 3.11.6. The lab has only this version. On a real cluster this would fail if the code needs a newer Python than 3.11.
Traceback (most recent call last):
  File "/app/app.py", line 1, in <module>
    import secrets
  File "/app/secrets.py", line 2, in <module>
    os.environ["PASSWORD"]
    ~~~~~~~~~~^^^^^^^^^^^^
  File "<frozen os>", line N, in __getitem__
KeyError: 'PASSWORD'
`,
    );
  });

  it("listens only on the address that it names, and writes with its user's rights", async () => {
    const program = `import errno, socket
server = socket.create_server((socket.gethostname(), 80))
socket.create_connection((socket.gethostname(), 80))
for act in lambda: socket.create_connection(("localhost", 80)), lambda: socket.socket().bind(("10.244.9.9", 81)), lambda: open("/x", "w"):
    try: act()
    except OSError as error: print(errno.errorcode[error.errno])`;
    const { id } = await run({
      image: 'python:3.14',
      command: ['python', '-c', program],
      runAs: { uid: 1000, groups: [] },
    });
    await lab.exit(id);
    expect(await lab.log(id)).toBe('ECONNREFUSED\nEADDRNOTAVAIL\nEACCES\n');
  });

  it('handles a signal while it computes, and can become another program', async () => {
    const program = `import os, signal
signal.signal(signal.SIGTERM, lambda *_: os.execlp("sh", "sh", "-c", "echo $$ bye; exit 7"))
print("ready", flush=True)
while True: pass`;
    const { id } = await run({ image: 'python:3.14', command: ['python', '-c', program] });
    await logHas(lab, id, 'ready');
    lab.containerOf(id).signal('TERM');
    expect(await lab.exit(id)).toBe(7);
    expect(await lab.log(id)).toBe('ready\n1 bye\n');
  });

  it('is killed at its memory limit, which does not count the interpreter', async () => {
    const program = 'a = bytearray(20 << 20); print("fits", flush=True); b = bytearray(100 << 20)';
    const { id } = await run({
      image: 'python:3.14',
      command: ['python', '-c', program],
      memoryLimitBytes: 64 * 2 ** 20,
    });
    expect(await lab.exit(id)).toBe(137);
    expect(lab.runtime.containerStatus(id)?.reason).toBe('OOMKilled');
    expect(await lab.log(id)).toBe('fits\n');
  });

  it('takes only the input that it reads', async () => {
    const sh = await shell();
    const program = `import os, select, subprocess
select.select([0], [], []); print(os.read(0, 2), flush=True); subprocess.run(["sh", "-c", "read x; echo $x"])`;
    expect(await sh(`printf 'abc\\nrest\\n' | { python -c '${program}'; cat; }`)).toBe("b'ab'\nc\nrest\n");
  });

  it("has Linux's numbers for errors", async () => {
    const sh = await shell();
    const program = `import errno, os, socket
for work in lambda: open("/none"), lambda: os.rmdir("/usr"), lambda: socket.create_connection(("127.0.0.1", 1)):
    try: work()
    except OSError as error: print(type(error).__name__, error.errno, error)
print(errno.EEXIST, errno.errorcode[11], os.strerror(13), repr(OSError(2, "a")), repr(OSError(44, "b")))`;
    expect(await sh(`python -c '${program}'`)).toBe(`FileNotFoundError 2 [Errno 2] No such file or directory: '/none'
OSError 39 [Errno 39] Directory not empty: '/usr'
ConnectionRefusedError 111 [Errno 111] Connection refused
17 EAGAIN Permission denied FileNotFoundError(2, 'a') OSError(44, 'b')
`);
  });

  it('does not install psycopg2 without the tools that build it', async () => {
    const sh = await shell();
    expect(await sh('pip install psycopg2; echo $?')).toMatch(/Error: pg_config executable not found\.\n.*\n1\n$/);
  });

  it('refuses Python 2 by name', async () => {
    const { id } = await run({ image: 'python:2.7', command: ['python', '-V'] });
    expect(await lab.exit(id)).toBe(126);
    expect(await lab.log(id)).toBe("python: Python 2 can't run in this lab. Use an image such as python:3.13\n");
  });
});
