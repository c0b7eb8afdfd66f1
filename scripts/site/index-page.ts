import { hash } from 'node:crypto';
import { createTranslate, escapeHtml, inEnglish, type Language } from '../../src/base/index.ts';
import { korean } from '../../src/base/korean.ts';
import { listNotices, listPageTexts, type Notice } from '../../src/editor/web/page/notices.ts';
import type { Folders } from '../../src/editor/web/page/workbench.ts';

const translators = { en: inEnglish, ko: createTranslate(korean) };

const shownNotices = Object.keys(listNotices(inEnglish)).map((name) => `[data-notice=${name}] #notices .${name}`);

const styles = `
#notices { position: fixed; inset: 0; z-index: 100000; overflow: auto; box-sizing: border-box; padding: 18vh 24px 24px;
  color-scheme: light dark; background: Canvas; color: CanvasText; text-align: center;
  font: 16px/1.6 system-ui, "Malgun Gothic", "Apple SD Gothic Neo", sans-serif; word-break: keep-all; }
#notices > * { max-width: 30em; margin: 0 auto; }
#notices h1 { font-size: 28px; font-weight: 600; }
#notices progress { width: 100%; }
#notices button { padding: 8px 20px; border: 0; border-radius: 4px; background: #005fb8; color: #fff; font: inherit; cursor: pointer; }
#notices .phone button { border: 1px solid; background: none; color: inherit; }
[data-notice=phone] .handbook { font-size: 20px; font-weight: 600; }
#notices .detail { font-size: 13px; overflow-wrap: anywhere; }
#notices section, [data-notice=none] #notices, [lang=en] #notices > [lang=ko], [lang=ko] #notices > [lang=en] { display: none; }
${shownNotices.join(', ')} { display: block; }
`;

/** The site's index.html. Its script is inside, so that it can still report a build whose folders are gone. */
export function formatIndexPage({ vscode, drydock }: Folders, script: string): string {
  if (/<\/script|<!--/i.test(script)) throw new Error("the page's script can't stand in HTML");
  const policy = [
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' 'sha256-${hash('sha256', script, 'base64')}'`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    "media-src 'self'",
    "connect-src 'self'",
    "frame-src 'self'",
    "worker-src 'self' blob:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!DOCTYPE html>
<html lang="en" data-vscode="${vscode}" data-drydock="${drydock}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>Drydock</title>
<link rel="icon" href="${drydock}/en/media/icon.png">
<style>${styles}</style>
</head>
<body>
<div id="notices" aria-live="polite">
<img src="${drydock}/en/media/icon.png" width="72" height="72" alt="">
<h1>Drydock</h1>
${formatNotices('en')}
${formatNotices('ko')}
</div>
<script type="module">${script}</script>
</body>
</html>
`;
}

/** The name of the handbook's file in a language. */
export const handbookFileOf = (language: Language): string => `handbook-${language}.html`;

function formatNotices(language: Language): string {
  const texts = listPageTexts(translators[language]);
  const notices = Object.entries(listNotices(translators[language]));
  return `<div lang="${language}">
${notices.map(([name, notice]) => `<section class="${name}">${formatNotice(notice)}</section>`).join('\n')}
<noscript><p>${escapeHtml(texts.noScript)}</p></noscript>
<p class="detail"></p>
<p><a class="handbook" href="${handbookFileOf(language)}">${escapeHtml(texts.handbook)}</a> · <a href="NOTICE.txt">${escapeHtml(texts.licences)}</a></p>
</div>`;
}

function formatNotice({ text, button, isProgress }: Notice): string {
  const line = escapeHtml(text);
  return [
    `<p>${line}</p>`,
    isProgress ? `<progress aria-label="${line}"></progress>` : '',
    button === undefined ? '' : `<button>${escapeHtml(button)}</button>`,
  ].join('');
}
