/** Returns a function that runs pieces of work one after the other. */
export function createMutex(): <T>(work: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(work);
    last = result.catch(() => undefined);
    return result;
  };
}

/** Like createMutex, but work waits only for earlier work with the same key. A key needs memory only while it has work. */
export function createMutexByKey(): <T>(key: string, work: () => Promise<T>) => Promise<T> {
  const lasts = new Map<string, Promise<unknown>>();
  return (key, work) => {
    const result = (lasts.get(key) ?? Promise.resolve()).then(work);
    const forget = () => lasts.get(key) === last && lasts.delete(key);
    const last: Promise<unknown> = result.then(forget, forget);
    lasts.set(key, last);
    return result;
  };
}
