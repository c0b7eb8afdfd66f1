import type { JSX } from 'preact';
import type { ClusterState, LessonView, TrustNotice } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';
import { ReadLink } from './readings.tsx';

/** What a lesson depends on. */
export interface Surroundings {
  readonly cluster: ClusterState;
  readonly clusterMessage?: string | undefined;
  readonly trust?: TrustNotice | undefined;
  /** Why the learner's last action has failed. */
  readonly problem?: string | undefined;
}

interface NoticeProps extends Surroundings, Pick<LessonView, 'obstacle' | 'wait' | 'labWarning'> {
  /** The id of the lesson, unless it is an exercise. */
  readonly readable: string | undefined;
}

/** Says what keeps the lesson from working, and offers the way out. It is empty if all is well. */
export function Notice(props: NoticeProps): JSX.Element {
  const { cluster, clusterMessage, trust, problem, obstacle, wait, labWarning, readable } = props;
  // Each lesson starts a lab, and its first step must not move when that is done.
  const isWaiting = cluster !== 'running' && cluster !== 'starting';
  return (
    <div class="notice" data-pin={obstacle ? undefined : 'warning'} role="status">
      {problem !== undefined && <p class="error">{problem}</p>}
      {obstacle && <Offer {...obstacle} type="setScene" />}
      {wait && <Offer {...wait} type="setScene" />}
      {labWarning && ('type' in labWarning ? <Offer {...labWarning} /> : <p>{labWarning.text}</p>)}
      {cluster === 'stopped' ? (
        <Offer
          text={translate('The cluster is stopped. Start it to check your steps.')}
          button={translate('Start cluster')}
          type="startCluster"
        />
      ) : (
        isWaiting && <p>{clusterMessage ?? translate('Waiting for the cluster …')}</p>
      )}
      {readable !== undefined && (cluster === 'stopped' || obstacle?.button !== undefined) && (
        <ReadLink lessonId={readable} />
      )}
      {trust && <Offer {...trust} type="trustLab" />}
    </div>
  );
}

/** Leads to the unfinished lessons that this one builds on. The learner may go on without them. */
export const MissedLessons = ({ missedLessons = [] }: Pick<LessonView, 'missedLessons'>): JSX.Element | null =>
  missedLessons.length === 0 ? null : (
    <p class="missed-lessons">
      {translate('This lesson builds on what you have not finished yet:')}
      {missedLessons.map(({ id, title }) => (
        <PostButton key={id} look="link" message={{ type: 'openLesson', lessonId: id }}>
          {title}
        </PostButton>
      ))}
    </p>
  );

interface OfferProps {
  readonly text: string;
  readonly button?: string | undefined;
  readonly type: 'setScene' | 'startCluster' | 'trustLab' | 'stopOtherLab' | 'openTerminal';
}

const Offer = ({ text, button, type }: OfferProps) => (
  <>
    <p>{text}</p>
    {button !== undefined && <PostButton message={{ type }}>{button}</PostButton>}
  </>
);
