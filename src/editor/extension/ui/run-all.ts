import * as vscode from 'vscode';

/** Runs commands in the window, one right after the other. Between two single commands, the user may click and type. */
export const runAll = (...commands: readonly string[]): Thenable<unknown> =>
  vscode.commands.executeCommand('runCommands', { commands });
