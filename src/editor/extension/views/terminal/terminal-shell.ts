import { existsSync } from 'node:fs';
import path from 'node:path';
import { etcdVariables } from '../../../../base/index.ts';

/** How to start a Drydock terminal. VS Code decides everything that is missing here. */
export interface TerminalShell {
  readonly shellPath?: string;
  readonly shellArgs?: readonly string[] | string;
  readonly env: Readonly<Record<string, string>>;
}

export interface TerminalShellOptions {
  readonly platform: NodeJS.Platform;
  /** The shell that VS Code would start. */
  readonly defaultShell: string;
  /** True to start a shell that does not read the user's profile. */
  readonly plain: boolean;
  /** The environment variables that terminals start with. */
  readonly inherited: Readonly<Record<string, string | undefined>>;
  /** The folder with our kubectl, helm, docker and etcdctl, which is a copy of media/terminal. */
  readonly bin: string;
  /** The folder with our bundled programs. */
  readonly programs: string;
  /** The lab's kubeconfig, or a list of several as in KUBECONFIG. */
  readonly kubeconfig: string;
  /** The path of VS Code's own runtime. */
  readonly node: string;
  /** The path of the user's own kubectl. Undefined: the built-in one is used. */
  readonly kubectl: string | undefined;
  /** The path of the user's own docker. Undefined: the built-in one is used. */
  readonly docker?: string | undefined;
  /** The path of the user's own helm. Undefined: the built-in one is used. */
  readonly helm?: string | undefined;
  /** The path of the user's own etcdctl. Undefined: the built-in one is used. */
  readonly etcdctl?: string | undefined;
  /** The lab's folder, and the addresses that its etcd has now. */
  readonly etcd: { readonly labFolder: string; readonly endpoints: string };
  /** Stands before the prompt. Undefined in the user's own lab. */
  readonly labLabel?: string | undefined;
  /** `kubectl edit` finds the window through this socket. */
  readonly editorSocket: string;
  /** The shell creates this file when `kubectl` is certainly ours. */
  readonly readyFile: string;
  /** The folder of VS Code's installation. Undefined: PowerShell does not load VS Code's shell integration. */
  readonly appRoot?: string | undefined;
}

/** Shells in which our kubectl can stay first, even if the user's profile changes the PATH. */
const posixShells = new Set(['bash', 'zsh', 'fish', 'sh', 'dash', 'ash', 'ksh']);

/** PowerShell runs this after the profile. It removes the alias curl, which is another program. */
const powershellStart = [
  'Remove-Item Alias:kubectl, Function:kubectl, Alias:etcdctl, Function:etcdctl, Alias:curl -Force -ErrorAction SilentlyContinue',
  'Remove-Item Alias:docker, Function:docker, Alias:docker-compose, Function:docker-compose, Alias:helm, Function:helm -Force -ErrorAction SilentlyContinue',
  "$env:Path = $env:DRYDOCK_BIN + ';' + $env:Path",
  '$env:KUBECONFIG = $env:DRYDOCK_KUBECONFIG',
  "if ($env:NO_PROXY -notlike '*localhost*') { $env:NO_PROXY += ',localhost,127.0.0.1' }",
  // the default prompt shows the whole path, which is very long for a lesson's folder
  "if ($function:prompt -like '*SessionState.Path*') { function global:prompt { 'PS ' + (Split-Path -Leaf $PWD) + '> ' } }",
  "if ($env:DRYDOCK_LAB_LABEL) { $global:DrydockPrompt = $function:prompt; function global:prompt { $text = & $global:DrydockPrompt; $env:DRYDOCK_LAB_LABEL + ' ' + $text } }",
  // VS Code does not inject its shell integration beside -Command. The script wraps the prompt, so it comes after ours.
  // As in VS Code, an execution policy may refuse it.
  'if ($env:DRYDOCK_SHELL_INTEGRATION) { try { . $env:DRYDOCK_SHELL_INTEGRATION } catch {} }',
  '$null > $env:DRYDOCK_READY',
].join('; ');

/**
 * Returns a shell whose kubectl uses the lab's cluster. This is the user's own shell if we support it, and otherwise
 * the system's. For example, WSL has its own network and does not get these environment variables.
 */
