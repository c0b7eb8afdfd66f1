/**
 * Makes the asynchronous form of a call. It acts at once, so calls keep their order. It settles in a later task, as in
 * Node.js. Otherwise a loop over files would keep timers and keys waiting.
 */
export function promised<Args extends unknown[], Result>(
  call: (...args: Args) => Result,
): (...args: Args) => Promise<Awaited<Result>> {
  return async (...args): Promise<Awaited<Result>> => {
    try {
      return await call(...args);
    } finally {
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
}
