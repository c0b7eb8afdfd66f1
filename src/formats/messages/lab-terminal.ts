/*
 * The messages between a window and the process of one lab terminal. The window forks `dist/cli.js shell` with an IPC
 * channel and the flag `--window`, and first sends `start`. The process ends with the shell's exit code, or when the
 * channel closes. All paths here are the computer's own.
 */

/** Which folders a terminal shows, and which cluster its tools use. */
export interface ShellPlace {
  /** Each is shown as /workspaces/NAME. */
  readonly workspaceFolders: readonly string[];
  /** It is shown as /lessons/ID. */
  readonly lesson?: { readonly id: string; readonly folder: string };
  /** The lesson whose tab was closed. Its jobs go on until another lesson, so its folder and kubeconfig stay mounted. */
  readonly closedLesson?: ShellPlace['lesson'];
  /** In one of these folders. Default: the first workspace folder, or else the terminal's home. */
  readonly workingFolder?: string;
  /** A file, or a list of files as in KUBECONFIG. They need not exist yet. */
  readonly kubeconfig: string;
}

/** What does not change while a terminal is open. */
export interface ShellSettings {
  /** The lab's data folder. */
  readonly labFolder: string;
  /** Keeps the terminal's home folder and /tmp. Terminals with the same folder share these, and their history. */
  readonly ownFolder: string;
  readonly language: 'en' | 'ko';
  /** Stands before the prompt. Undefined in the user's own lab. */
  readonly labLabel?: string | undefined;
  /** A line that says how to get back to the user's own lab. */
  readonly wayBack?: string | undefined;
  /** True if the runtime can't start programs of the computer. The terminal's texts then offer none. */
  readonly lacksPrograms?: boolean;
  /** True if a lesson's script types here. The lab then does not keep the commands, because they are the solution. */
  readonly isScripted?: boolean;
}

/** The size of a terminal, in character cells. */
export interface ShellSize {
  readonly columns: number;
  readonly rows: number;
}

/** A file that has unsaved changes in the editor. isAutoSaved: the editor would save it by itself. */
export interface UnsavedFile {
  readonly path: string;
  readonly isAutoSaved: boolean;
}

/** What commands can ask of a window. `reset` asks the user first. `browser` opens a port of 127.0.0.1. */
export type WindowAction =
  | { readonly name: 'start' | 'stop' | 'reset' | 'graph' }
  | { readonly name: 'save'; readonly file: string }
  | { readonly name: 'browser'; readonly scheme: 'http' | 'https'; readonly port: number };

/** How a WindowAction has ended. `isDone` is false if the user has declined. */
export type WindowOutcome = { readonly isDone: boolean } | { readonly error: string };

/** A curl or wget that has ended. */
export interface ShellHttpRequest {
  /** As it was given, perhaps without a scheme. */
  readonly url: string;
  /** The value of a Host header. */
  readonly host?: string | undefined;
  /** True for a GET without credentials, cookies or other headers than Host. */
  readonly isPlainGet: boolean;
  /** The name of the pod or workload in which `kubectl exec` has run it, and its namespace if that was given. */
  readonly sender?: string | undefined;
  readonly namespace?: string | undefined;
  readonly exitCode: number;
}

/** What a window sends. */
export type ShellRequest =
  | {
      readonly type: 'start';
      readonly settings: ShellSettings;
      readonly place: ShellPlace;
      readonly size: ShellSize;
      readonly isTrusted: boolean;
    }
  /** Only before `start`: loads the tools, while the process has nothing else to do. */
  | { readonly type: 'warmUp' }
  | { readonly type: 'keys'; readonly text: string }
  | { readonly type: 'resize'; readonly size: ShellSize }
  /** Moves the shell. It takes effect at the prompt. The background jobs of another lesson are ended. */
  | { readonly type: 'enter'; readonly place: ShellPlace }
  /** Puts text at the prompt in place of what stands there. It never reaches a program: it waits for the next prompt. */
  | { readonly type: 'command'; readonly text: string; readonly runs: boolean }
  | { readonly type: 'trust'; readonly isTrusted: boolean }
  /** The whole list, at the start and after each change. */
  | { readonly type: 'unsaved'; readonly files: readonly UnsavedFile[] }
  /** Where `drydock why URL` is off, because the learner has to find the cause. `*` stands for all namespaces. */
  | { readonly type: 'hidden'; readonly namespaces: readonly string[] }
  /** The JSON of the open lesson's `LessonTask`, for `drydock why --report`. Empty outside of a lesson. */
  | { readonly type: 'lessonTask'; readonly json: string }
  /** A line to print above the prompt, such as the answer to `requested`. It is dropped while a command runs. */
  | { readonly type: 'offer'; readonly text: string }
  /** The answer to `edit`: the user has closed the file. */
  | { readonly type: 'edited'; readonly id: number }
  /** The answer to `perform`. */
  | { readonly type: 'performed'; readonly id: number; readonly outcome: WindowOutcome }
  /** Ends the process. Node.js' disconnect() can't: it never closes the channel if a message has been read in part. */
  | { readonly type: 'stop' };

/** What a terminal's process sends. */
export type ShellEvent =
  | { readonly type: 'output'; readonly text: string }
  /** The shell waits for a new command. folder: its working folder, if that is on the computer. */
  | { readonly type: 'prompt'; readonly folder?: string | undefined }
  /** `command` is the text as it was typed, without its last line break. */
  | { readonly type: 'started'; readonly command: string }
  | { readonly type: 'ended'; readonly command: string; readonly exitCode: number }
  /** In a lesson, that command has succeeded, and has taken so many rows, from its own line to the next prompt. */
  | { readonly type: 'printed'; readonly rows: number }
  /** The last request of the command that has just ended. */
  | ({ readonly type: 'requested' } & ShellHttpRequest)
  /** Open a file in the editor. With an id, answer `edited` when it is closed. */
  | { readonly type: 'edit'; readonly file: string; readonly id?: number }
  | { readonly type: 'perform'; readonly id: number; readonly action: WindowAction }
  /** A program needs a console: show the system's terminal in this folder, with these words typed. Only if trusted. */
  | { readonly type: 'console'; readonly args: readonly string[]; readonly folder: string };
