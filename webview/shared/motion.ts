const system = window.matchMedia('(prefers-reduced-motion: reduce)');

/** True if the user wants no motion: in the system's settings, or with VS Code's `workbench.reduceMotion`. */
export const isStill = (): boolean => system.matches || document.body.classList.contains('vscode-reduce-motion');
