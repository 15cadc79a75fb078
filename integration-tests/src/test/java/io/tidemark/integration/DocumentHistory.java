package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/** Creates documents, transactions and idempotency records, and checks later that they survive. */
final class DocumentHistory {

  static final String NAMESPACE = "invoices";
  static final String RULE = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";

  private final Map<String, String> numbersByRef = new ConcurrentHashMap<>();
  private final Map<String, String> transactions = new TreeMap<>();
  private final Map<String, String> idsByKey = new TreeMap<>();

  /** Adds some of everything, including a voided transaction and an open one. */
  void write(RealNode node, String prefix) {
    for (int i = 0; i < 20; i++) {
      assertTrue(tryDocument(node, prefix + "-" + i));
    }
    for (String end : List.of("commit", "void", "")) {
      String path = "/v1/transactions/%s-tx%s".formatted(prefix, end);
      ok(node.put(path, "{\"reserve\":[{\"namespace\":\"invoices\"}],\"ttl\":\"1h\"}"));
      if (!end.isEmpty()) {
        ok(node.call("POST", path + "/" + end, Map.of(), "{}"));
      }
      transactions.put(path, transaction(node, path));
      idsByKey.put(prefix + "-key" + end, idempotent(node, prefix + "-key" + end));
    }
  }

  /** Numbers a document, and returns whether that succeeded. Thread-safe. */
  boolean tryDocument(RealNode node, String ref) {
    String body = "{\"namespace\":\"invoices\",\"ref\":\"%s\"}".formatted(ref);
    try {
      Answer response = node.tryCall("POST", "/generate", Map.of(), body);
      if (response.ok()) {
        numbersByRef.put(ref, response.json().path("id").asString());
      }
      return response.ok();
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the documents so far. */
  Map<String, String> documents() {
    return Map.copyOf(numbersByRef);
  }

  /** Checks that a node has everything that was written so far. */
  void verify(RealNode node) {
    verifyDocuments(node, documents());
    transactions.forEach((path, stored) -> assertEquals(stored, transaction(node, path), path));
    idsByKey.forEach((key, id) -> assertEquals(id, idempotent(node, key), key));
  }

  static void verifyDocuments(RealNode node, Map<String, String> documents) {
    assertEquals(documents.size(), Set.copyOf(documents.values()).size(), "distinct numbers");
    documents.forEach((ref, number) ->
        assertEquals(
            number,
            ok(node.get("/v1/namespaces/invoices/refs/" + ref)).path("id").asString(),
            ref));
  }

  private static String transaction(RealNode node, String path) {
    JsonNode transaction = ok(node.get(path));
    return transaction.path("state") + " " + transaction.findValues("ids");
  }

  private static String idempotent(RealNode node, String key) {
    Map<String, String> headers = Map.of("Idempotency-Key", key);
    return ok(node.call("POST", "/generate", headers, "{\"namespace\":\"invoices\"}"))
        .path("id")
        .asString();
  }

  static JsonNode ok(Answer response) {
    assertTrue(response.ok(), response::toString);
    return response.json();
  }
}
