import type { ComponentChild } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { textWidth } from '../shared/text-width.ts';
import { say, translate } from '../shared/translate.ts';
import type { Mark } from './marks.ts';
import { joinSpans, type Span, uncovered } from './spans.ts';
import { describeLosses, type PodRow, type TargetRow, type TimeLine } from './time-line.ts';
import { sayPhase, summaryOf } from './words.ts';

interface PictureProps {
  readonly line: TimeLine;
  /** The time at the right edge. */
  readonly endMs: number;
  readonly showsNodes: boolean;
}

/** Turns times into pixels of a track. */
interface Scale {
  readonly width: number;
  readonly endMs: number;
  at(ms: number): number;
}

const spanPixelsMin = 4;
/** The calm before the first action is short. It gets room for the word on a pod's bar, however long the rest is. */
const leadPixelsMin = 48;
const actionLanePixels = 16;
const tickPixelsMin = 56;
const tickSeconds = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600];
/** The end of a pod's name tells it from its siblings. */
const nameEndLength = 6;
/** Each sign is drawn from its middle on the track's top edge. Signs that would be closer than `pixels` are one. */
const signs = {
  answered: { pixels: 3, path: 'v12' },
  lost: { pixels: 8, path: 'm-3 3l6 6m0-6l-6 6' },
  expected: { pixels: 8, path: 'm-2.5 6a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0' },
} as const;

/** Requests above pods, on one time axis. Each row says in words what it shows, so there is no legend. */
export function Picture({ line, endMs, showsNodes }: PictureProps): ComponentChild {
  const background = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const track = background.current as HTMLDivElement;
    const observer = new ResizeObserver(() => requestAnimationFrame(() => setWidth(track.clientWidth)));
    observer.observe(track);
    setWidth(track.clientWidth);
    return () => observer.disconnect();
  }, []);
  const scale = createScale(width, line.actions[0]?.atMs ?? 0, endMs);
  const lanes = line.targets.flatMap(({ losses }) => losses);
  const bands = (isExpected: boolean) =>
    joinSpans(lanes.filter((lane) => lane.isExpected === isExpected).flatMap(({ spans }) => spans)).map((span) => (
      <div key={span.startMs} class={`band ${lookOf({ isExpected })}`} style={placeOf(span, scale)} />
    ));

  return (
    <div class="picture" role="img" aria-label={summaryOf(line)}>
      <div class="background" ref={background}>
        {bands(true)}
        {bands(false)}
      </div>
      <Actions actions={line.actions} scale={scale} />
      {line.targets.map((row) => (
        <Target key={row.url} row={row} scale={scale} />
      ))}
      <div class="pods">
        {line.pods.map((row) => (
          <Pod key={row.pod.uid} row={row} scale={scale} showsNodes={showsNodes} />
        ))}
      </div>
      <Axis scale={scale} />
    </div>
  );
}

function createScale(width: number, leadMs: number, endMs: number): Scale {
  const leadPixels = leadMs === 0 ? 0 : Math.max(leadPixelsMin, (leadMs / endMs) * width);
  const pixelsPerMs = (width - leadPixels) / Math.max(1, endMs - leadMs);
  const exactlyAt = (ms: number): number =>
    ms < leadMs ? (ms / leadMs) * leadPixels : leadPixels + (ms - leadMs) * pixelsPerMs;
  return { width, endMs, at: (ms) => Math.round(exactlyAt(Math.min(ms, endMs))) };
}

/** Each title takes the first lane that has room for it. */
function Actions({ actions, scale }: { readonly actions: TimeLine['actions']; readonly scale: Scale }): ComponentChild {
  const laneEnds: number[] = [];
  const placed = actions.map(({ atMs, title }) => {
    const text = say(title);
    const at = scale.at(atMs);
    const width = Math.min(scale.width, textWidth(text, 'note') + 16);
    const isFlipped = at + width > scale.width && at > scale.width / 2;
    const left = isFlipped ? Math.max(0, at - width) : at;
    const free = laneEnds.findIndex((end) => end <= left);
    const lane = free < 0 ? laneEnds.length : free;
    laneEnds[lane] = left + width;
    return { text, at, isFlipped, top: lane * actionLanePixels };
  });
  return (
    <div class="track actions" style={{ height: `${laneEnds.length * actionLanePixels}px` }}>
      {placed.map(({ text, at, isFlipped, top }, index) => (
        <div
          key={index}
          class={isFlipped ? 'action flipped' : 'action'}
          style={{
            top: `${top}px`,
            ...(isFlipped ? { right: `${scale.width - at}px`, left: 0 } : { left: `${at}px`, right: 0 }),
          }}
        >
          <span>{text}</span>
        </div>
      ))}
    </div>
  );
}

