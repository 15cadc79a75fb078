package io.tidemark.http.resource.access;

import io.tidemark.http.api.access.KeySet;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.JsonFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads a JWK set from a request. Other members, including those of private keys, are rejected. */
final class PublicKeySetParser {

  private static final List<String> STORED =
      List.of("kty", "kid", "alg", "use", "n", "e", "crv", "x", "y");

  /** Members that issuers commonly include, which are accepted and ignored. */
  private static final List<String> IGNORED_TEXTS = List.of("x5t", "x5t#S256", "x5u");

  private static final List<String> IGNORED_LISTS = List.of("x5c", "key_ops");

  private PublicKeySetParser() {}

  /** Returns the set as JSON, with only the members that are stored. */
  static String parse(JsonFields set) {
    KeySet keys = new KeySet(set.objects("keys").stream().map(PublicKeySetParser::key).toList());
    return new String(ApiJson.write(keys), StandardCharsets.UTF_8);
  }

  private static KeySet.PublicKey key(JsonFields key) {
    IGNORED_TEXTS.forEach(key::text);
    IGNORED_LISTS.forEach(key::strings);
    Map<String, Object> members = new TreeMap<>();
    STORED.forEach(name -> key.text(name).ifPresent(text -> members.put(name, text)));
    return new KeySet.PublicKey(members);
  }
}
