import { expect, it } from 'vitest';
import { formatIpv4, parseIpv4, parseSloppyIpv4 } from '../../src/formats/index.ts';

it.each(['0.0.0.0', '10.96.0.1', '255.255.255.255'])('reads and writes %s', (text) => {
  expect([parseIpv4(text), parseSloppyIpv4(text)].map((value) => formatIpv4(value ?? 1))).toEqual([text, text]);
});

it('reads leading zeros only in the sloppy form, and as decimal digits', () => {
  expect([parseIpv4('010.0.0.01'), parseSloppyIpv4('010.0.0.01')]).toEqual([undefined, 0x0a000001]);
});

it.each(['', '1.2.3', '1.2.3.', '1..2.3', '1.2.3.4.5', '1.2.3.256', '1.2.3.4 ', '::1'])('refuses "%s"', (text) => {
  expect([parseIpv4(text), parseSloppyIpv4(text)]).toEqual([undefined, undefined]);
});
