import { CelError, CelList, CelMap, GrowingList, typeNameOf, type Value, ValueList } from '../values/value.ts';
import type { Step } from './frame.ts';

type Loop = Readonly<Record<'range' | 'condition' | 'step' | 'result', Step>>;

/** Runs a loop. Its accumulator is the frame's local at `slot`, and its one or two variables follow. */
export function loopStep({ range, condition, step, result }: Loop, slot: number, two: boolean): Step {
  return (frame) => {
    const over = range(frame);
    if (over instanceof CelError) return over;
    frame.locals[slot] = undefined;
    const failure = iterate(over, two, (one, other) => {
      frame.locals[slot + 1] = one;
      frame.locals[slot + 2] = other;
      if (condition(frame) === false) return false;
      frame.locals[slot] = step(frame);
      return true;
    });
    return failure ?? finished(result(frame));
  };
}

function iterate(over: Value, two: boolean, visit: (one: Value, other: Value) => boolean): CelError | undefined {
  if (over instanceof CelList) {
    for (let index = 0; index < over.size; index++) {
      const element = over.get(index);
      if (!(two ? visit(BigInt(index), element) : visit(element, null))) break;
    }
    return undefined;
  }
  if (over instanceof CelMap) {
    for (const key of over.keys()) if (!visit(key, two ? (over.find(key) ?? null) : null)) break;
    return undefined;
  }
  return two
    ? new CelError(`unsupported comprehension range type: ${goTypeOf(over)}`)
    : new CelError(`got '${goTypeOf(over)}', expected iterable type`);
}

/** Go's name for the type of a value that is not a list or map. */
function goTypeOf(value: Value): string {
  const names: Readonly<Record<string, string>> = {
    string: 'types.String',
    int: 'types.Int',
    uint: 'types.Uint',
    double: 'types.Double',
    bool: 'types.Bool',
    bytes: 'types.Bytes',
    null_type: 'types.Null',
    'google.protobuf.Duration': 'types.Duration',
    'google.protobuf.Timestamp': 'types.Timestamp',
    type: '*types.Type',
    optional_type: '*types.Optional',
  };
  return names[typeNameOf(value)] ?? typeNameOf(value);
}

/** Makes a list that a loop has built read-only. */
function finished(value: Value): Value {
  return value instanceof GrowingList ? new ValueList(value.elements) : value;
}
