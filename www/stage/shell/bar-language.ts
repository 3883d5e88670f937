// Connects the bar's language switch, and translates the bar.

import { Lazy } from '../../base/engine/lazy.ts';

const SWITCH = new Lazy(() => import('./language-switch.ts'));
const CHINESE_BAR = new Lazy(() => import('./chinese-bar.ts'));

export async function showBarIn(language: 'zh' | 'en'): Promise<void> {
  const bar = document.querySelector<HTMLElement>('.site-bar');
  bar?.querySelector('.site-language')?.addEventListener('click', async () => {
    const code = await SWITCH.load().catch(() => null); // offline
    code?.switchTo(bar.lang === 'en' ? 'zh' : 'en');
  });
  if (bar && language === 'zh') (await CHINESE_BAR.load().catch(() => null))?.translateBar(bar);
  bar?.classList.remove('untranslated');
}
