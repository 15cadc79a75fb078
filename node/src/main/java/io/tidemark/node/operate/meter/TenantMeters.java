package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.tidemark.clock.Ticker;
import io.tidemark.node.operate.TenantReport;
import io.tidemark.node.operate.TenantReport.KeyExpiry;
import io.tidemark.node.operate.TenantReport.QuotaUse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Gauges for the tenants' quotas and API keys. They show the last scan, so that a scrape never
 * waits for one.
 */
public final class TenantMeters {

  /** How often to call {@link #poll}. */
  public static final long POLL_MILLIS = 5_000;

  /** Each gauge has only this many series, the most urgent ones. */
  public static final int SERIES_MAX = 200;

  private final PacedScan scans;
  private final Series<QuotaUse> used;
  private final Series<QuotaUse> max;
  private final Series<KeyExpiry> keys;

  /**
   * Registers the gauges, without series.
   *
   * @param scan blocks; returns nothing if the node is too busy or stopping
   */
  public TenantMeters(
      MeterRegistry registry,
      Supplier<Optional<TenantReport>> scan,
      InstantSource wall,
      Ticker ticker) {
    this.used =
        new Series<>(
            gauge(registry, "tenant.quota.used", "How much of a quota a tenant has used"),
            QuotaUse::used);
    this.max = new Series<>(gauge(registry, "tenant.quota.max", "A tenant's quota"), QuotaUse::max);
    this.keys =
        new Series<>(
            gauge(registry, "api.key.expiry.seconds", "Time until a tenant's next API key expires"),
            key -> (key.end().toEpochMilli() - wall.millis()) / 1e3);
    this.scans =
        new PacedScan(
            "the tenants' quotas and keys",
            () -> scan.get().ifPresent(this::show),
            ticker,
            Duration.ofMinutes(5));
  }

  private static MultiGauge gauge(MeterRegistry registry, String name, String description) {
    return MultiGauge.builder("tidemark." + name).description(description).register(registry);
  }

  /** Starts a scan on the executor if one is due. Call it from one thread. */
  public void poll(Executor executor) {
    scans.poll(executor);
  }

  private void show(TenantReport report) {
    used.show(report.quotas(), TenantMeters::tags);
    max.show(report.quotas(), TenantMeters::tags);
    keys.show(report.keys(), key -> Tags.of("tenant", key.tenant().value()));
  }

  private static Tags tags(QuotaUse use) {
    return Tags.of("tenant", use.tenant().value(), "quota", use.quota().word());
  }

  /** The series of one gauge. Those that stay aren't replaced, or a scrape could miss them. */
  private static final class Series<T> {

    private final MultiGauge gauge;
    private final ToDoubleFunction<T> value;
    private volatile Map<Tags, T> rows = Map.of();

    Series(MultiGauge gauge, ToDoubleFunction<T> value) {
      this.gauge = gauge;
      this.value = value;
    }

    void show(List<T> found, Function<T, Tags> labels) {
      rows = found.stream().limit(SERIES_MAX).collect(Collectors.toMap(labels, row -> row));
      gauge.register(
          rows.keySet().stream()
              .map(tags -> MultiGauge.Row.of(tags, () -> valueOf(tags)))
              .toList());
    }

    private double valueOf(Tags tags) {
      T row = rows.get(tags);
      return row == null ? Double.NaN : value.applyAsDouble(row);
    }
  }
}
