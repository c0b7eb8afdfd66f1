import { describe, expect, it } from 'vitest';
import { createBytePipe, decodeText, encodeText } from '../../../src/base/index.ts';
import { encodeDraft, encodeRemoteEdit } from '../../../src/formats/messages/index.ts';
import { createSimulatedLab, filesMount } from '../../nodes/containers/lab.ts';

/** A command on a terminal of 60 × 5, in a container that runs a script. */
async function onTerminal(command: readonly string[], script = 'sleep 1d', image = 'busybox') {
  // Loading takes real time.
  await Promise.all([
    import('../../../src/linux/commands/vi/vi.ts'),
    import('../../../src/linux/commands/top.ts'),
    import('../../../src/linux/commands/watch.ts'),
  ]);
  const lab = createSimulatedLab();
  const mounts = [filesMount('/config', { a: 'one\n' })];
  const { id } = await lab.run({ image, command: ['sh', '-c', script], mounts, cpuLimitCores: 0.05 });
  await lab.clock.advance(2000);
  const input = createBytePipe();
  let seen = '';
  const stdout = { write: async (chunk: Uint8Array) => void (seen += decodeText(chunk)), end() {}, abort() {} };
  const onResize = (listener: (size: { columns: number; rows: number }) => void) => listener({ columns: 60, rows: 5 });
  const code = lab.runtime.exec(id, command, { stdin: input.reader, stdout, tty: true, onResize });
  await expect.poll(() => lab.clock.advance(seen === '' ? 10 : 0).then(() => seen), { timeout: 30_000 }).not.toBe('');
  return {
    code,
    files: lab.containerOf(id).system.files,
    read: (path: string) => decodeText(lab.containerOf(id).system.files.readFile(path)),
    /** Returns what the terminal has got since the last call. */
    async type(keys: string, waitMs = 500) {
      await input.writer.write(encodeText(keys));
      await lab.clock.advance(waitMs);
      const text = seen;
      seen = '';
      return text;
    },
  };
}

describe('vi', () => {
  it('reads ~/.vimrc, names its first bad line, and skips blocks of Vim script', async () => {
    const vimrc =
      '" mine\nsyntax on\nset hls et\nif 0\nset noet\nendif\nau FileType yaml setl ts=2\nau FileType go set ts=4';
    const user = await onTerminal(['vi', '/f.yml'], `echo '${vimrc}' > ~/.vimrc; sleep 1d`);
    expect(await user.type('\f')).toContain(".vimrc line 4: This lab's vi does not have ':if 0'");
    await user.type('i\ta\x1bZZ');
    expect(user.read('/f.yml')).toBe('  a\n');
  });

  it.each([
    'if 0\nendif " a comment\nset et ts=2',
    'if 0 |  syntax on |  en\nset et ts=2',
    'set et ts=2\n:if 0\nset noet\n:endif',
    'set et ts=2\nfunct! A()\nif 0\nendif\nset noet\nendf',
    '" a | if b\nset et ts=2',
    'set tw=80 mouse-=a et ts=2',
    'set lcs=tab:\\\\|\\\\ ,eol:$ et ts=2',
    'set et\n  \\\\ ts=2',
    `\\xff\\xfe${'set et ts=2\r\n'.replace(/./gs, '$&\\x00')}`,
  ])('takes the options from the vimrc %j', async (vimrc) => {
    const user = await onTerminal(['vi', '/f'], `printf '${vimrc}' > ~/.vimrc; sleep 1d`);
    await user.type('i\ta\x1bZZ');
    expect(user.read('/f')).toBe('  a\n');
  });

  it('says that ~/.vimrc is too large, and takes no part of it', async () => {
    const user = await onTerminal(['vi', '/f'], "yes 'set et' | head -n 10000 > ~/.vimrc; sleep 1d");
    expect(await user.type('\f')).toContain('.vimrc: not read, because it is larger than 64 KiB');
    await user.type('i\ta\x1bZZ');
    expect(user.read('/f')).toBe('\ta\n');
  });

  it('lets ~/.vimrc neither edit nor write', async () => {
    const user = await onTerminal(['vi', '/f'], "echo 'norm ix\nau FileType * sil! w /other' > ~/.vimrc; sleep 1d");
    await user.type(':wq\r');
    expect([user.read('/f'), user.files.find('/other')]).toEqual(['', undefined]);
  });

  it.each(['i', ''])('takes pasted YAML as it is, after the keys %j', async (keys) => {
    const user = await onTerminal(['vi', '-c', 'set ai et', '/f']);
    await user.type(`${keys}\x1b[200~data:\r  인사: |\r    \t안녕\r\nb: 1\x1b[2`);
    await user.type('01~\x1bZZ');
    expect(user.read('/f')).toBe('data:\n  인사: |\n    \t안녕\nb: 1\n');
  });

  it.each(['qqlh@qq@q', '999999/\\(a*\\)*$\r', ':g/^/norm 999999*\r'])('lets Ctrl-C stop %j', async (keys) => {
    const user = await onTerminal(['vi', '/f'], `echo ${'a'.repeat(40)} > /f; sleep 1d`);
    await user.type(keys, 1);
    expect(await user.type('\x03')).toContain('Interrupted');
    await user.type(':cq\r');
    expect(await user.code).toBe(1);
  });

  it('reads and opens files, writes a range, and changes line ends', async () => {
    const user = await onTerminal(['vi', '+/a', '/f'], "printf 'a1\\r\\na2\\r\\n' > /f; sleep 1d");
    expect(await user.type(':r /none\r')).toContain('No such file');
    await user.type('x:e!\r:r /config/a\r:set ff=unix\r:2,3w %.part\r:x\r');
    expect([user.read('/f'), user.read('/f.part')]).toEqual(['a1\none\na2\n', 'one\na2\n']);
  });

  it('draws what has changed, says why it cannot save, and saves elsewhere', async () => {
    const user = await onTerminal(['vi', '/config/a']);
    await user.type('A');
    const draft = encodeRemoteEdit('begin') + encodeDraft('/config/a', encodeText('one한\n'));
    expect((await user.type('한')).replace(draft, '')).toBe(
      '\x1b[1;1Hone한\x1b[K\x1b[5;1H-- INSERT -- /config/a [Modified] 1/1\x1b[K\x1b[1;6H',
    );
    expect(await user.type('\x1b:q\r')).toContain('No write since last change');
    expect(await user.type(':wq\r')).toContain("'/config/a' Read-only file system");
    await user.type(':wq /tmp/b\r');
    expect([await user.code, user.read('/tmp/b')]).toEqual([0, 'one한\n']);
  });

  const latin1 = (text: string) => Buffer.from(text, 'latin1');
  const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
  const fileWith = (bytes: Buffer) => `echo '${bytes.toString('base64')}' | base64 -d >/f; sleep 1d`;

  it.each([
    ['CRLF', latin1('a\r\nb\r\n'), latin1('<a>\r\nc\r\nb\r\n')],
    ['mixed line ends', latin1('a\nb\r\n'), latin1('<a>\nc\nb\r\n')],
    ['a byte order mark', Buffer.from('\ufeff한\n'), Buffer.from('\ufeff<한>\nc\n')],
    ['UTF-16', utf16('한😀\r\n'), utf16('<한😀>\r\nc\r\n')],
    ['big-endian UTF-16', utf16('한\n').swap16(), utf16('<한>\nc\n').swap16()],
    ['CP949', latin1('\xc7\xd1\xb1\xdb\n'), latin1('<\xc7\xd1\xb1\xdb>\nc\n')],
  ])('keeps %s', async (_, before, after) => {
    const user = await onTerminal(['vi', '/f'], fileWith(before));
    await user.type('0i<\x03A>\rc\x03:wq\r');
    expect([await user.code, Buffer.from(user.files.readFile('/f'))]).toEqual([0, after]);
  });

  it.each([
    ["can't write binary files", latin1('a\0\n\0')],
    ['the file is not UTF-8', latin1('\xc7\xd1\n')],
  ])('refuses to save: %s', async (reason, bytes) => {
    const user = await onTerminal(['vi', '/f'], fileWith(bytes));
    expect(await user.type('A글\x03:wq!\r')).toContain(reason);
    expect(Buffer.from(user.files.readFile('/f'))).toEqual(bytes);
  });

  it.each([
    ['File has changed since it was read', '/f', 'new\n', 0o644],
    ['File exists', '/other', 'other\n', 0o644],
    ['File is read-only', '/f', 'old\n', 0o444],
  ])('asks before it overwrites: %s', async (question, path, content, mode) => {
    const user = await onTerminal(['vi', '/f'], fileWith(latin1('old\n')));
    user.files.writeFile(path, encodeText(content));
    user.files.changeMode(path, mode);
    expect(await user.type(`x:wq ${path}\r`)).toContain(`${question} (add ! to override)`);
    expect(user.read(path)).toBe(content);
    await user.type(`:wq! ${path}\r`);
    expect([await user.code, user.read(path)]).toEqual([0, 'ld\n']);
  });

  it('starts at the given line, and does not take a copy for the saved file', async () => {
    const user = await onTerminal(['vi', '+2', '/f'], fileWith(latin1('\nb\n')));
    expect(await user.type('dd:w /copy\r:q\r')).toContain('No write since last change');
    expect(user.read('/copy')).toBe('\n');
  });
});

