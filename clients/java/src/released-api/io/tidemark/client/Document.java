package io.tidemark.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

public final class Document {
  private Document() {}

  public native String id();

  public native Document.State state();

  public native Optional<String> ref();

  public native Optional<String> transaction();

  public native Optional<String> series();

  public native Optional<String> period();

  public native Optional<String> date();

  public native Optional<Instant> issuedAt();

  public native Optional<String> by();

  public native String toString();

  public native List<String> correctedBy();

  public native List<String> cancelledCorrections();

  public native Optional<String> corrects();

  public native Optional<String> correctsNamespace();

  public native Optional<String> reason();

  public enum State {
    ISSUED,
    CANCELLED,
    UNKNOWN
  }
}
