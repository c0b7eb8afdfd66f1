import { once } from 'node:events';
import { createBytePipe, type Disposable, encodeText, loadStrings, type Strings } from '../../base/index.ts';
import type { ShellEvent, ShellHttpRequest, ShellRequest, WindowOutcome } from '../../formats/messages/index.ts';
import type { Terminal } from '../../linux/kernel/index.ts';
import { realClock } from '../../platform/real/index.ts';
import { LabTerminal } from './lab-terminal.ts';
import { LessonHints } from './lesson-hints.ts';
import { PacedScreen } from './paced-screen.ts';
import { type ToolThread, startWorkerThread } from './tools/tool-pool.ts';

/** The shell of one of a window's terminals. */
export interface WindowShell extends Disposable {
  receive(request: ShellRequest): void;
  /** Resolves with the exit code, after the last output was posted. */
  readonly exited: Promise<number>;
}

/** Runs the lab's terminal for the window that has started this process. Resolves with the shell's exit code. */
export async function serveWindow(): Promise<number> {
  const requests: ShellRequest[] = [];
  let onRequest = (request: ShellRequest): void => void requests.push(request);
  process.on('message', (request: ShellRequest) => (request.type === 'stop' ? process.exit(0) : onRequest(request)));
  process.on('disconnect', () => process.exit(0));
  process.on('SIGTERM', () => process.exit(143)); // unlike the default, this ends the computer's programs too
  await once(process, 'message');
  const threads: ToolThread[] = [];
  if (requests[0]?.type === 'warmUp') {
    requests.shift();
    threads.push(startWorkerThread());
    if (requests.length === 0) await once(process, 'message');
  }
  const start = requests.shift();
  if (start?.type !== 'start') throw new Error('the first message must be "start"');

  let sent = Promise.resolve();
  const post = (event: ShellEvent): void => {
    sent = new Promise((resolve) => process.send?.(event, () => resolve()));
  };
  const shell = startWindowShell(
    start,
    await loadStrings(start.settings.language),
    post,
    () => threads.pop() ?? startWorkerThread(),
  );
  onRequest = shell.receive;
  for (const request of requests) onRequest(request);
  const exitCode = await shell.exited;
  await sent;
  return exitCode;
}

/** Starts an interactive shell that takes a window's requests, and posts events to it. */
export function startWindowShell(
  start: Extract<ShellRequest, { type: 'start' }>,
  strings: Strings,
  post: (event: ShellEvent) => void,
  startToolThread?: () => ToolThread,
): WindowShell {
  const screen = new PacedScreen(realClock, (text) => post({ type: 'output', text }));
  const send = (event: ShellEvent): void => {
    screen.flush(); // an event comes after the output that has led to it
    post(event);
  };
  const edits = new Map<number, () => void>();
  let lastEditId = 0;
  const actions = new Map<number, (outcome: WindowOutcome) => void>();
  let lastActionId = 0;
  let lastRequest: ShellHttpRequest | undefined;
  let isAtPrompt = false;
  const lab = new LabTerminal({
    ...start,
    strings,
    screen,
    startToolThread,
    window: {
      open: (file) => send({ type: 'edit', file }),
      edit: (file) =>
        new Promise((resolve) => {
          edits.set(++lastEditId, resolve);
          send({ type: 'edit', file, id: lastEditId });
        }),
      showConsole: (args, folder) => send({ type: 'console', args, folder }),
      noteRequest: (request) => (lastRequest = request),
      perform: (action) =>
        new Promise((resolve) => {
          actions.set(++lastActionId, resolve);
          send({ type: 'perform', id: lastActionId, action });
        }),
    },
  });
  lab.terminal.resize(start.size);
  const hints = new LessonHints(lab.terminal, lab.t, realClock);
  const keys = createBytePipe();
  void lab.terminal.feedFrom(keys.reader);
  const ended = lab.runInteractive(lab.terminal.openStreams(), {
    onPrompt: () => {
      if (!isAtPrompt && lastRequest !== undefined) send({ type: 'requested', ...lastRequest });
      isAtPrompt = true;
      send({ type: 'prompt', folder: lab.folderOnComputer });
    },
    onStart: (command) => {
      [isAtPrompt, lastRequest] = [false, undefined];
      lab.commandLine = command;
      lab.unsavedFiles.startCommand();
      if (lab.isInLesson) hints.startCommand();
      send({ type: 'started', command });
    },
    onEnd: (command, exitCode) => {
      send({ type: 'ended', command, exitCode });
      hints.endCommand();
      if (lab.isInLesson && exitCode === 0) send({ type: 'printed', rows: rowsOfCommand(lab.terminal) });
    },
  });
  const receive = (request: ShellRequest): void => {
    if (request.type === 'keys') {
      hints.noteKeys(request.text);
      void keys.writer.write(encodeText(request.text));
    } else if (request.type === 'resize') lab.terminal.resize(request.size);
    else if (request.type === 'enter') lab.enter(request.place);
    else if (request.type === 'command') lab.typeAtPrompt(request.text, request.runs);
    else if (request.type === 'trust') lab.isTrusted = request.isTrusted;
    else if (request.type === 'hidden') lab.hiddenNamespaces = request.namespaces;
    else if (request.type === 'lessonTask') lab.lessonTask = request.json;
    else if (request.type === 'offer' && isAtPrompt) lab.printHint(request.text);
    else if (request.type === 'unsaved') lab.unsavedFiles.update(request.files);
    else if (request.type === 'edited') {
      edits.get(request.id)?.();
      edits.delete(request.id);
    } else if (request.type === 'performed') {
      actions.get(request.id)?.(request.outcome);
      actions.delete(request.id);
    }
  };
  return { receive, exited: ended.finally(() => screen.flush()), dispose: lab.dispose };
}

/** The rows from a command's line to the next prompt, including both. `LessonHints` has begun the count below that line. */
const rowsOfCommand = ({ screen }: Terminal): number => screen.row + Number(!screen.isRowEmpty) + 2;
