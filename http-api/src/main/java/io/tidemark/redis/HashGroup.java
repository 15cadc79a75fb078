package io.tidemark.redis;

import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.service.IssueRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Hash commands that run together: increments, which share their wait for the log, or reads of one
 * hash, which share a linearizable read.
 */
final class HashGroup {

  private final List<HashRequest> requests = new ArrayList<>();

  /** The spelling of each folded name, because the first one to arrive creates the namespace. */
  private final Map<NamespaceName, String> spellings = new HashMap<>();

  private final Set<List<String>> lanes = new HashSet<>();
  private int fields;
  private int numbers;

  HashGroup(HashRequest first) {
    include(first);
  }

  /** Adds the next command if it can run with the others, and returns whether it did. */
  boolean add(HashRequest next) {
    HashRequest first = requests.getFirst();
    String spelling = next.key().identity();
    boolean fits =
        first.count() > 0
            ? next.count() > 0
                && numbers + next.count() <= IssueRequest.COUNT_MAX
                && spellings.getOrDefault(next.key().name(), spelling).equals(spelling)
            : first.action() == HashRequest.Simple.READ
                && next.action() == HashRequest.Simple.READ
                && first.key().identity().equals(spelling)
                && fields + next.fields().size() <= SeriesCommand.SERIES_MAX;
    // Only increments of different fields get a line each in the access log.
    if (!fits || (AccessLog.isEnabled() && (next.count() == 0 || lanes.contains(next.lane())))) {
      return false;
    }
    include(next);
    return true;
  }

  private void include(HashRequest request) {
    requests.add(request);
    spellings.put(request.key().name(), request.key().identity());
    fields += request.fields().size();
    numbers += request.count();
    if (request.count() > 0) {
      lanes.add(request.lane());
    }
  }

  List<HashRequest> requests() {
    return requests;
  }
}
