package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the hour in which each key was last used, batching many keys into one log entry. If a
 * node crashes before reporting, the key's next use is recorded instead.
 */
public final class ApiKeyUsageReporter {

  private static final long HOUR_MILLIS = 3_600_000;

  private final Authorizer authorizer;
  private final AccessState state;
  private final Proposer proposer;

  /** Creates a reporter for the keys that the authorizer sees. */
  public ApiKeyUsageReporter(Authorizer authorizer, AccessState state, Proposer proposer) {
    this.authorizer = authorizer;
    this.state = state;
    this.proposer = proposer;
  }

  /** Reports the used keys that have no recorded use in this hour. Call it periodically. */
  public void report() {
    long hour = state.replicatedMillis() / HOUR_MILLIS * HOUR_MILLIS;
    List<AccessKeyId> unreported = new ArrayList<>();
    for (AccessKeyId id : authorizer.takeUsed()) {
      ApiKeyRecord key = state.key(id);
      if (key != null
          && key.usedMillis() < hour
          && unreported.size() < AccessCommand.NoteKeyUse.IDS_MAX) {
        unreported.add(id);
      }
    }
    if (!unreported.isEmpty()) {
      var _ = proposer.propose(new AccessCommand.NoteKeyUse(unreported), RequestContext.ofNode());
    }
  }
}