export function terminalShell(options: TerminalShellOptions): TerminalShell {
  const { platform, defaultShell, plain, inherited, bin, etcd } = options;
  const windows = platform === 'win32';
  const pathName = Object.keys(inherited).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
  const env: Record<string, string> = {
    [pathName]: `${bin}${windows ? ';' : ':'}${inherited[pathName] ?? ''}`,
    KUBECONFIG: options.kubeconfig,
    DRYDOCK_KUBECONFIG: options.kubeconfig,
    DRYDOCK_USER_KUBECONFIG: inherited['DRYDOCK_USER_KUBECONFIG'] ?? inherited['KUBECONFIG'] ?? '',
    DRYDOCK_BIN: bin,
    DRYDOCK_PROGRAMS: options.programs,
    DRYDOCK_NODE: options.node,
    DRYDOCK_KUBECTL: options.kubectl ?? '',
    DRYDOCK_DOCKER: options.docker ?? '',
    DRYDOCK_HELM: options.helm ?? '',
    DRYDOCK_ETCDCTL: options.etcdctl ?? '',
    DRYDOCK_LAB: etcd.labFolder,
    DRYDOCK_LAB_LABEL: options.labLabel ?? '',
    // for an etcdctl that is started by its path
    ...etcdVariables(etcd.labFolder, etcd.endpoints),
    DRYDOCK_EDITOR: options.editorSocket,
    DRYDOCK_READY: options.readyFile,
    // otherwise curl would use a proxy even for this machine
    ...Object.fromEntries(proxyExceptions(inherited, windows)),
    PROMPT_COMMAND: '. "$DRYDOCK_BIN/before-prompt.sh"', // bash
    PROMPT_DIRTRIM: '2', // the full path of a lesson's folder is too long for a prompt
  };
  if (windows && isCmd(defaultShell) && options.labLabel !== undefined)
    env['PROMPT'] = `${options.labLabel} ${inherited['PROMPT'] ?? '$P$G'}`;
  if (windows)
    return { ...windowsShell(options), env: { ...env, ...(usesPowershell(options) ? powershellEnv(options) : {}) } };
  env['ENV'] = `${bin}/before-prompt.sh`; // sh and similar shells
  env['ZDOTDIR'] = `${bin}/zsh`;
  if (inherited['ZDOTDIR'] !== undefined) env['DRYDOCK_ZDOTDIR'] = inherited['ZDOTDIR'];
  env['XDG_DATA_DIRS'] = `${bin}:${inherited['XDG_DATA_DIRS'] ?? '/usr/local/share:/usr/share'}`; // fish
  if (!plain && posixShells.has(path.posix.basename(defaultShell))) return { env };
  const bash = ['/bin/bash', '/usr/bin/bash'].find((file) => existsSync(file));
  if (bash === undefined) return { shellPath: '/bin/sh', env };
  return {
    shellPath: bash,
    shellArgs: ['--noprofile', '--norc'],
    env: { ...env, BASH_SILENCE_DEPRECATION_WARNING: '1' }, // macOS would print advice to use zsh
  };
}

/**
 * Adds this machine to NO_PROXY. On Windows, NO_PROXY and no_proxy are the same variable. On other systems, curl reads
 * only no_proxy.
 */
function proxyExceptions(
  inherited: TerminalShellOptions['inherited'],
  windows: boolean,
): readonly (readonly [string, string])[] {
  const names = windows
    ? [Object.keys(inherited).find((name) => name.toUpperCase() === 'NO_PROXY') ?? 'NO_PROXY']
    : ['NO_PROXY', 'no_proxy'];
  return names.map((name) => [name, [inherited[name], 'localhost', '127.0.0.1'].filter(Boolean).join(',')]);
}

/** Tells kubectl.cmd that PowerShell calls it, and PowerShell where VS Code's shell integration is. */
function powershellEnv({ appRoot }: TerminalShellOptions): Readonly<Record<string, string>> {
  const script = 'out/vs/workbench/contrib/terminal/common/scripts/shellIntegration.ps1';
  return {
    DRYDOCK_SHELL: 'powershell',
    ...(appRoot === undefined ? {} : { DRYDOCK_SHELL_INTEGRATION: path.join(appRoot, script) }),
  };
}

function usesPowershell({ defaultShell, plain }: TerminalShellOptions): boolean {
  return plain || (!isCmd(defaultShell) && !isGitBash(defaultShell));
}

function windowsShell(options: TerminalShellOptions): Pick<TerminalShell, 'shellPath' | 'shellArgs'> {
  const { defaultShell, plain, inherited } = options;
  if (usesPowershell(options))
    return {
      shellPath: /\b(pwsh|powershell)\.exe$/i.test(defaultShell)
        ? defaultShell
        : `${inherited['SystemRoot'] ?? 'C:\\Windows'}\\System32\\WindowsPowerShell\\v1.0\\powershell.exe`,
      shellArgs: ['-NoLogo', ...(plain ? ['-NoProfile'] : []), '-NoExit', '-Command', powershellStart],
    };
  return isCmd(defaultShell) ? { shellPath: defaultShell, shellArgs: '/k type nul > "%DRYDOCK_READY%"' } : {};
}

const isCmd = (shell: string) => /\bcmd\.exe$/i.test(shell);
/** True for Git's bash.exe. The other bash.exe, in System32, is WSL. */
const isGitBash = (shell: string) => /\bbash\.exe$/i.test(shell) && !/\\system32\\/i.test(shell);
