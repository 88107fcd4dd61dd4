import { span } from "./elements.js";

const ESCAPE = "\x1b";
/** What follows the escape character: a control sequence, an operating system command, or a short sequence. */
const SEQUENCE = /^(?:\[([0-?]*)[ -/]*([@-~])|\]\P{Cc}*[^\P{Cc}\n]?|[ -/]*[0-~])/u;
/** The theme's tones for the eight colors. Black and white would be unreadable in one of the themes. */
const TONES = ["", "bad", "good", "warn", "busy", "busy", "good", ""];

/** @type {(parameters: string, before: string) => string} */
function toneAfter(parameters, before) {
  // Extended colors have parameters of their own, and are shown in the default color.
  const codes = parameters.replace(/\b([345])8;(?:5;\d+|2;\d+;\d+;\d+)/g, (_, layer) => `${layer}9`).split(";");
  const last = codes.findLast((code) => /^(0*|[39]\d)$/.test(code));
  return last === undefined ? before : (TONES[Number(last) % 10] ?? "");
}

/**
 * Applies the ANSI colors of a log, and drops its other escape sequences.
 * @param {string} text
 */
export function colored(text) {
  const [first, ...rest] = text.split(ESCAPE);
  let tone = "";
  const parts = rest.map((part) => {
    const [sequence = "", parameters = "", command] = SEQUENCE.exec(part) ?? [];
    if (command === "m") tone = toneAfter(parameters, tone);
    return tone ? span(tone, part.slice(sequence.length)) : part.slice(sequence.length);
  });
  return [first, parts];
}
