/** @import { AlignedData, Axis } from 'uplot' */
import uPlot from 'uplot';

const HEIGHT = 180;
const TICK_SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300];
const COLOURS = ['#0d9488', '#d97706'];
const ALARM_COLOURS = ['#e5484d'];
const GRID = { stroke: 'rgb(128 140 155 / 18%)', width: 1 };
const CLOCK = new Intl.DateTimeFormat('sv', { timeStyle: 'medium' });

/**
 * Creates a line chart over time that follows the width of its element.
 * @param {object} options
 * @param {string} options.name for screen readers
 * @param {string[]} options.series
 * @param {(value: number | null) => string} options.format
 * @param {boolean} [options.alarming] draws in red
 * @param {AbortSignal} options.signal destroys the chart
 */
export function timeChart({ name, series, format, alarming, signal }) {
  const colours = alarming ? ALARM_COLOURS : COLOURS;
  const element = Object.assign(document.createElement('div'), { className: 'chart', role: 'img', ariaLabel: name });
  /** @type {Axis} */
  const axis = {
    stroke: () => getComputedStyle(element).color,
    font: '11px system-ui, sans-serif',
    grid: GRID,
    ticks: { show: false },
  };
  const plot = new uPlot(
    {
      width: 0,
      height: HEIGHT,
      padding: [12, 24, 6, 0],
      cursor: { y: false, drag: { x: false } },
      scales: { y: { range: (_, _min, max) => [0, (max || 1) * 1.15] } },
      axes: [
        {
          ...axis,
          space: 90,
          incrs: TICK_SECONDS,
          size: 28,
          grid: { show: false },
          values: (_, ticks) => ticks.map(clock),
        },
        { ...axis, size: 60, values: (_, ticks) => ticks.map(format) },
      ],
      series: [
        { label: 'Time', value: (_, seconds) => clock(seconds) },
        ...series.map((label, index) => ({
          label,
          stroke: colours[index],
          fill: index === 0 ? `${colours[0]}22` : undefined,
          width: 2,
          points: { show: false },
          value: (/** @type {uPlot} */ _, /** @type {number} */ value) => format(value),
        })),
      ],
    },
    [[], ...series.map(() => [])],
    element,
  );
  const resizing = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT }));
  resizing.observe(element);
  signal.addEventListener('abort', () => {
    resizing.disconnect();
    plot.destroy();
  });
  return { element, show: (/** @type {AlignedData} */ data) => plot.setData(data) };
}

/** @param {number | null} seconds */
function clock(seconds) {
  return seconds === null ? '–' : CLOCK.format(seconds * 1000);
}