it('top shows the process that is busy first, and ends with q', async () => {
  const user = await onTerminal(['top', '-d', '10'], 'sh -c "while :; do :; done" & wait');
  await user.type('');
  expect((await user.type('', 10_000)).split('\r\n').slice(1, 3)).toEqual([
    '  PID  PPID USER     STAT      RES  %CPU COMMAND',
    expect.stringMatching(/^ +\d +\d root +R +1024K +5% sh -c while/),
  ]);
  await user.type('q');
  expect(await user.code).toBe(0);
});

it('watch runs a command again and again, until Ctrl-C', async () => {
  const user = await onTerminal(['watch', '-n', '5', 'echo x >> /f; wc -l < /f']);
  await user.type('');
  expect((await user.type('', 5000)).replace(/:\d\d\r/, '\r')).toBe(
    '\x1b[H\x1b[JEvery 5.0s: echo x >> /f; wc -l < /f     2026-01-01 00:00\r\n\r\n2\r\n',
  );
  await user.type('\x03');
  expect(await user.code).toBe(130);
});

it('watch marks differences, shows only what fits, and ends when the output changes', async () => {
  const user = await onTerminal(
    ['watch', '-tgd', '--interval=5', '-x', 'sh', '-c', 'echo x >> /f; echo n$(wc -l < /f); seq 999'],
    undefined,
    'ubuntu',
  );
  await user.type('');
  const screen = await user.type('', 6000);
  expect(screen).toMatch(/\x1b\[Jn\x1b\[7m2\x1b\[27m\r\n(?:\d\d?\r\n)+$/);
  expect(await user.code).toBe(0);
});

it('sends the output of nohup to a file instead of the terminal', async () => {
  await import('../../../src/linux/commands/nohup.ts');
  const terminal = await onTerminal(['nohup', 'sh', '-c', 'cat; echo out; echo error >&2']);
  expect(await terminal.type('')).toBe('nohup: appending output to nohup.out\r\n');
  expect([await terminal.code, terminal.read('/nohup.out')]).toEqual([0, 'out\nerror\n']);
});
