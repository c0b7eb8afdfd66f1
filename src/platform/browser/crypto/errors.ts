import { DesktopOnlyError } from '../refusals.ts';

/** An error with one of Node.js' codes. */
export function cryptoError(code: string, message: string, Kind: new (message: string) => Error = Error): Error {
  return Object.assign(new Kind(message), { code });
}

/** Throws for an option that is set but not implemented, so that none is ignored silently. */
export function refuseOtherOptions(caller: string, options: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(options))
    if (value !== undefined && !known.includes(name)) throw new DesktopOnlyError(`The option ${name} of ${caller}`);
}

/** Throws Node.js' error unless the value is a whole number from `min` to 2^31 - 1. */
export function checkInteger(name: string, value: number, min: number): void {
  if (typeof value !== 'number')
    throw cryptoError('ERR_INVALID_ARG_TYPE', `The "${name}" argument must be of type number`, TypeError);
  if (!Number.isInteger(value) || value < min || value >= 2 ** 31)
    throw cryptoError('ERR_OUT_OF_RANGE', `The value of "${name}" is out of range. Received ${value}`, RangeError);
}
