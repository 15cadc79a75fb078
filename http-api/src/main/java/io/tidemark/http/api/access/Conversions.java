package io.tidemark.http.api.access;

import io.tidemark.core.value.NodeName;
import io.tidemark.http.api.Deleted;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.node.access.AccessControlService.Propagation;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts the node's values to the fields that several responses share. */
public final class Conversions {

  private Conversions() {}

  /** Returns the response to the deletion of a tenant or a token issuer. */
  public static Deleted deleted(String name, Propagation propagation) {
    return new Deleted(name, true, inForceOn(propagation), stillHolding(propagation), null);
  }

  static List<String> inForceOn(Propagation propagation) {
    return propagation.on().stream().map(NodeName::value).toList();
  }

  static List<HoldingNode> stillHolding(Propagation propagation) {
    return propagation.others().stream()
        .map(node -> new HoldingNode(node.value(), Objects.requireNonNull(propagation.until())))
        .toList();
  }

  /** Returns null for 0, which means never. */
  static @Nullable Instant time(long millis) {
    return millis == 0 ? null : Instant.ofEpochMilli(millis);
  }
}
