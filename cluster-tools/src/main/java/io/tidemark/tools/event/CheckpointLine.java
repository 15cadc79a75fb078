package io.tidemark.tools.event;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.http.api.event.Checkpoint;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.text.ParseException;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The last line of an export: the cluster's signature over the last event, and the public key.
 *
 * @param event the id of the last event
 * @param hash the hash of that event's line
 * @param issuer the cluster that signed
 * @param keyId the key's id in the cluster's published key set
 * @param key the public key as written in the file
 */
public record CheckpointLine(String event, String hash, String issuer, String keyId, JsonNode key) {

  private static final String CHECKPOINT = "checkpoint";
  private static final String KEY = "key";

  private static final int NOT_FOUND = 404;

  private static final int ATTEMPTS_MAX = 100;
  private static final long PAUSE_NANOS = 100_000_000;

  /** An alias for the id of the latest event. */
  static final String LATEST = "latest";

  /** The prefix of a checkpoint line. */
  static final String BEGIN = "{\"" + CHECKPOINT + "\":";

  /**
   * Requests a signed checkpoint for an event.
   *
   * @param event the event's id, or {@code latest}
   * @throws NoSuchFileException if the cluster doesn't have the event, or no longer has it
   * @throws IOException if the request fails for another reason
   */
  public static String fetch(ClientOptions client, String event) throws IOException {
    String query = event.equals(LATEST) ? "" : "?event=" + event;
    String signature =
        get(client, "/v1/events/checkpoint" + query).as(Checkpoint.class).signature();
    // The node that serves the key set may learn of a new key slightly later.
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      String line = of(signature, get(client, "/.well-known/jwks.json").as(JsonNode.class));
      if (!ApiJson.MAPPER.readTree(line).path(KEY).isMissingNode()) {
        return line;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    throw new IOException("the node doesn't know the key of the signature");
  }

  private static ApiResult.Response get(ClientOptions client, String path) throws IOException {
    ApiResult result = client.call(ApiCall.get(path));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      throw result instanceof ApiResult.Response refused && refused.status() == NOT_FOUND
          ? new NoSuchFileException(result.why())
          : new IOException(result.why());
    }
    return response;
  }

  private static String of(String signature, JsonNode keys) {
    ObjectNode line = ApiJson.MAPPER.createObjectNode().put(CHECKPOINT, signature);
    try {
      JsonNode key = keyIn(keys, SignedJWT.parse(signature).getHeader().getKeyID());
      if (!key.isMissingNode()) {
        line.set(KEY, key);
      }
    } catch (ParseException e) {
      throw new IllegalStateException("the node's signature is malformed", e);
    }
    return ApiJson.MAPPER.writeValueAsString(line);
  }

  /** Returns the key with this id from a key set, or a missing node. */
  static JsonNode keyIn(JsonNode keys, String id) {
    for (JsonNode key : keys.path("keys")) {
      if (key.path("kid").asString().equals(id)) {
        return key;
      }
    }
    return ApiJson.MAPPER.missingNode();
  }

  /**
   * Parses a line and verifies its signature against the embedded key.
   *
   * @throws IllegalArgumentException if any part of the line was changed
   */
  static CheckpointLine read(String text) {
    try {
      JsonNode line = ApiJson.MAPPER.readTree(text);
      if (!line.path(KEY).isObject()) {
        throw new IllegalArgumentException("its key is missing");
      }
      SignedJWT signed = SignedJWT.parse(line.path(CHECKPOINT).asString());
      ECKey key = ECKey.parse(line.path(KEY).toString());
      JWTClaimsSet claims = signed.getJWTClaimsSet();
      boolean whole =
          ApiJson.MAPPER.writeValueAsString(line).equals(text)
              && key.toPublicJWK().toJSONString().equals(line.path(KEY).toString())
              && JWSAlgorithm.ES256.equals(key.getAlgorithm())
              && Objects.equals(key.getKeyID(), signed.getHeader().getKeyID())
              && signed.verify(new ECDSAVerifier(key));
      if (whole) {
        return new CheckpointLine(
            claims.getStringClaim("event"),
            claims.getStringClaim("hash"),
            claims.getIssuer(),
            key.getKeyID(),
            line.path(KEY));
      }
    } catch (ParseException | JOSEException | JacksonException e) {
      throw new IllegalArgumentException("it can't be read", e);
    }
    throw new IllegalArgumentException("the signature is not by the key beside it");
  }
}
