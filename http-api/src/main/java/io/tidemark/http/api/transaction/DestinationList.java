package io.tidemark.http.api.transaction;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.api.Page;
import java.util.List;

/**
 * The destinations of a tenant.
 *
 * @param destinations all destinations
 */
@Schema(name = "Destinations")
public record DestinationList(List<Destination> destinations) implements Page<Destination> {
  @Override
  public List<Destination> items() {
    return destinations;
  }
}
