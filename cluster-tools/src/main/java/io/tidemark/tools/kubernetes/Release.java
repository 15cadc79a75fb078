package io.tidemark.tools.kubernetes;

import io.tidemark.http.json.ApiJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** An installation of the chart: the names of its objects, which the chart's templates share. */
record Release(ApiServer api, String name) {
  static final int VOTERS_MAX = 5;
  static final String CLAIMS = "persistentvolumeclaims";

  String voter(int ordinal) {
    return name + "-" + ordinal;
  }

  String claim(int ordinal) {
    return "data-" + voter(ordinal);
  }

  /** Returns the ordinals of the voters that have a claim, in ascending order. */
  List<Integer> ordinalsWithClaims() throws IOException, InterruptedException {
    List<Integer> ordinals = new ArrayList<>();
    for (int ordinal = 0; ordinal < VOTERS_MAX; ordinal++) {
      if (api.get(CLAIMS, claim(ordinal)).isPresent()) {
        ordinals.add(ordinal);
      }
    }
    return ordinals;
  }

  /** Returns the first voters as {@code NAME=HOST:PORT,...}. */
  String peers(int count, String domain) {
    return IntStream.range(0, count)
        .mapToObj(this::voter)
        .map(voter -> "%s=%s.%s:7400".formatted(voter, voter, domain))
        .collect(Collectors.joining(","));
  }

  /** Returns an object that doesn't belong to Helm, so that an uninstall keeps it. */
  ObjectNode newObject(String kind, String suffix) {
    ObjectNode object = ApiJson.MAPPER.createObjectNode().put("apiVersion", "v1").put("kind", kind);
    object
        .putObject("metadata")
        .put("name", name + "-" + suffix)
        .putObject("labels")
        .put("app.kubernetes.io/name", "tidemark")
        .put("app.kubernetes.io/managed-by", "tidemark");
    return object;
  }

  Optional<Secret> secret(String suffix) throws IOException, InterruptedException {
    return api.get("secrets", name + "-" + suffix).map(Secret::new);
  }

  /** Creates a Secret unless it exists, and returns whether it did. */
  boolean createSecret(String suffix, Map<String, String> files)
      throws IOException, InterruptedException {
    Secret secret = new Secret(newObject("Secret", suffix));
    files.forEach(secret::put);
    return api.create("secrets", secret.object());
  }

  void save(Secret secret) throws IOException, InterruptedException {
    if (!api.replace("secrets", secret.object())) {
      throw new IOException("Secret %s was changed meanwhile; try again".formatted(secret.name()));
    }
  }

  /** A Secret whose values are text. */
  record Secret(ObjectNode object) {
    String name() {
      return object.at("/metadata/name").asString();
    }

    /** Returns a value, or an empty string if there is none. */
    String get(String key) {
      return new String(
          Base64.getDecoder().decode(object.path("data").path(key).asString()),
          StandardCharsets.UTF_8);
    }

    void put(String key, String text) {
      object
          .withObjectProperty("data")
          .put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public String toString() {
      return name();
    }
  }
}
