package io.tidemark.http.api.cluster;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;

/** The effective settings by their names in the configuration file, with secrets redacted. */
public record Configuration(@Schema(hidden = true) Map<String, String> settings) {

  @Override
  @JsonAnyGetter
  public Map<String, String> settings() {
    return settings;
  }
}
