const whole = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const short = new Intl.NumberFormat("en", { maximumFractionDigits: 1 });

/** @param {number | null | undefined} value */
export const number = (value) => (typeof value === "number" ? (value < 10 ? short : whole).format(value) : "–");

/**
 * @param {number} count
 * @param {string} noun
 */
export const plural = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

/** @param {number} value */
export function bytes(value) {
  const power = Math.min(5, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${number(value / 1024 ** power)} ${["B", "KiB", "MiB", "GiB", "TiB", "PiB"][power]}`;
}

/** @param {number | null | undefined} value */
export function seconds(value) {
  if (typeof value !== "number") return "–";
  return value < 1 ? `${number(value * 1000)} ms` : `${number(value)} s`;
}

/** @param {number} millis */
export const clock = (millis) => new Date(millis).toLocaleTimeString("en-GB");

/**
 * The time of day, with the date unless that is today.
 * @param {number} millis
 */
export const moment = (millis) =>
  new Date(millis).toDateString() === new Date().toDateString() ? clock(millis) : new Date(millis).toLocaleString("sv");

/** @param {string} constant such as NOT_READY */
export const words = (constant) => constant.charAt(0) + constant.slice(1).toLowerCase().replaceAll("_", " ");

/** @param {Counts<string>} counts */
export const total = (counts) => Object.values(counts).reduce((sum = 0, count = 0) => sum + count, 0) ?? 0;

/** @param {string} word */
export const shellWord = (word) => (/^[\w./=,:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
