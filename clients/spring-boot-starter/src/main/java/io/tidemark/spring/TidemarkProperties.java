package io.tidemark.spring;

import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The connection settings of the client.
 *
 * @param urls the node addresses, preferably all of them
 * @param apiKey the API key; empty if there is none
 * @param deadline how long a call may take, including retries
 */
@ConfigurationProperties("tidemark")
public record TidemarkProperties(
    @DefaultValue("http://localhost:8080") List<String> urls,
    @DefaultValue("") String apiKey,
    @DefaultValue("10s") Duration deadline) {

  public TidemarkProperties {
    urls = List.copyOf(urls);
  }

  /** Omits the API key and any passwords in URLs, because the result may be logged. */
  @Override
  public String toString() {
    return "urls %s, deadline %s"
        .formatted(urls.toString().replaceAll("://[^/]*@", "://"), deadline);
  }
}
