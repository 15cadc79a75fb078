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
  private final ConcurrentMap<String, String> answers = new ConcurrentHashMap<>();

  /** A node's response. */
  record Answer(int status, String body) {}

  /** Takes the requested count of numbers as {@code ids}, or a single one as {@code id}. */
  private String ids(Object count) {
    long many = count instanceof Long given ? given : 1;
    long end = numbers.addAndGet(many);
    List<String> ids = LongStream.range(end - many, end).mapToObj(Long::toString).toList();
    String told =
        count instanceof Long ? "\"ids\":" + Json.write(ids) : "\"id\":" + Json.write(ids.get(0));
    // Later versions may add fields.
    return "{%s,\"news\":{\"more\":[null,1.5e3,{}]}}".formatted(told);
  }

  Answer answer(String method, String path, String key, Map<String, Object> body) {
    String name = String.valueOf(body.get("namespace"));
    if (path.equals("/health/readiness")) {
      return new Answer(200, "{}");
    }
    if (path.equals("/v1/generate")) {
      if (name.equals("none")) {
        return problem(404, "namespace_not_found");
      }
      String once = name.equals("invoices") ? key + body.getOrDefault("ref", "") : key;
      if (name.equals("invoices") && once.isEmpty()) {
        return problem(400, "idempotency_key_required");
      }
      if (name.equals("few") && body.get("count") instanceof Long count && count > 1) {
        return problem(507, "sequence_exhausted");
      }
      return new Answer(
          200,
          once.isEmpty()
              ? ids(body.get("count"))
              : answers.computeIfAbsent(once, unused -> ids(body.get("count"))));
    }
    if (path.equals("/v1/transactions") && !key.isEmpty()) {
      return new Answer(201, answers.computeIfAbsent(key, unused -> transaction("open")));
    }
    if (path.startsWith("/v1/namespaces/")) {
      String mode = path.endsWith("/tickets") ? "monotonic" : "range";
      return new Answer(200, "{\"mode\":\"%s\",\"frozen\":true}".formatted(mode));
    }
    return problem(404, method.equals("GET") ? "transaction_not_found" : "path_not_found");
  }

  private String transaction(String state) {
    return "{\"id\":\"t%d\",\"state\":\"%s\",\"reserved\":[]}"
        .formatted(numbers.incrementAndGet(), state);
  }

  static Answer problem(int status, String code) {
    return new Answer(
        status,
        Map.of("code", code, "detail", "as told").entrySet().stream()
            .map(field -> "\"%s\":\"%s\"".formatted(field.getKey(), field.getValue()))
            .collect(Collectors.joining(",", "{", "}")));
  }
}
