import type { Interpreter } from './load-interpreter.ts';

/** The place of `tp_vectorcall` in a PyTypeObject, in words. */
const vectorcallIndex = 50;

/**
 * Makes each call of `OSError` go through lib/_drydock/errors.py, also from C. That replaces the C library's numbers
 * with those of Linux. The snapshot can't hold this function, so each start adds it.
 */
export function useLinuxErrno({ pyodide, module }: Interpreter): void {
  const addresses: string = pyodide.pyimport('_drydock.errors').renumber_subclasses();
  const [type = 0, replacement = 0] = addresses.split(' ').map(Number);
  module.HEAP32[type / 4 + vectorcallIndex] = module.addFunction(
    (_type, args, count, names) => module._PyObject_Vectorcall(replacement, args, count, names),
    'iiiii',
  );
}
