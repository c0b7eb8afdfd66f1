/** The entry of dist/handbook.js. It runs in Node.js, with the components of the page *Read*. */
import { renderToString } from 'preact-render-to-string';
import type { Handbook } from '../../src/editor/protocol/index.ts';
import { setLanguage, translate } from '../shared/translate.ts';
import { handbookStyles } from './handbook-styles.ts';
import { LessonArticle } from './lesson-article.tsx';
import { TermList } from './listings.tsx';
import { anchorOf, type Medium } from './medium.ts';
import { StillPicture } from './still-picture.tsx';
import { bookStyles } from './styles.ts';

const paper: Medium = {
  Picture: StillPicture,
  Term: ({ term, children }) => (
    <a class="term" href={`#term:${term.id}`} title={term.meaning}>
      {children}
    </a>
  ),
};

/** The whole course as one HTML document that runs nothing and loads nothing. */
export function renderHandbook(handbook: Handbook): string {
  setLanguage(handbook);
  return `<!DOCTYPE html>
<html lang="${handbook.language}">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
${renderToString(<title>{translate('The Drydock handbook')}</title>)}
<style>${bookStyles}${handbookStyles}</style>
</head>
${renderToString(<Body {...handbook} />)}
</html>
`;
}

const Body = (handbook: Handbook) => (
  <body>
    <main class="book">
      <Cover {...handbook} />
      {handbook.parts.map(({ title, lessons }, at) =>
        lessons.map((lesson, index) => (
          <LessonArticle
            key={lesson.id}
            lesson={lesson}
            part={`${at + 1}.${index + 1} · ${title}`}
            medium={paper}
            labUrl={handbook.siteUrl && `${handbook.siteUrl}?lesson=${lesson.id}&lang=${handbook.language}`}
          >
            <a class="to-contents" href="#contents">
              ↑ {translate('Table of contents')}
            </a>
          </LessonArticle>
        )),
      )}
      <div id="glossary">
        <h1>{translate('Glossary')}</h1>
        <TermList terms={handbook.glossary} />
      </div>
    </main>
  </body>
);

const Cover = ({ parts, core }: Handbook) => (
  <div id="contents">
    <h1>{translate('The Drydock handbook')}</h1>
    <p>
      {translate(
        'Docker and Kubernetes, lesson by lesson. ★ marks the core path. Generated names, addresses and words in ‹ › will differ in your own cluster.',
      )}
    </p>
    <nav aria-label={translate('Table of contents')}>
      {parts.map(({ title, lessons }, at) => (
        <div key={title}>
          <h2>{`${at + 1}. ${title}`}</h2>
          <ol>
            {lessons.map((lesson, index) => (
              <li key={lesson.id}>
                <span class="muted">{`${at + 1}.${index + 1} `}</span>
                <a href={`#${anchorOf(lesson.id)}`}>
                  {core.includes(lesson.id) ? `${lesson.title}\u00a0★` : lesson.title}
                </a>
              </li>
            ))}
          </ol>
        </div>
      ))}
      <h2>
        <a href="#glossary">{translate('Glossary')}</a>
      </h2>
    </nav>
  </div>
);
