// The overview's live charts. Their history is kept in the browser; nodes only count.

/** @import { Traffic } from '#api' */
/** @import { Sample } from '../core/rates.js' */
/** @import { View } from '../core/view.js' */
import { html } from 'lit-html';
import { sampleBetween } from '../core/rates.js';
import { href } from '../core/router.js';
import { timeChart } from '../ui/chart.js';
import { compact, millis, percent } from '../ui/format.js';
import { card } from '../ui/parts.js';

const POLL_MILLIS = 2000;
const WINDOW_SECONDS = 300;
const ERRORS_SECONDS = 15;
const LATENCY_SCOPE = 'Only the wait for the cluster, without HTTP or the network.';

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
  const errors = timeChart({
    name: 'Chart of the error rate',
    series: ['Failed requests for IDs'],
    format: percent,
    alarming: true,
    signal,
  });

  function plot() {
    const times = samples.map((each) => each.seconds);
    rate.show([times, samples.map((each) => each.idsPerSecond)]);
    errors.show([times, samples.map((each) => each.errorPercent)]);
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
    const failing = now && recentErrorPercent(now.seconds);
    /** @param {string} value */
    const figure = (value, tone = '') =>
      traffic.error ? html`<span class="muted">Unavailable</span>` : html`<span class="figure ${tone}">${value}</span>`;
    return html`
      <div class="columns three">
        ${card('IDs per second', rate.element, figure(compact(now?.idsPerSecond)))}
        ${card('Error rate', errors.element, figure(percent(failing), failing ? 'bad' : ''))}
        ${card(html`Latency <span class="muted">· 99% within</span>`, html`${latency.element}<small>${LATENCY_SCOPE}</small>`, figure(millis(now?.p99Millis)))}
      </div>
      <p><a href=${href('/traffic')}>Busiest namespaces and API keys</a></p>`;
  };
}

/**
 * Averages several samples. A request takes seconds to time out, so even in an outage some samples have no error.
 * @param {number} nowSeconds
 */
function recentErrorPercent(nowSeconds) {
  const recent = samples
    .filter((each) => each.seconds > nowSeconds - ERRORS_SECONDS)
    .flatMap((each) => each.errorPercent ?? []);
  return recent.length === 0 ? null : recent.reduce((sum, each) => sum + each) / recent.length;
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
