// @ts-check
// Chooses between English and Chinese, and translates. The English text is the key of its translation. Elements take
// no plain string, so the type check fails for a text that skips the translation or has none.

import { TEXTS } from "./chinese.js";
import { verbatim } from "./dom.js";

/** @import { Content } from "./dom.js" */
/** @typedef {keyof typeof TEXTS} English */

const STORAGE_KEY = "raftns.language";

/** "{0}" stands for the first value, and "{0:entry|entries}" for the singular or plural that goes with it. */
const PLACEHOLDER = /\{(.+?)\}/;

let chinese = [remembered(), ...navigator.languages].find((tag) => /^(en|zh)\b/.test(tag))?.startsWith("zh") ?? false;

/** The text nodes and attributes of index.html, before any script has added to them. */
const pageTexts = [...document.body.querySelectorAll(":not([translate=no])")]
  .flatMap((element) => [
    ...[...element.childNodes].filter((node) => node instanceof Text),
    ...[...element.attributes].filter(({ name }) => name === "placeholder" || name === "aria-label"),
  ])
  .map((node) => ({ node, original: node.nodeValue ?? "" }));

function remembered() {
  try {
    return localStorage.getItem(STORAGE_KEY) ?? "";
  } catch (error) {
    console.warn("The chosen language cannot be read, so the browser's is used.", error);
    return "";
  }
}

export function isChinese() {
  return chinese;
}

export function switchLanguage() {
  chinese = !chinese;
  translatePage();
  try {
    localStorage.setItem(STORAGE_KEY, document.documentElement.lang);
  } catch (error) {
    console.warn("The chosen language cannot be stored, so it lasts until the page is loaded again.", error);
  }
}

export function translatePage() {
  document.documentElement.lang = chinese ? "zh-CN" : "en";
  for (const { node, original } of pageTexts) {
    node.nodeValue = original.replace(/\S(.*\S)?/, (english) => t(/** @type {English} */ (english)));
  }
}

/**
 * Translates a text, and fills its placeholders.
 *
 * @param {English} english
 * @param {(string | number)[]} values
 */
export function t(english, ...values) {
  return verbatim(filled(english, values).join(""));
}

/**
 * Translates a text whose values are elements, such as names and times.
 *
 * @param {English} english
 * @param {(Node | number)[]} values
 * @returns {Content}
 */
export function phrase(english, ...values) {
  return filled(english, values);
}

/**
 * @template Value
 * @param {English} english
 * @param {(Value | number)[]} values
 */
function filled(english, values) {
  return (chinese ? TEXTS[english] : english).split(PLACEHOLDER).map((part, at) => {
    if (at % 2 === 0) {
      return verbatim(part);
    }
    const [position, singular, plural] = part.split(/[:|]/);
    const value = values[Number(position)];
    if (singular) {
      return verbatim(value === 1 ? singular : plural);
    }
    return typeof value === "number" ? number(value) : value;
  });
}

/** @param {number} value */
export function number(value) {
  return verbatim(value.toLocaleString("en-US", { maximumFractionDigits: value < 100 ? 1 : 0 }));
}

/** @param {(string | number | false | undefined)[]} items any that are false or undefined are left out */
export function listed(items) {
  return verbatim(items.filter((item) => item !== false && item !== undefined).join(chinese ? "、" : ", "));
}
