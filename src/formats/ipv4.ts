/** Parses an IPv4 address into an unsigned number. Returns undefined for other strings. Go: net.ParseIP. */
export function parseIpv4(text: string): number | undefined {
  return scanIpv4(text, false);
}

/** Like parseIpv4, but reads `010` as 10, as the API's older fields do. Kubernetes: ParseIPSloppy. */
export function parseSloppyIpv4(text: string): number | undefined {
  return scanIpv4(text, true);
}

/** Turns an unsigned number into the text of an IPv4 address. */
export function formatIpv4(value: number): string {
  return `${(value >>> 24) & 255}.${(value >>> 16) & 255}.${(value >>> 8) & 255}.${value & 255}`;
}

/** The proxy calls this for each rule of a Service, so it makes no arrays. */
function scanIpv4(text: string, allowsLeadingZeros: boolean): number | undefined {
  let [value, byte, digits, dots] = [0, 0, 0, 0];
  for (let index = 0; index < text.length; index++) {
    const digit = text.charCodeAt(index) - 48;
    if (text[index] === '.' && digits > 0) {
      value = value * 256 + byte;
      byte = digits = 0;
      dots++;
      continue;
    }
    if (digit < 0 || digit > 9 || (digits > 0 && byte === 0 && !allowsLeadingZeros)) return undefined;
    byte = byte * 10 + digit;
    digits++;
    if (byte > 255 || digits > 3) return undefined;
  }
  return dots === 3 && digits > 0 ? value * 256 + byte : undefined;
}
