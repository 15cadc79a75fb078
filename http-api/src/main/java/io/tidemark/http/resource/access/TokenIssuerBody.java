package io.tidemark.http.resource.access;

import io.tidemark.access.Grants;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.Requests;
import io.tidemark.http.json.JsonFields;
import io.tidemark.http.json.JsonWriting;
import io.tidemark.http.problem.ApiErrorException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The request body that registers a trusted token issuer.
 *
 * @param tenant the tenant that its tokens give access to; empty for the caller's
 * @param keys a JWK set; empty if the keys are fetched
 */
record TokenIssuerBody(Optional<TenantId> tenant, TokenIssuer trusted, String keys) {

  private static final int KEYS_LENGTH_GUESS = 1_024;

  /** The JWK members that are stored. */
  private static final List<String> KEY_TEXTS =
      List.of("kty", "kid", "alg", "use", "n", "e", "crv", "x", "y");

  /** JWK members that issuers commonly include, which are accepted and ignored. */
  private static final List<String> UNUSED_TEXTS = List.of("x5t", "x5t#S256", "x5u");

  private static final List<String> UNUSED_LISTS = List.of("x5c", "key_ops");

  static TokenIssuerBody read(byte[] body) throws ApiErrorException {
    JsonFields fields = Requests.fields(body);
    Optional<TenantId> tenant = Requests.tenantField(fields);
    String issuer =
        required(fields, "issuer", "the iss of its tokens, such as https://id.example.com");
    String audience = required(fields, "audience", "the aud of tokens for this cluster");
    List<String> algorithms = fields.strings("algorithms");
    if (algorithms.isEmpty() || !TokenIssuer.ALGORITHMS.containsAll(algorithms)) {
      fields.addError(
          "algorithms",
          "is required: one or more of "
              + String.join(", ", TokenIssuer.ALGORITHMS.stream().sorted().toList()));
    }
    List<String> subjects = fields.strings("subjects");
    if (subjects.size() > TokenIssuer.SUBJECTS_MAX
        || subjects.stream().anyMatch(subject -> subject.length() > TokenIssuer.LENGTH_MAX)) {
      fields.addError(
          "subjects",
          "must have at most %d items of up to %d characters"
              .formatted(TokenIssuer.SUBJECTS_MAX, TokenIssuer.LENGTH_MAX));
    }
    Optional<String> from = fields.text("jwks_uri");
    Optional<JsonFields> given = fields.object("jwks");
    if (from.isPresent() == given.isPresent()) {
      fields.addError("jwks_uri", "or jwks is required, and not both");
    }
    String keys = given.map(TokenIssuerBody::keys).orElse("");
    Grants grants = KeyBody.grants(fields);
    if (grants.isRoot()) {
      fields.addError("grants", "can't have role root, which needs a key");
    }
    Requests.check(fields);
    return new TokenIssuerBody(
        tenant,
        new TokenIssuer(issuer, audience, algorithms, subjects, from.orElse(""), grants),
        keys);
  }

  private static String required(JsonFields fields, String name, String meaning) {
    String text = fields.text(name).orElse("");
    if (text.isEmpty() || text.length() > TokenIssuer.LENGTH_MAX) {
      fields.addError(
          name, "is required: %s, up to %d characters".formatted(meaning, TokenIssuer.LENGTH_MAX));
    }
    return text;
  }

  private static String keys(JsonFields set) {
    List<Map<String, String>> keys = new ArrayList<>();
    for (JsonFields key : set.objects("keys")) {
      UNUSED_TEXTS.forEach(key::text);
      UNUSED_LISTS.forEach(key::strings);
      Map<String, String> texts = new TreeMap<>();
      KEY_TEXTS.forEach(name -> key.text(name).ifPresent(text -> texts.put(name, text)));
      keys.add(texts);
    }
    byte[] json =
        JsonWriting.object(
            KEYS_LENGTH_GUESS,
            out -> {
              out.writeArrayFieldStart("keys");
              for (Map<String, String> key : keys) {
                out.writeStartObject();
                for (Map.Entry<String, String> text : key.entrySet()) {
                  out.writeStringField(text.getKey(), text.getValue());
                }
                out.writeEndObject();
              }
              out.writeEndArray();
            });
    return new String(json, StandardCharsets.UTF_8);
  }
}
