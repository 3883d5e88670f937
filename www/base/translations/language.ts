// Recognises a language without loading its labels.

export const isChinese = (lang: string): boolean =>
  /^zh([-_](CN|SG|Hans([-_]\w+)?))?(\.UTF-?8)?$/i.test(lang);
