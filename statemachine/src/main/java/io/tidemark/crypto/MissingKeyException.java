package io.tidemark.crypto;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when data is encrypted under a master key that was not given. */
public final class MissingKeyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MissingKeyException(String neededId, List<MasterKey> given) {
    super(
        "the data is encrypted with master key %s, but %s; provide that key with --encryption-key-file or --encryption-key-command"
            .formatted(
                neededId,
                given.isEmpty()
                    ? "no key was given"
                    : given.stream()
                        .map(MasterKey::id)
                        .collect(Collectors.joining(", ", "the keys given are ", ""))));
  }
}
