import { Component, type ComponentChild } from 'preact';

interface MemoProps {
  /** All that the drawing depends on. */
  readonly values: readonly unknown[];
  readonly draw: () => ComponentChild;
}

/** Draws again only when one of its values is another one. For the many equal parts of a picture. */
export class Memo extends Component<MemoProps> {
  override shouldComponentUpdate({ values }: MemoProps): boolean {
    const before = this.props.values;
    return values.length !== before.length || values.some((value, index) => value !== before[index]);
  }

  override render(): ComponentChild {
    return this.props.draw();
  }
}
