package io.tidemark.client;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The state that fake nodes share: the counter and the numbers assigned so far. */
final class FakeCluster {
  private final AtomicLong numbers = new AtomicLong();
  private final ConcurrentMap<String, String> responses = new ConcurrentHashMap<>();

  /** A node's response. */
  record Response(int status, String body) {}

  /** Takes the requested count of numbers as {@code ids}, or a single one as {@code id}. */
  private String ids(Object count) {
    long many = count instanceof Long given ? given : 1;
    long end = numbers.addAndGet(many);
    List<String> ids = LongStream.range(end - many, end).mapToObj(Long::toString).toList();
    String fields =
        count instanceof Long
            ? "\"ids\":" + Json.write(ids)
            : "\"id\":" + Json.write(ids.getFirst());
    // Later versions may add fields.
    return "{%s,\"news\":{\"more\":[null,1.5e3,{}]}}".formatted(fields);
  }

  Response respond(String method, String path, String key, Map<String, Object> body) {
    String name = String.valueOf(body.get("namespace"));
    if (path.equals("/health/readiness")) {
      return new Response(200, "{}");
    }
    if (path.equals("/v1/generate")) {
      if (name.equals("none")) {
        return problem(404, "namespace_not_found");
      }
      String idempotencyKey = name.equals("invoices") ? key + body.getOrDefault("ref", "") : key;
      if (name.equals("invoices") && idempotencyKey.isEmpty()) {
        return problem(400, "idempotency_key_required");
      }
      if (name.equals("few") && body.get("count") instanceof Long count && count > 1) {
        return problem(507, "sequence_exhausted");
      }
      return new Response(
          200,
          idempotencyKey.isEmpty()
              ? ids(body.get("count"))
              : responses.computeIfAbsent(idempotencyKey, _ -> ids(body.get("count"))));
    }
    if (path.equals("/v1/transactions") && !key.isEmpty()) {
      return new Response(201, responses.computeIfAbsent(key, _ -> transaction("open")));
    }
    if (path.startsWith("/v1/leases/")) {
      return new Response(200, "{\"token\":\"5\",\"ttl_remaining_millis\":600000}");
    }
    if (path.startsWith("/v1/namespaces/")) {
      String mode = path.endsWith("/tickets") ? "monotonic" : "range";
      return new Response(200, "{\"mode\":\"%s\",\"frozen\":true}".formatted(mode));
    }
    return problem(404, method.equals("GET") ? "transaction_not_found" : "path_not_found");
  }

  private String transaction(String state) {
    return "{\"id\":\"t%d\",\"state\":\"%s\",\"reserved\":[]}"
        .formatted(numbers.incrementAndGet(), state);
  }

  static Response problem(int status, String code) {
    return new Response(
        status,
        Map.of("code", code, "detail", "scripted failure", "outcome", "refused").entrySet().stream()
            .map(field -> "\"%s\":\"%s\"".formatted(field.getKey(), field.getValue()))
            .collect(Collectors.joining(",", "{", "}")));
  }
}
