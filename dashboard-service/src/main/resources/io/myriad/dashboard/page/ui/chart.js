import { h } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { div, span } from "./elements.js";
import { clock } from "./format.js";
import { useSurface } from "./surface.js";

/** @typedef {{ label: string, field: keyof Point, color: string, dash?: number[] }} Series */

const SPAN_MILLIS_MIN = 60000;
const TIME_AXIS_WIDTH_MIN = 240;
/** Steps of the vertical axis whose multiples need no rounding. */
const STEPS = [0.1, 1, 10, 100, 1000, 10000, 100000].flatMap((power) => [power, 2 * power, 5 * power]);

/** @param {number} value */
export const roundUp = (value) => STEPS.find((step) => step >= Math.max(1, value)) ?? value;

/**
 * A line chart over time. Its legend has the latest values, or those under the pointer. With `top`, the vertical axis
 * ends there, so that several charts can share a scale. A narrow one has no time axis.
 * @param {{ points: Point[], series: Series[], format: (value?: number | null) => string, dots?: boolean, top?: number }} props
 */
export function Chart({ points, series, format, dots = false, top }) {
  const { ref, width, height, css } = useSurface();
  const plot = useRef(/** @type {uPlot | null} */ (null));
  const [hovered, setHovered] = useState(-1);
  useEffect(() => {
    if (!ref.current || !width) return;
    const compact = width < TIME_AXIS_WIDTH_MIN;
    const axis = {
      stroke: css("muted"),
      font: `11px ${css("font")}`,
      ticks: { show: false },
      grid: { stroke: css("line"), width: 1 },
    };
    /** @type {uPlot.Options} */
    const options = {
      width,
      height,
      ms: 1,
      padding: compact ? [6, 0, 6, 0] : [8, 24, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false } },
      hooks: { setCursor: [({ cursor }) => setHovered(cursor.idx ?? -1)] },
      scales: {
        x: { range: (_, min, max) => [Math.min(min, max - SPAN_MILLIS_MIN), max] },
        y: { range: (_, __, max) => [0, top ?? Math.max(1, max * 1.1)] },
      },
      axes: [
        { ...axis, show: !compact, size: 22, space: 80, grid: { show: false }, values: (_, ticks) => ticks.map(clock) },
        {
          ...axis,
          size: 12 + 7 * (top ? format(top).length : 6),
          space: top ? 8 : 26,
          incrs: top ? [top] : STEPS,
          values: (_, ticks) => ticks.map(format),
        },
      ],
      series: [
        {},
        ...series.map(({ color, dash }) => ({
          stroke: css(color),
          dash: dash?.map((length) => length * devicePixelRatio),
          fill: dots ? undefined : `${css(color)}26`,
          width: 1.75,
          points: { show: dots, size: 3, fill: css(color) },
        })),
      ],
    };
    plot.current = new uPlot(options, [[], ...series.map(() => [])], ref.current);
    return () => plot.current?.destroy();
  }, [ref, width, height, css, series, format, dots, top]);
  useEffect(() => {
    plot.current?.setData([
      points.map(({ time }) => time),
      ...series.map(({ field }) => points.map((point) => point[field])),
    ]);
  }, [points, series, width, height, css, top]);
  const keys = series.map(({ label, field, color, dash }) => {
    const point = points[hovered] ?? points.findLast((one) => one[field] !== null);
    const line = h("path", {
      d: "M0 2h16",
      stroke: `var(--${color})`,
      "stroke-width": 2,
      "stroke-dasharray": dash?.join(" "),
    });
    return span(
      "key",
      h("svg", { width: 16, height: 4, "aria-hidden": true }, line),
      label,
      h("b", null, format(point?.[field])),
    );
  });
  return div("chart", div("legend", keys), h("div", { class: "plot", ref }));
}
