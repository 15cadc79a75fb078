package io.tidemark.spring;

import io.tidemark.client.ClientHealth;
import io.tidemark.client.TidemarkClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.beans.factory.ObjectProvider;

/**
 * What the health indicator reports, independent of Spring Boot's version.
 *
 * @param status {@code UP} or {@code DOWN}
 */
record HealthReport(String status, Map<String, Object> details) {

  /** Checks the primary client, or all of them if none is primary. */
  static HealthReport of(ObjectProvider<TidemarkClient> clients) {
    TidemarkClient primary = clients.getIfUnique();
    Map<String, String> nodes = new TreeMap<>();
    List<String> faults = new ArrayList<>();
    for (TidemarkClient client : primary == null ? clients.stream().toList() : List.of(primary)) {
      ClientHealth health = client.health();
      nodes.putAll(health.nodes());
      health.fault().ifPresent(faults::add);
    }
    Map<String, Object> details = new LinkedHashMap<>();
    if (!faults.isEmpty()) {
      details.put("error", String.join("; ", faults));
    }
    details.put("nodes", nodes);
    return new HealthReport(faults.isEmpty() ? "UP" : "DOWN", details);
  }
}
