package io.tidemark.redis;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.redis.RedisKeyRequest.Create;
import io.tidemark.redis.RedisKeyRequest.Read;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Commands that run together: {@code SET}s, which share writes to the log, or reads, which share
 * one linearizable read. Their keys have different folded names, so that spellings keep their
 * order.
 */
final class CommandGroup {

  private final List<RedisKeyRequest> requests = new ArrayList<>();
  private final Set<NamespaceName> names = new HashSet<>();

  CommandGroup(RedisKeyRequest first) {
    requests.add(first);
    names.add(first.name());
  }

  /** Adds the next command if it can run with the others, and returns whether it did. */
  boolean add(RedisKeyRequest request) {
    boolean alike =
        reads()
            ? isRead(request)
            : requests.getFirst().action() instanceof Create && request.action() instanceof Create;
    return alike && names.add(request.name()) && requests.add(request);
  }

  boolean reads() {
    return isRead(requests.getFirst());
  }

  List<RedisKeyRequest> requests() {
    return requests;
  }

  private static boolean isRead(RedisKeyRequest request) {
    return request.action() == Read.VALUE || request.action() == Read.EXISTENCE;
  }
}
