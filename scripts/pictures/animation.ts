import upng from '@pdf-lib/upng';
import type { Page } from 'playwright-core';

// The package's types describe its default export as the module itself.
const { decode, encode, toRGBA8 } = (upng as unknown as { readonly default: typeof upng }).default;
/** With a palette, a pixel takes one byte. */
const colourCount = 256;

/** Collects screenshots of a page, and encodes them as an animated PNG that repeats. */
export class Animation {
  private readonly page: Page;
  private readonly frames: { readonly png: Buffer; durationMs: number }[] = [];

  constructor(page: Page) {
    this.page = page;
  }

  /** Adds what the page shows now. */
  async addFrame(durationMs: number): Promise<void> {
    const png = await this.page.screenshot();
    const last = this.frames.at(-1);
    if (last?.png.equals(png)) last.durationMs += durationMs;
    else this.frames.push({ png, durationMs });
  }

  /** Adds a frame about every second, until `end` settles. */
  async addFramesUntil(end: Promise<unknown>, durationMs: number): Promise<void> {
    const ended = end.then(() => true);
    do await Promise.all([this.addFrame(durationMs), this.page.waitForTimeout(1000)]);
    while (!(await Promise.race([ended, false])));
  }

  /** Each frame stores only what differs from the one before. */
  toPng(): Buffer {
    const images = this.frames.map(({ png }) => decode(new Uint8Array(png).buffer));
    const [first] = images;
    if (first === undefined) throw new Error('the animation has no frames');
    const durations = this.frames.map(({ durationMs }) => durationMs);
    return Buffer.from(encode(images.flatMap(toRGBA8), first.width, first.height, colourCount, durations));
  }
}
