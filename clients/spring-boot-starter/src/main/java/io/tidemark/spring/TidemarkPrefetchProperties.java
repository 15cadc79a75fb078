package io.tidemark.spring;

import io.tidemark.client.PrefetchSettings;
import io.tidemark.client.TidemarkClient;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How the client prefetches IDs, also for entities.
 *
 * @param prefetch the settings by namespace: age-max, held-min and held-max
 */
@ConfigurationProperties("tidemark")
record TidemarkPrefetchProperties(@DefaultValue Map<String, Namespace> prefetch) {

  /**
   * The settings of one namespace. Those that are absent keep the client's defaults.
   *
   * @param ageMax the age at which buffered IDs are discarded
   * @param heldMin how many IDs to buffer even if they keep expiring unused
   * @param heldMax how many IDs to buffer at most
   */
  record Namespace(
      @Nullable Duration ageMax, @Nullable Integer heldMin, @Nullable Integer heldMax) {

    PrefetchSettings settings() {
      PrefetchSettings settings = PrefetchSettings.defaults();
      if (ageMax != null) {
        settings = settings.ageMax(ageMax);
      }
      if (heldMin != null) {
        settings = settings.heldAtLeast(heldMin);
      }
      return heldMax == null ? settings : settings.heldAtMost(heldMax);
    }
  }

  void applyTo(TidemarkClient.Builder builder) {
    prefetch.forEach((name, namespace) -> {
      try {
        builder.prefetch(name, namespace.settings());
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "tidemark.prefetch.%s needs an age-max of at least 1ms, and 1 <= held-min <= held-max"
                .formatted(name),
            e);
      }
    });
  }
}
