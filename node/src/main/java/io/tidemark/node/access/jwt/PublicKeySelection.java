package io.tidemark.node.access.jwt;

import io.tidemark.core.access.TokenIssuerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The subset of a token issuer's published keys that fits into the replicated state.
 *
 * @param warnings which keys were left out, and why; empty if none were
 */
public record PublicKeySelection(List<String> keys, List<String> warnings) {

  /** For a token issuer that publishes more keys than can be stored. */
  public static final String ADVICE = "use a JWKS with only the keys that you need";

  /** How many ids a warning names, and how many characters of each: the issuer chooses both. */
  private static final int IDS_MAX = 10;

  private static final int ID_LENGTH_MAX = 64;

  public static PublicKeySelection of(List<String> published) {
    List<String> fitting = new ArrayList<>();
    List<String> tooLong = new ArrayList<>();
    for (String key : published) {
      (key.length() <= TokenIssuerRecord.KEY_LENGTH_MAX ? fitting : tooLong).add(key);
    }
    List<String> warnings = new ArrayList<>();
    if (!tooLong.isEmpty()) {
      warnings.add(
          "keys of more than %d characters are ignored, and their tokens refused: %s"
              .formatted(TokenIssuerRecord.KEY_LENGTH_MAX, ids(tooLong)));
    }
    int kept = Math.min(fitting.size(), TokenIssuerRecord.KEYS_MAX);
    if (kept < fitting.size()) {
      warnings.add(
          "the JWKS has %d keys and the limit is %d; %d are ignored, and their tokens refused: %s; %s"
              .formatted(
                  fitting.size(),
                  kept,
                  fitting.size() - kept,
                  ids(fitting.subList(kept, fitting.size())),
                  ADVICE));
    }
    return new PublicKeySelection(List.copyOf(fitting.subList(0, kept)), List.copyOf(warnings));
  }

  private static String ids(List<String> keys) {
    return keys.stream()
            .limit(IDS_MAX)
            .map(key -> PublishedKeys.idOf(key).replaceAll("[^ -~]", "?"))
            .map(id ->
                id.isEmpty() ? "(no kid)" : id.substring(0, Math.min(id.length(), ID_LENGTH_MAX)))
            .collect(Collectors.joining(", "))
        + (keys.size() > IDS_MAX ? " and %d more".formatted(keys.size() - IDS_MAX) : "");
  }
}
