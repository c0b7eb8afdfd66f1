import { vi } from 'vitest';

// Vitest runs this before each test file. The extension's modules would else keep the `vscode` of the file before.
vi.resetModules();
