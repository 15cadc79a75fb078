package io.tidemark.node.log;

import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;

/**
 * Ends a long poll whose tenant is deleted. The caller was authenticated only at the start, and
 * must not see the next tenant of that name.
 */
public final class TenantCheck {
  private final ClusterState state;
  private final TenantId tenant;
  private final Optional<Long> createdMillis;

  /** Remembers which tenant has this name now. */
  public TenantCheck(ClusterState state, TenantId tenant) {
    this.state = state.ungated();
    this.tenant = tenant;
    this.createdMillis = readCreatedMillis();
  }

  /** Throws if that tenant was deleted. Call it after each read, before returning the result. */
  public void requireNotDeleted() {
    if (!readCreatedMillis().equals(createdMillis)) {
      throw ProblemException.refused(
          Problem.Code.TENANT_NOT_FOUND, "tenant %s was deleted".formatted(tenant));
    }
  }

  private Optional<Long> readCreatedMillis() {
    return state.readLocal(
        view ->
            Optional.ofNullable(TenantRecord.of(view, tenant)).map(TenantRecord::createdMillis));
  }
}
