package io.tidemark.http.api.access;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.ApiJson;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;

/**
 * The public keys that verify tokens.
 *
 * @param keys JWKs (RFC 7517)
 */
public record KeySet(List<PublicKey> keys) {

  /** A JWK, whose members depend on its type. */
  public record PublicKey(@JsonAnyGetter @Schema(hidden = true) Map<String, Object> members) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static PublicKey of(Map<String, Object> members) {
      return new PublicKey(members);
    }

    private static PublicKey parse(String json) {
      try {
        return ApiJson.MAPPER.readValue(json, PublicKey.class);
      } catch (JacksonException e) {
        throw new IllegalStateException("a stored public key is not a JSON object", e);
      }
    }
  }

  /** Converts keys that are stored as JSON. */
  public static KeySet of(List<String> keys) {
    return new KeySet(keys.stream().map(PublicKey::parse).toList());
  }
}
