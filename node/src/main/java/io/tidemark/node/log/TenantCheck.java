package io.tidemark.node.log;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;

/**
 * Ends a long poll or an upload whose tenant is deleted. The caller was authenticated only at the
 * start, and must not see the next tenant of that name.
 */
public final class TenantCheck {
  private final ClusterState state;
  private final TenantId tenant;
  private final Optional<Identity> identity;

  private record Identity(long createdMillis, TenantRecord.Predecessor predecessor) {}

  /** Remembers which tenant has this name now. */
  public TenantCheck(ClusterState state, TenantId tenant) {
    this.state = state.ungated();
    this.tenant = tenant;
    this.identity = readIdentity();
  }

  /** Throws if that tenant was deleted. Call it after each read, before returning the result. */
  public void requireNotDeleted() {
    if (!readIdentity().equals(identity)) {
      throw ProblemException.refused(
          Problem.Code.TENANT_NOT_FOUND, "tenant %s was deleted".formatted(tenant));
    }
  }

  private Optional<Identity> readIdentity() {
    return state.readLocal(view ->
        Optional.ofNullable(TenantRecord.of(view, tenant))
            .map(found -> new Identity(found.createdMillis(), found.predecessor())));
  }
}
