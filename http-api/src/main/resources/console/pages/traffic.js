// The overview's live charts. Their history is kept in the browser; nodes only count.

/** @import { Traffic } from '#api' */
/** @import { Sample } from '../core/rates.js' */
/** @import { View } from '../core/view.js' */
import { html } from 'lit-html';
import { sampleBetween } from '../core/rates.js';
import { timeChart } from '../ui/chart.js';
import { compact, millis } from '../ui/format.js';
import { card } from '../ui/parts.js';

const POLL_MILLIS = 2000;
const WINDOW_SECONDS = 300;

/** Outlives the page, so that the charts continue after a visit to another. @type {Sample[]} */
let samples = [];
/** @type {Traffic | undefined} */
let lastReading;

/**
 * @param {View} view
 * @returns {() => unknown} draws the charts
 */
export function trafficCharts(view) {
  const { signal } = view;
  const rate = timeChart({ name: 'Chart of IDs per second', series: ['IDs/s'], format: compact, signal });
  const latency = timeChart({
    name: 'Chart of latency',
    series: ['Median', '99th percentile'],
    format: millis,
    signal,
  });

  function plot() {
    const times = samples.map((each) => each.seconds);
    rate.show([times, samples.map((each) => each.idsPerSecond)]);
    latency.show([times, samples.map((each) => each.medianMillis), samples.map((each) => each.p99Millis)]);
  }

  /** @param {Response} response */
  async function read(response) {
    record(await response.json());
    plot();
  }

  plot();
  const traffic = view.load({ path: '/v1/cluster/traffic' }, { every: POLL_MILLIS, read });
  return () => {
    const now = traffic.error ? undefined : samples.at(-1);
    /** @param {string} value */
    const figure = (value) => html`<span class="figure">${traffic.error ? 'Unavailable' : value}</span>`;
    const p99 = figure(`p99 ${millis(now?.p99Millis)}`);
    return html`
      <div class="columns">
        ${card('IDs per second', rate.element, figure(compact(now?.idsPerSecond)))}
        ${card(html`Latency <span class="muted">· waiting for the cluster</span>`, latency.element, p99)}
      </div>`;
  };
}

/** @param {Traffic} reading */
function record(reading) {
  if (lastReading) {
    const sample = sampleBetween(lastReading, reading);
    const recent = samples.filter(
      ({ seconds }) => seconds > sample.seconds - WINDOW_SECONDS && seconds < sample.seconds,
    );
    samples = [...recent, sample];
  }
  lastReading = reading;
}