function Target({ row, scale }: { readonly row: TargetRow; readonly scale: Scale }): ComponentChild {
  return (
    <>
      <div class="url" title={row.url}>
        {translate('Requests to {0}', row.url)}
      </div>
      <div class="count">{translate('Answered: {0}', row.answeredMs.length)}</div>
      <Signs look="answered" times={row.answeredMs} scale={scale} />
      {row.losses.map((lane) => [
        <div key={`${lane.sort} count`} class={`count ${lookOf(lane)}`}>
          {say(describeLosses(lane.sort, lane.sentMs.length))}
        </div>,
        <Signs key={lane.sort} look={lookOf(lane)} times={lane.sentMs} scale={scale} />,
      ])}
    </>
  );
}

interface SignsProps {
  readonly look: keyof typeof signs;
  readonly times: readonly number[];
  readonly scale: Scale;
}

/** One path, however many requests there are. */
function Signs({ look, times, scale }: SignsProps): ComponentChild {
  const { pixels, path } = signs[look];
  const drawn: number[] = [];
  for (const at of times.map(scale.at)) if (at >= (drawn.at(-1) ?? -pixels) + pixels) drawn.push(at);
  return (
    <svg class={`track signs ${look}`} aria-hidden="true">
      <path d={drawn.map((at) => `M${at + 0.5} 0${path}`).join('')} />
    </svg>
  );
}

interface PodProps {
  readonly row: PodRow;
  readonly scale: Scale;
  readonly showsNodes: boolean;
}

function Pod({ row: { pod, phases, answeredMs, marks }, scale, showsNodes }: PodProps): ComponentChild {
  const { name, node } = pod;
  return (
    <>
      <div class="pod-name" title={[name, node].filter(Boolean).join(' · ')}>
        <span class="shrinks">{name.slice(0, -nameEndLength)}</span>
        <span>{name.slice(-nameEndLength)}</span>
        {showsNodes && node !== undefined && <span class="node">{node}</span>}
      </div>
      <div class="track pod">
        <div class="life">
          {splitAtGaps(phases, marks).map(({ phase, ...span }) => (
            <div key={span.startMs} class={`phase ${phase}`} style={placeOf(span, scale, 1)} title={sayPhase(phase)}>
              <span>{sayPhase(phase)}</span>
            </div>
          ))}
          <Signs look="answered" times={answeredMs} scale={scale} />
          {marks.flatMap((mark, index) =>
            mark.spans.map((span) => (
              <div key={`${index} ${span.startMs}`} class={`gap ${lookOf(mark)}`} style={placeOf(span, scale)} />
            )),
          )}
        </div>
        {marks.map((mark, index) => (
          <MarkWords key={index} mark={mark} scale={scale} />
        ))}
      </div>
    </>
  );
}

/** Each part gets its own word, so that a gap shows what the pod was meanwhile. */
function splitAtGaps(phases: PodRow['phases'], marks: readonly Mark[]): PodRow['phases'] {
  const gaps = marks.flatMap(({ spans }) => spans);
  return phases.flatMap(({ phase, ...span }) => {
    const outside = uncovered(span, gaps);
    return [...outside, ...uncovered(span, outside)].map((part) => ({ ...part, phase }));
  });
}

/** Hangs below the mark's first span, and moves left where the track ends. */
function MarkWords({ mark, scale }: { readonly mark: Mark; readonly scale: Scale }): ComponentChild {
  const text = `${mark.isExpected ? '○' : '✕'}\u00a0${say(mark.text)}`;
  const start = scale.at(mark.spans[0]?.startMs ?? 0);
  const left = Math.max(0, Math.min(start, scale.width - textWidth(text, 'title') - 6));
  return (
    <div class={`words ${lookOf(mark)}`} style={{ marginLeft: `${left}px` }}>
      {text}
    </div>
  );
}

function Axis({ scale }: { readonly scale: Scale }): ComponentChild {
  const step =
    tickSeconds.find((seconds) => (seconds * 1000 * (scale.width - leadPixelsMin)) / scale.endMs >= tickPixelsMin) ??
    3600;
  const ticks = Array.from({ length: Math.ceil(scale.endMs / 1000 / step) }, (_, index) => index * step);
  return (
    <div class="track axis">
      {ticks
        .filter((seconds) => scale.at(seconds * 1000) < scale.width - tickPixelsMin / 2)
        .map((seconds) => (
          <span key={seconds} style={{ left: `${scale.at(seconds * 1000)}px` }}>
            {translate('{0} s', seconds)}
          </span>
        ))}
    </div>
  );
}

const lookOf = ({ isExpected }: Pick<Mark, 'isExpected'>): 'expected' | 'lost' => (isExpected ? 'expected' : 'lost');

function placeOf({ startMs, endMs }: Span, scale: Scale, pixelsMin = spanPixelsMin): { left: string; width: string } {
  const left = scale.at(startMs);
  const width = Math.max(pixelsMin, scale.at(endMs) - left);
  return { left: `${Math.min(left, scale.width - width)}px`, width: `${width}px` };
}
