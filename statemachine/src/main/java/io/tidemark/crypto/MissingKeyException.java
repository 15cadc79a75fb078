package io.tidemark.crypto;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when data is encrypted under a master key that was not given. */
public final class MissingKeyException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int LISTED_MAX = 32;

  MissingKeyException(String neededId, List<MasterKey> given) {
    super(
        "the data is encrypted with master key %s, but %s; provide that key with --encryption-key-file or --encryption-key-command"
            .formatted(neededId, describe(given)));
  }

  private static String describe(List<MasterKey> given) {
    if (given.size() > LISTED_MAX) {
      return "it is not among the %d keys given".formatted(given.size());
    }
    return given.isEmpty()
        ? "no key was given"
        : given.stream()
            .map(MasterKey::id)
            .collect(Collectors.joining(", ", "the keys given are ", ""));
  }
}
