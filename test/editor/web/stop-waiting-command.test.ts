import { describe, expect, it } from 'vitest';
import { Emitter } from '../../../src/base/index.ts';
import type { ShellProcess, ShellProcessOptions } from '../../../src/editor/extension/runtime/shell-process.ts';
import type { DownloadNews } from '../../../src/editor/web/offline/protocol.ts';
import type { ShellEvent, ShellRequest } from '../../../src/formats/messages/index.ts';
import { stopWaitingCommands } from '../../../src/editor/web/offline/stop-waiting-command.ts';

/** Plays events of the shell and news of the service worker, each at its second. Returns when Ctrl-C was sent. */
function play(script: string, command = 'docker run hello-world') {
  const news = new Emitter<DownloadNews>();
  const stops: [number, ShellRequest][] = [];
  let nowMs = 0;
  let shell: ShellProcessOptions = { cliPath: '', environment: {}, onEvent() {}, onBadMessage() {}, onEnd() {} };
  const start = (options: ShellProcessOptions): ShellProcess => {
    shell = options;
    return { send: (request) => stops.push([nowMs / 1000, request]), async stop() {} };
  };
  const watch = { clock: { elapsedMs: () => nowMs }, onNews: news.event, describeStop: () => 'no connection' };
  const watched = stopWaitingCommands(shell, start, watch);
  for (const step of script.split(' ')) {
    const [second, type] = step.split(':');
    nowMs = Number(second) * 1000;
    if (type === 'waiting' || type === 'arrived') news.fire(type);
    else if (type === 'keys') watched.send({ type, text: 'a' });
    else shell.onEvent({ type, command } as ShellEvent);
  }
  return stops.filter(([, request]) => request.type === 'keys' && request.text !== 'a');
}

describe('while a download waits for the connection', () => {
  it('stops a silent command once', () => {
    expect(play('0:started 1:waiting 3:waiting 5:waiting 7:waiting')).toEqual([[5, { type: 'keys', text: '\x03' }]]);
  });

  it('stops the same command when it is tried again', () => {
    expect(play('0:started 5:waiting 6:ended 25:waiting 40:started 45:waiting')).toHaveLength(2);
  });

  it('leaves a port-forward alone', () => {
    expect(play('0:started 9:waiting', 'kubectl port-forward web 8080')).toEqual([]);
  });

  it.each([
    ['prints', '0:started 1:waiting 4:output 5:waiting'],
    ['has opened an editor', '0:started 1:edit 9:waiting'],
    ['gets keys', '0:started 1:keys 9:waiting'],
    ['has ended', '0:started 1:waiting 2:ended 5:waiting'],
    ['has got its download', '0:started 1:waiting 5:arrived'],
    ['has run long before', '0:started 60:waiting 62:waiting'],
    ['has run since an earlier wait', '0:waiting 1:arrived 2:started 35:waiting'],
  ])('leaves a command alone that %s', (_, script) => {
    expect(play(script)).toEqual([]);
  });
});
