import type { Box, ContainerDetails } from '../../../src/editor/graph/index.ts';
import { say, translate } from '../../shared/translate.ts';
import { numberText, withShortHash } from '../state-words.ts';
import { textWidth } from '../../shared/text-width.ts';
import { cutEnd, cutMiddle, wrap } from '../../shared/fit-text.ts';
import { type ChipLines, chipLinesOf, type PlacedChip } from './chips.ts';
import {
  shownPortsOf,
  contentsOf,
  elsewhereText,
  nearText,
  shownContainersOf,
  shownDetailOf,
  stateOfBox,
  type Tone,
  type Wording,
} from './words.ts';

/** A row of a box below its name. y: its top. */
export type Row = { readonly y: number } & (
  | { readonly type: 'text'; readonly text: string; readonly isState?: boolean }
  | { readonly type: 'container'; readonly container: ContainerDetails; readonly ready?: string | undefined }
  | { readonly type: 'port'; readonly text: string; readonly isBesideName: boolean }
  | { readonly type: 'tally' }
  | { readonly type: 'chips'; readonly chips: readonly PlacedChip[] }
);

/** The texts of a box, fitted to its width. */
export interface Face {
  /** Empty if the name stands beside the icon. */
  readonly kindLines: readonly string[];
  readonly nameLines: readonly string[];
  /** The state, if it has room beside the kind. Otherwise it is a row. */
  readonly corner: string | undefined;
  readonly rows: readonly Row[];
  readonly tone: Tone;
  /** *Why?*, if the box has one. It stands beside the kind, or as `?` on the upper edge if the kind is too long. */
  readonly why: { readonly text: string; readonly y: number } | undefined;
}

/** From a box's edge to its text. */
export const padding = 8;
/** From a box's left edge to its kind. */
export const kindX = 26;
export const lineHeight = 14;
const chipHeight = 18;
const tallyHeight = 12;
const heightMin = 56;
const containersMax = 4;
const portsMax = 3;
const contentLinesMax = 6;
const detailLinesMax = 3;

const kindText = ({ kind, form, items }: Box): string => {
  const count = form === 'stack' ? items.length : form === 'planned' && kind === 'Pod' ? (items[0]?.wanted ?? 1) : 1;
  return count > 1 ? `${kind} × ${numberText(count)}` : kind;
};
const kindLinesOf = (box: Box, width: number): readonly string[] => wrap(kindText(box), 'note', width - kindX - 4, 8);
/** The name of what a controller has made begins with that of its owner, which stands beside it. */
const nameLinesOf = ({ name, items }: Box, width: number): readonly string[] =>
  items[0]?.owner === undefined
    ? wrap(name.replace(/^(pvc-\w{8})-.{27}$/, '$1…'), 'title', width - 2 * padding, 2)
    : [name];
const containersOf = (box: Box): readonly ContainerDetails[] =>
  box.labels === undefined ? shownContainersOf(box) : [];

/** The ports of a Service that need a row. An only port stands beside a short name. */
function portRowsOf(box: Box, width: number): readonly string[] {
  const ports = shownPortsOf(box);
  if (ports.length > portsMax) return [...ports.slice(0, portsMax - 1), `+ ${ports.length - portsMax + 1}`];
  const fitsBeside = (port: string): boolean =>
    textWidth(box.name, 'title') + textWidth(port, 'note') + 10 <= width - 2 * padding;
  return ports.length === 1 && ports.every(fitsBeside) ? [] : ports;
}

/** The contents of a box share its lines, so a file that is a ConfigMap's only value gets them all. */
function contentLinesOf(box: Box, width: number): readonly string[] {
  if (box.labels !== undefined) return [];
  const contents = contentsOf(box).slice(0, contentLinesMax);
  const linesEach = Math.floor(contentLinesMax / contents.length);
  return contents.flatMap((text) => wrap(text.replace(/\s+/g, ' '), 'note', width - 2 * padding, linesEach));
}

/** A long detail, such as a list of hosts, has lines of its own. An image has not, because a rollout must move no box. */
function detailLinesOf(box: Box, width: number): readonly string[] {
  if (box.items[0]?.details?.fact === undefined || box.form === 'stack') return [];
  const lines = wrap(shownDetailOf(box), 'note', width - 2 * padding, detailLinesMax);
  return lines.length > 1 ? lines : [];
}

