package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Records the hour in which each key was last used, batching many keys into one log entry. If a
 * node crashes before reporting, the key's next use is recorded instead.
 */
public final class ApiKeyUsageReporter {

  private static final long HOUR_MILLIS = 3_600_000;

  private final Authorizer authorizer;
  private final AccessState state;
  private final Proposer proposer;
  private final LinkedHashSet<AccessKeyId> waiting = new LinkedHashSet<>();

  /** The keys reported in this hour. An issuer's copy of a key doesn't show its latest use. */
  private final Set<AccessKeyId> reported = ConcurrentHashMap.newKeySet();

  private long hour;

  /** Creates a reporter for the keys that the authorizer sees. */
  public ApiKeyUsageReporter(Authorizer authorizer, AccessState state, Proposer proposer) {
    this.authorizer = authorizer;
    this.state = state;
    this.proposer = proposer;
  }

  /**
   * Begins to report the used keys that have no recorded use in this hour. Call it periodically.
   */
  public synchronized void report() {
    long current = state.replicatedMillis() / HOUR_MILLIS * HOUR_MILLIS;
    if (current != hour) {
      hour = current;
      reported.clear();
    }
    authorizer.takeUsed().stream().filter(id -> !reported.contains(id)).forEach(waiting::add);
    reportNext();
  }

  /** Reports one more batch, so that many keys don't hold up the log. Call it more often. */
  synchronized void reportNext() {
    List<AccessKeyId> batch = new ArrayList<>();
    for (int i = 0; i < AccessCommand.NoteKeyUse.IDS_MAX && !waiting.isEmpty(); i++) {
      AccessKeyId id = waiting.removeFirst();
      ApiKeyRecord key = state.key(id);
      reported.add(id);
      if (key == null ? !state.isAbsent(id) : key.usedMillis() < hour) {
        batch.add(id);
      }
    }
    if (!batch.isEmpty()) {
      var _ =
          proposer
              .propose(new AccessCommand.NoteKeyUse(batch), RequestContext.ofNode())
              .thenAccept(proposal -> {
                if (!(proposal instanceof Proposal.Decided)) {
                  batch.forEach(reported::remove);
                }
              });
    }
  }
}
