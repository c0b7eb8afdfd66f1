import { invert } from '@noble/curves/abstract/modular.js';
import { bytesToBigInt } from './encodings.ts';
import type { RsaKey } from './key-material.ts';
import { randomBytes } from './random.ts';
import { powerModulo } from './rsa.ts';

const publicExponent = 65_537n;
/** Candidates with a factor below this are dropped without the slow test. */
const sieveLimit = 2 ** 18;
/** How many numbers after a random start are candidates. */
const windowLength = 8192;
/** For random candidates of RSA's sizes, a few rounds of Miller-Rabin are enough. FIPS 186-5, appendix B.3. */
const rounds = 5;

/** Makes an RSA key with BigInt. It blocks the thread, so the caller limits the size. */
export function generateRsaKey(bits: number): RsaKey {
  const smallPrimes = listSmallPrimes();
  const p = findPrime(Math.ceil(bits / 2), smallPrimes);
  const q = findPrime(Math.floor(bits / 2), smallPrimes);

  const d = invert(publicExponent, ((p - 1n) * (q - 1n)) / greatestCommonDivisor(p - 1n, q - 1n));
  const secret = { d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: invert(q, p) };
  return { type: 'rsa', n: p * q, e: publicExponent, secret };
}

function findPrime(bits: number, smallPrimes: readonly number[]): bigint {
  while (true) {
    // With their two highest bits set, the product of two primes has the full length.
    const start = randomBits(bits - 2) | (3n << BigInt(bits - 2));
    const hasFactor = new Uint8Array(windowLength);
    for (const prime of smallPrimes) {
      const first = (prime - Number(start % BigInt(prime))) % prime;
      for (let offset = first; offset < windowLength; offset += prime) hasFactor[offset] = 1;
    }

    for (let offset = hasFactor.indexOf(0); offset >= 0; offset = hasFactor.indexOf(0, offset + 1)) {
      const candidate = start + BigInt(offset);
      if (candidate % publicExponent !== 1n && isProbablePrime(candidate, bits)) return candidate;
    }
  }
}

function isProbablePrime(candidate: bigint, bits: number): boolean {
  const last = candidate - 1n;
  let odd = last;
  let twos = 0;
  for (; odd % 2n === 0n; odd /= 2n) twos++;

  for (let round = 0; round < rounds; round++) {
    // The first round rejects nearly all candidates, and is quicker with a small base.
    let power = powerModulo(round === 0 ? 2n : 2n + randomBits(bits - 2), odd, candidate);
    if (power === 1n) continue;
    for (let squarings = 1; squarings < twos && power !== last; squarings++) power = (power * power) % candidate;
    if (power !== last) return false;
  }
  return true;
}

function listSmallPrimes(): number[] {
  const isComposite = new Uint8Array(sieveLimit);
  const primes: number[] = [];
  for (let number = 2; number < sieveLimit; number++) {
    if (isComposite[number] === 1) continue;
    primes.push(number);
    for (let multiple = number * number; multiple < sieveLimit; multiple += number) isComposite[multiple] = 1;
  }
  return primes;
}

function randomBits(bits: number): bigint {
  return BigInt.asUintN(bits, bytesToBigInt(randomBytes(Math.ceil(bits / 8))));
}

function greatestCommonDivisor(left: bigint, right: bigint): bigint {
  while (right !== 0n) [left, right] = [right, left % right];
  return left;
}
