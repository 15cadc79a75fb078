package io.tidemark.spring;

import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where the cluster is, and who asks.
 *
 * @param urls the addresses of nodes, best all of them
 * @param apiKey the key to show; empty if there is none
 * @param deadline how long a call may take, with all that it repeats
 */
@ConfigurationProperties("tidemark")
public record TidemarkProperties(
    @DefaultValue("http://localhost:8080") List<String> urls,
    @DefaultValue("") String apiKey,
    @DefaultValue("10s") Duration deadline) {

  public TidemarkProperties {
    urls = List.copyOf(urls);
  }

  /** Without the key and passwords in URLs, because logs may have it. */
  @Override
  public String toString() {
    return "urls %s, deadline %s"
        .formatted(urls.toString().replaceAll("://[^/]*@", "://"), deadline);
  }
}
