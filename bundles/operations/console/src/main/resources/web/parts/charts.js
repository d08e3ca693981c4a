import uPlot from "../lib/uPlot.esm.js";
import { h, render } from "../core/dom.js";
import { compact, count, duration, micros, NONE, rate, time } from "../core/format.js";
import { theme } from "../core/theme.js";

/** @import {Sample} from "../core/types.js" */
/** @typedef {{label: string, of: (sample: Sample) => number | null}} Line */
/** @typedef {{title: string, lines: Line[], format: (value: number) => string, axis: (value: number) => string, floor: number, steps?: number[]}} Spec */

const HEIGHT = 136;
/** Round durations, from a second to 100 days, in milliseconds. */
const AGE_STEPS = [
  [1_000, 2, 5, 10, 20, 30],
  [60_000, 2, 5, 10, 20, 30],
  [3_600_000, 2, 6, 12],
  [86_400_000, 2, 5, 10, 30, 100],
].flatMap(([unit, ...multiples]) => [unit, ...multiples.map((multiple) => unit * multiple)]);
/** Whole numbers, where the library would also use steps such as 2.5. */
const COUNT_STEPS = Array.from({ length: 13 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat();
const MIN_SPAN_SECONDS = 120;

/** @type {Spec[]} */
const SPECS = [
  {
    title: "Backlog",
    lines: [
      { label: "Ready", of: (sample) => sample.backlog },
      { label: "In flight", of: (sample) => sample.inFlight },
      { label: "Blocked", of: (sample) => sample.blocked },
    ],
    format: count,
    axis: compact,
    floor: 4,
    steps: COUNT_STEPS,
  },
  {
    title: "Rate",
    lines: [
      { label: "Offered", of: (sample) => sample.offeredPerSecond },
      { label: "Taken", of: (sample) => sample.takenPerSecond },
    ],
    format: (value) => `${rate(value)}/s`,
    axis: compact,
    floor: 1,
    steps: [0.2, 0.5, ...COUNT_STEPS],
  },
  {
    title: "Latency",
    // Zero means that nothing was handled, which is a gap and not a fast consumer.
    lines: [{ label: "Handling time, p99", of: (sample) => sample.handlingP99Micros || null }],
    format: micros,
    axis: (value) => (value ? micros(value) : "0"),
    floor: 1_000,
  },
  {
    title: "Age",
    lines: [{ label: "Oldest element", of: (sample) => sample.oldestMillis }],
    format: (value) => (value > 0 ? duration(value) : NONE),
    axis: age,
    floor: 2_000,
    steps: AGE_STEPS,
  },
];

/**
 * A duration that is short enough for an axis.
 * @param {number} millis
 */
function age(millis) {
  /** @type {[number, string][]} */
  const units = [
    [86_400_000, "d"],
    [3_600_000, "h"],
    [60_000, "min"],
    [1_000, "s"],
  ];
  const unit = units.find(([length]) => millis > 0 && millis % length === 0);
  return unit ? `${millis / unit[0]} ${unit[1]}` : "0";
}

/** The charts of backlog, rate, latency and age, with a common cursor. They keep their own elements between refreshes. */
export function charts() {
  const all = SPECS.map(chart);
  return {
    /** @param {Sample[]} samples */
    show(samples) {
      all.forEach((each) => each.update(samples));
      return h(
        "div.card.charts",
        { key: "charts" },
        all.map((each) => each.element),
      );
    },
    dispose: () => all.forEach((each) => each.dispose()),
  };
}

/** @param {Spec} spec */
function chart(spec) {
  const element = Object.assign(document.createElement("figure"), { className: "chart" });
  const caption = document.createElement("figcaption");
  const area = Object.assign(document.createElement("div"), { className: "plot", ariaHidden: "true" });
  element.append(caption, area);
  /** @type {Sample[]} */
  let samples = [];
  /** @type {uPlot | undefined} */
  let plot;

  /** @returns {uPlot.AlignedData} */
  const data = () => [
    samples.map((sample) => sample.timeMillis / 1_000),
    ...spec.lines.map((line) => samples.map(line.of)),
  ];

  function showCaption() {
    const pointed = samples[plot?.cursor.idx ?? -1];
    const sample = pointed ?? samples.at(-1);
    const legend = spec.lines.map((line) => {
      const value = sample ? line.of(sample) : null;
      return h("li", null, `${line.label} `, h("strong", null, value === null ? NONE : spec.format(value)));
    });
    render(
      caption,
      h("h2", null, spec.title),
      h("span.sub", null, pointed && time(pointed.timeMillis)),
      h("ul.legend", null, legend),
    );
  }

  function rebuild() {
    plot?.destroy();
    plot = area.clientWidth > 0 ? new uPlot(options(spec, area, showCaption), data(), area) : undefined;
  }

  const resizes = new ResizeObserver(() =>
    plot ? plot.setSize({ width: area.clientWidth, height: HEIGHT }) : rebuild(),
  );
  resizes.observe(area);
  theme.addEventListener("change", rebuild);

  return {
    element,
    /** @param {Sample[]} latest */
    update(latest) {
      if (latest !== samples) {
        samples = latest;
        plot?.setData(data());
      }
      showCaption();
    },
    dispose() {
      resizes.disconnect();
      theme.removeEventListener("change", rebuild);
      plot?.destroy();
    },
  };
}

/**
 * @param {Spec} spec
 * @param {HTMLElement} area
 * @param {() => void} onCursor
 * @returns {uPlot.Options}
 */
function options(spec, area, onCursor) {
  /** A canvas cannot resolve `light-dark()`, so an element does it. */
  const colour = (/** @type {string} */ name) => {
    area.style.color = `var(${name})`;
    return getComputedStyle(area).color;
  };
  const axis = { stroke: colour("--faint"), font: `11px ${getComputedStyle(area).fontFamily}`, ticks: { show: false } };
  return {
    width: area.clientWidth,
    height: HEIGHT,
    padding: [12, 18, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, sync: { key: "charts" } },
    hooks: { setCursor: [onCursor] },
    scales: {
      x: { range: (_, min, max) => (max ? [Math.min(min, max - MIN_SPAN_SECONDS), max] : [null, null]) },
      y: { range: (_, __, max) => [0, Math.max(spec.floor, (max ?? 0) * 1.15)] },
    },
    axes: [
      {
        ...axis,
        size: 26,
        space: 48,
        grid: { show: false },
        incrs: [60, 120, 300, 600, 3_600, 86_400],
        values: (_, ticks) => ticks.map((tick) => time(tick * 1_000).slice(0, 5)),
      },
      {
        ...axis,
        // The width follows the longest label. A digit of this font is at most 7 pixels wide, and the gap takes 16.
        size: (_, labels) => Math.max(50, ...(labels ?? []).map((label) => 7 * label.length + 16)),
        space: 26,
        ...(spec.steps && { incrs: spec.steps }),
        grid: { stroke: colour("--line"), width: 1 },
        values: (_, ticks) => ticks.map(spec.axis),
      },
    ],
    series: [
      {},
      ...spec.lines.map((_, index) => {
        const stroke = colour(`--series-${index + 1}`);
        const style =
          index === 0
            ? { fill: stroke.replace("rgb(", "rgba(").replace(")", ", 0.1)") }
            : { dash: index === 1 ? [5, 3] : [2, 2] };
        return { stroke, width: 1.6, points: { show: false }, ...style };
      }),
    ],
  };
}