/** The detail, unless it has lines of its own. */
const shortDetailOf = (box: Box, width: number): string =>
  detailLinesOf(box, width).length > 0 ? '' : shownDetailOf(box);

function elsewhereLinesOf(box: Box, width: number, frame: string): readonly string[] {
  const text = elsewhereText(box, frame);
  return text === undefined ? [] : wrap(text, 'note', width - 2 * padding, 2);
}

const cornerRoomOf = (box: Box, width: number): number =>
  width - kindX - textWidth(kindLinesOf(box, width)[0] ?? '', 'note') - padding - 16;

/** A Service's type, if it fits neither into the corner nor beside the selector. */
function typeRowOf(box: Box, width: number): string | undefined {
  const state = box.kind === 'Service' ? box.items[0]?.details?.caption?.text : undefined;
  if (state === undefined) return undefined;
  const type = say(state);
  const detail = shortDetailOf(box, width);
  const fitsRow = detail === '' || textWidth(`${type} · ${detail}`, 'note') <= width - 2 * padding;
  return fitsRow || textWidth(type, 'note') <= cornerRoomOf(box, width) ? undefined : type;
}

/** In a picture about labels a pod has only its name and its labels, so that many pods are in view. */
const isCompact = ({ kind, form, labels }: Box): boolean => kind === 'Pod' && form === 'object' && labels !== undefined;
const compactHeadHeight = 21;

/** Chips take the row of the detail or the state. A stack of pods keeps it. */
const takesDetailRow = ({ counts }: Box, chipLines: ChipLines | undefined): boolean =>
  chipLines !== undefined && counts === undefined;

/** The height of a box. It does not depend on the state, so a change of state moves nothing. */
export function heightOf(box: Box, width: number, frame: string): number {
  const chipLines = chipLinesOf(box, width - 2 * padding);
  if (isCompact(box)) return compactHeadHeight + (chipLines?.length ?? 0) * chipHeight + 3;
  const texts = [...detailLinesOf(box, width), ...contentLinesOf(box, width)];
  const lines = kindLinesOf(box, width).length + nameLinesOf(box, width).length - 2 + texts.length;
  const { length } = containersOf(box);
  const notes = [box.near, ...elsewhereLinesOf(box, width, frame), typeRowOf(box, width)].filter(Boolean).length;
  const containerRows = length > 1 ? Math.min(length, containersMax) - Number(box.counts !== undefined) : 0;
  const chips =
    (containerRows +
      portRowsOf(box, width).length +
      (chipLines?.length ?? 0) -
      Number(takesDetailRow(box, chipLines))) *
    chipHeight;
  const more = length > containersMax ? 1 : 0;
  return (
    heightMin + (lines + notes + more) * lineHeight + chips + (box.counts === undefined ? 0 : tallyHeight + lineHeight)
  );
}

