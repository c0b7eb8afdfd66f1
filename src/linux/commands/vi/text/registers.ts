import { fail } from '../errors.ts';
import { checkSize } from './limits.ts';
import type { Shape } from './region.ts';

/** A register's content. Newlines separate its lines: there is none after the last. */
export interface Clip {
  readonly shape: Shape;
  readonly text: string;
  /** The cells of a block. */
  readonly width?: number;
}

/** The registers of one editor. The name `"` stands for none. */
export class Registers {
  private readonly clips = new Map<string, Clip>();

  /** Throws ViError if the register is empty. */
  read(name: string): Clip {
    if (name === '_') return { shape: 'characters', text: '' };
    return this.clips.get(name.toLowerCase()) ?? fail(`E353: Nothing in register ${name}`);
  }

  /** Sets only this register. A capital letter appends. */
  write(name: string, clip: Clip): void {
    const old = /[A-Z]/.test(name) ? this.clips.get(name.toLowerCase()) : undefined;
    const shape = clip.shape === 'lines' ? 'lines' : (old ?? clip).shape;
    const text = old === undefined ? clip.text : old.text + (shape === 'characters' ? '' : '\n') + clip.text;
    checkSize(text.length);
    this.clips.set(name.toLowerCase(), { ...clip, shape, text });
  }

  noteYank(name: string, clip: Clip): void {
    this.store(name === '"' ? '0' : name, clip);
  }

  /** Deleted lines also go to the numbered registers, as does whatever was deleted with a jump. */
  noteDelete(name: string, clip: Clip, isJump: boolean): void {
    if (name === '_') return;
    const isSmall = clip.shape !== 'lines' && !clip.text.includes('\n');
    this.store(name === '"' && isSmall ? '-' : name, clip);
    if (isSmall && !isJump) return;
    for (let number = 9; number > 1; number--) {
      const newer = this.clips.get(String(number - 1));
      if (newer !== undefined) this.clips.set(String(number), newer);
    }
    this.clips.set('1', clip);
  }

  private store(name: string, clip: Clip): void {
    if (name === '_') return;
    this.write(name, clip);
    this.clips.set('"', this.read(name));
  }
}
