package io.tidemark.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;

/** The meters of all client beans. No tag has a value that a caller or a node chooses. */
final class ClientMeters implements MeterBinder {
  private final ListableBeanFactory beans;

  ClientMeters(ListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    beans
        .getBeansOfType(TidemarkClient.class, false, true)
        .forEach((name, client) -> bind(registry, name, client));
  }

  private static void bind(MeterRegistry registry, String name, TidemarkClient client) {
    MeterProvider<Timer> calls =
        Timer.builder("tidemark.client.calls")
            .description("Calls to the cluster, including their retries")
            .tag("name", name)
            .withRegistry(registry);
    client.addListener((operation, duration, failure) ->
        calls.withTags("operation", operation, "outcome", outcome(failure)).record(duration));
    Gauge.builder("tidemark.client.nodes.avoided", client, it -> it.avoidedUrls().size())
        .description("Nodes that failed and aren't ready again")
        .tag("name", name)
        .register(registry);
  }

  private static String outcome(@Nullable Throwable failure) {
    return switch (failure) {
      case null -> "success";
      case TidemarkException known -> known.kind().name().toLowerCase(Locale.ROOT);
      case CancellationException _ -> "cancelled";
      default -> "error";
    };
  }
}
