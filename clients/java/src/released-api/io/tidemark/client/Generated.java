package io.tidemark.client;

import java.util.List;

public record Generated(List<String> ids, boolean cancelled) {
  public String id() {
    throw new UnsupportedOperationException();
  }
}
