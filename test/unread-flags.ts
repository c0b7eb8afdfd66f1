/**
 * The flags that a function does not destructure. The compiler finds those that it destructures and does not use.
 * `call` passes `values` as the flags and `unusable` as all else, so that the function's body fails at once.
 */
export async function flagsNotDestructured(
  names: readonly string[],
  call: (values: never, unusable: never) => unknown,
): Promise<string[]> {
  const left = new Set<string | symbol>(names);
  const { proxy: unusable, revoke } = Proxy.revocable({}, {});
  revoke();
  if (left.size > 0)
    await (async () =>
      call(new Proxy({}, { get: (_, name) => void left.delete(name) }) as never, unusable as never))().catch(
      () => undefined,
    );
  return [...left].map(String);
}
