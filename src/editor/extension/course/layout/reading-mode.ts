import * as vscode from 'vscode';
import type { Clock } from '../../../../platform/index.ts';
import { focusLesson, getLayout, setLayout } from './editor-layout.ts';
import { areaOf, type EditorLayout, isSameSize, withSharesOf } from './layout-sizes.ts';
import { showPromptsAfterHiding } from './show-prompt.ts';

const layoutBeforeKey = 'drydock.layoutBeforeReading';

/**
 * Maximizes the lesson's group. The other groups are hidden and not narrowed, so a terminal does not reflow. VS Code
 * ends this by itself when a file or a page is shown in another group. Calls must not overlap.
 */
export class ReadingMode {
  private readonly storage: vscode.Memento;
  private readonly clock: Clock;
  /** VS Code forgets the width of a hidden column at a reload. */
  private isFromBeforeReload = true;

  constructor(storage: vscode.Memento, clock: Clock) {
    this.clock = clock;
    this.storage = storage;
  }

  /** True from `enter` until `leave`, also across a reload. */
  get isOn(): boolean {
    return this.before !== undefined;
  }

  /** Gives the lesson the editor area and the focus. */
  async enter(): Promise<void> {
    const { before } = this;
    const layout = await getLayout();
    if (before !== undefined && isSameSize(lessonWidthOf(layout), areaOf(before).width)) return;
    await this.leave();
    if (vscode.window.tabGroups.all.length === 1) return;

    await focusLesson();
    this.isFromBeforeReload = false;
    await this.storage.update(layoutBeforeKey, await setMaximized(true));
  }

  /** Brings the other groups back, with the shares that they had. */
  async leave(): Promise<void> {
    const { before } = this;
    if (before === undefined) return;

    let layout = await getLayout();
    const isSplit = layout.groups[1]?.size !== 0 && isSameSize(areaOf(layout).width, areaOf(before).width);
    const isLessonActive = vscode.window.tabGroups.activeTabGroup.viewColumn === vscode.ViewColumn.One;
    if (!isSplit && isLessonActive) layout = await setMaximized(false);

    // A hidden group keeps its pixels while the window is resized.
    const now = areaOf(layout);
    const isResized = !isSameSize(now.width, areaOf(before).width) || !isSameSize(now.height, areaOf(before).height);
    const scaled = isResized || this.isFromBeforeReload ? withSharesOf(layout, before) : undefined;
    if (scaled !== undefined) await setLayout(scaled);
    await this.storage.update(layoutBeforeKey, undefined);
    await showPromptsAfterHiding(this.clock);
  }

  private get before(): EditorLayout | undefined {
    return this.storage.get<EditorLayout>(layoutBeforeKey);
  }
}

/** Returns the layout with all groups. VS Code has only a toggle and tells no state, so this measures its effect. */
async function setMaximized(isWanted: boolean): Promise<EditorLayout> {
  const toggle = () => vscode.commands.executeCommand('workbench.action.toggleMaximizeEditorGroup');
  const before = await getLayout();
  await toggle();
  const after = await getLayout();
  const isMaximized = lessonWidthOf(after) > lessonWidthOf(before);
  if (isMaximized !== isWanted) await toggle();
  return isMaximized ? before : after;
}

const lessonWidthOf = ({ groups }: EditorLayout): number => groups[0]?.size ?? 0;
