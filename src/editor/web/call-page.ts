import * as vscode from 'vscode';
import { type PageCommands, pageCommandId } from './page/page-commands.ts';

/** Runs a function of the page from the extension's Worker. */
export async function callPage<Name extends keyof PageCommands>(
  name: Name,
  ...args: Parameters<PageCommands[Name]>
): Promise<Awaited<ReturnType<PageCommands[Name]>>> {
  return await vscode.commands.executeCommand<ReturnType<PageCommands[Name]>>(pageCommandId(name), ...args);
}
