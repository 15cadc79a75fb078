package io.tidemark.client;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

public record DecodedId(String id, List<Reading> readings) {
  public record Reading(Map<String, Object> fields) {
    public Optional<String> text(String a) {
      throw new UnsupportedOperationException();
    }

    public String kind() {
      throw new UnsupportedOperationException();
    }

    public Optional<Instant> time() {
      throw new UnsupportedOperationException();
    }

    public Optional<String> ref() {
      throw new UnsupportedOperationException();
    }

    public Optional<String> namespace() {
      throw new UnsupportedOperationException();
    }

    public Optional<String> series() {
      throw new UnsupportedOperationException();
    }

    public Optional<String> by() {
      throw new UnsupportedOperationException();
    }

    public Optional<Document.State> documentState() {
      throw new UnsupportedOperationException();
    }

    public Optional<String> transaction() {
      throw new UnsupportedOperationException();
    }

    public Optional<Transaction.State> transactionState() {
      throw new UnsupportedOperationException();
    }
  }
}