/** Fits the texts of a box. frame: the namespace that it is drawn in. */
export function faceOf(box: Box, width: number, frame: string, wording: Wording): Face {
  const [item] = box.items;
  const room = width - 2 * padding;
  const { text, short, ready, note, tone } = stateOfBox(box, wording);
  const state = ready === undefined ? text : `${ready} ${text}`;
  const kindLines = kindLinesOf(box, width);
  const nameLines = nameLinesOf(box, width).map((line) => cutMiddle(line, 'title', room));
  const containers = containersOf(box);
  const isTrouble = tone === 'error' || tone === 'warning';
  const reason = box.isGone ? undefined : wording.reasonOf(box);
  const asksWhy = box.form === 'missing' || (isTrouble && reason !== undefined && reason.isFollowUp !== true);
  const chipLines = chipLinesOf(box, room);
  if (isCompact(box)) return compactFaceOf(box, width, chipLines ?? [], { state: text, tone, asksWhy });
  const cornerRoom = cornerRoomOf(box, width);
  const fitsCorner = (text: string): boolean => textWidth(text, 'note') <= cornerRoom;
  // `2/3 ready` becomes `2/3` before it takes the row of the image, and a pod's READY moves down.
  const states = [state, ...(ready === undefined ? [short ?? []].flat() : [text])];
  const corner = states.find((text) => text !== '' && fitsCorner(text));
  const isInCorner =
    corner !== undefined && item !== undefined && box.counts === undefined && !asksWhy && note === undefined;
  const lowReady = isInCorner && corner !== state ? ready : undefined;
  const rows: Row[] = [];
  let y = 7 + (kindLines.length + nameLines.length) * lineHeight;
  const add = (row: Row, height: number): void => {
    rows.push(row);
    y += height;
  };
  const addText = (text: string | undefined, isState = false, height = lineHeight): void => {
    if (text) add({ type: 'text', y, text: cutEnd(text, 'note', room), isState }, height);
  };
  const ports = portRowsOf(box, width);
  for (const port of ports)
    add({ type: 'port', y, text: cutEnd(port, 'note', room - 2), isBesideName: false }, chipHeight);
  if (ports.length === 0)
    for (const text of shownPortsOf(box)) add({ type: 'port', y: y - lineHeight - 1, text, isBesideName: true }, 0);
  const detail = box.kind === 'Pod' || box.form === 'stack' ? '' : withShortHash(shortDetailOf(box, width));
  const both = states.map((text) => `${text} · ${detail}`).find((text) => textWidth(text, 'note') <= room);
  const hasStateRow = !isInCorner && state !== '' && !takesDetailRow(box, chipLines);
  // A placeholder must not pass for a running program, so a narrow box shows its note in place of its STATUS.
  const noted = [state, ...(reason?.id === 'placeholder' && ready ? [ready] : [])].map((text) => `${text} · ${note}`);
  if (!hasStateRow && containers.length > 1)
    addText(lowReady ? `READY ${lowReady}` : translate('{0} containers', containers.length), false, chipHeight);
  else if (!hasStateRow) addText(detail);
  else if (isTrouble || detail === '')
    addText(
      longestFitting([...(note ? noted : []), ...states], room),
      true,
      containers.length > 0 && !box.counts ? chipHeight : lineHeight,
    );
  else addText(both ?? (box.kind === 'Service' ? detail : state));
  for (const line of detailLinesOf(box, width)) addText(line);
  if (box.counts !== undefined) add({ type: 'tally', y }, tallyHeight);
  // A state that is too long for the corner takes the row of an only container. Several always keep theirs.
  const isDisplaced = hasStateRow && containers.length === 1 && box.counts === undefined;
  for (const container of isDisplaced ? [] : containers.slice(0, containersMax))
    add({ type: 'container', y, container, ready: containers.length === 1 ? lowReady : undefined }, chipHeight);
  if (containers.length > containersMax) addText(`+ ${containers.length - containersMax}`);
  for (const chips of chipLines ?? []) add({ type: 'chips', y, chips }, chipHeight);
  for (const line of contentLinesOf(box, width)) addText(line);
  addText(typeRowOf(box, width));
  addText(nearText(box));
  for (const line of elsewhereLinesOf(box, width, frame)) addText(line);
  const whyText = [translate('Why?'), '?'].find(fitsCorner);
  const why = asksWhy ? { text: whyText ?? '?', y: whyText === undefined ? -8 : 5 } : undefined;
  return { kindLines, nameLines, corner: isInCorner ? corner : undefined, rows, tone, why };
}

/** The first of some wordings that fits, or else the last. */
const longestFitting = (texts: readonly string[], room: number): string | undefined =>
  texts.find((text) => textWidth(text, 'note') <= room) ?? texts.at(-1);

/** The state is only a sign, unless the pod is not ready and its name leaves room. */
function compactFaceOf(
  { name }: Box,
  width: number,
  chipLines: ChipLines,
  { state, tone, asksWhy }: { readonly state: string; readonly tone: Tone; readonly asksWhy: boolean },
): Face {
  const room = width - kindX - padding - 14;
  const tellsState = tone !== 'ok' && textWidth(name, 'title') + textWidth(state, 'note') <= room;
  return {
    kindLines: [],
    nameLines: [cutMiddle(name, 'title', room)],
    corner: tellsState ? state : '',
    rows: chipLines.map((chips, at) => ({ type: 'chips', y: compactHeadHeight + at * chipHeight, chips })),
    tone,
    why: asksWhy ? { text: '?', y: -8 } : undefined,
  };
}
