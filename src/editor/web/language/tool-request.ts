/** The request by which the language server has the extension's thread run a ToolJob. */
export const toolRequest = 'drydock/runTool';
