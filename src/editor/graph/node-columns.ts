/** From this width on, texts stand beside the pods and not above them. */
export const wideMin = 720;
export const margin = 12;
/** The room for lines between apps, at the far left. */
const gutterWidth = 22;
const textWidthMin = 240;
/** Around the texts of a wide row: its colour bar, and the start of its request line or its magnifier. */
const textMargins = 40;
/** The texts grow by whole steps, so that a longer word seldom moves the columns. */
const textStep = 20;
/** Long texts leave a column this much, which a pod's name and STATUS need. */
const columnWidthKept = 150;
/** If there are more nodes, neighbours share a column. */
const columnsMax = 250;

/** One node, or several neighbours if there are very many. */
export interface Column {
  /** Empty for the column of pods that wait for a node. */
  readonly nodes: readonly string[];
  readonly x: number;
  readonly width: number;
}

/** The places that all rows share, in CSS pixels. */
export interface Grid {
  readonly width: number;
  readonly isWide: boolean;
  /** The left edge of the rows. Their colour bars stand here. */
  readonly left: number;
  /** Where the texts of a row begin, and how wide they may be. */
  readonly textX: number;
  readonly textWidth: number;
  readonly columns: readonly Column[];
}

export interface GridWishes {
  readonly width: number;
  readonly nodes: readonly string[];
  /** Pods wait for a node: they get a column at the right. */
  readonly hasWaiting: boolean;
  /** Apps call each other: their lines need room at the left. */
  readonly hasCalls: boolean;
  /** The picture has one cell for each app and node, and numbers at the right. */
  readonly isCells: boolean;
  /** At the close level, the nodes get the whole width. */
  readonly isClose?: boolean;
  /** The width of the longest text beside the pods. It gets that, as far as the columns can spare it. */
  readonly longestText?: number | undefined;
}

/** Divides the panel's width among the nodes. */
export function gridOf({ width, nodes, hasWaiting, hasCalls, isCells, isClose, longestText = 0 }: GridWishes): Grid {
  const isWide = width >= wideMin && !isClose;
  const left = margin + (hasCalls && !isCells ? gutterWidth : 0);
  const right = margin + (isCells ? (isWide ? 78 : 46) : 0);
  const share = Math.ceil(nodes.length / columnsMax);
  const groups: (readonly string[])[] = [];
  for (let at = 0; at < nodes.length; at += share) groups.push(nodes.slice(at, at + share));
  if (hasWaiting || groups.length === 0) groups.push([]);
  const spare = width - left - right - groups.length * columnWidthKept;
  const wanted = Math.ceil((longestText + textMargins) / textStep) * textStep;
  const text = isCells ? (isWide ? 178 : 112) : isWide ? Math.max(textWidthMin, Math.min(wanted, spare)) : 0;
  const columnWidth = (width - left - text - right) / groups.length;
  return {
    width,
    isWide,
    left,
    textX: left + 12,
    textWidth: text === 0 ? width - left - 12 - margin : text - 20,
    columns: groups.map((group, index) => ({
      nodes: group,
      x: left + text + index * columnWidth,
      width: columnWidth,
    })),
  };
}

/** The names under which a column's pods are counted. Pods without a node are counted under ''. */
export const namesOf = ({ nodes }: Column): readonly string[] => (nodes.length === 0 ? [''] : nodes);
