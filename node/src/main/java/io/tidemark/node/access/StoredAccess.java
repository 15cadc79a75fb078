package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.DeletedTenant;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.log.StateReader;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the access control data in this node's copy of the replicated state.
 *
 * @param beginsClosed whether access is enforced until the state has an access record, as the
 *     founding members agreed
 */
public record StoredAccess(StateReader state, boolean beginsClosed) implements AccessState {

  private static final AccessRecord CLOSED = new AccessRecord(AccessMode.ENFORCE, 0, List.of());

  @Override
  public AccessRecord access() {
    return state.read(view -> of(view, beginsClosed));
  }

  /** Returns the access mode and the root keys that apply in a state. */
  public static AccessRecord of(View view, boolean beginsClosed) {
    return beginsClosed && view.table(AccessRecord.TABLE).get(OneRow.KEY) == null
        ? CLOSED
        : AccessRecord.of(view);
  }

  @Override
  public @Nullable ApiKeyRecord key(AccessKeyId id) {
    return state
        .read(view -> Optional.ofNullable(view.table(ApiKeyRecord.TABLE).get(id)))
        .orElse(null);
  }

  @Override
  public @Nullable TenantRecord tenant(TenantId name) {
    return state.read(view -> Optional.ofNullable(TenantRecord.of(view, name))).orElse(null);
  }

  @Override
  public boolean hasTenants() {
    return state.read(TenantRecord::areSeveral);
  }

  @Override
  public boolean hasDeletedTenants() {
    return state.read(DeletedTenant::exists);
  }

  @Override
  public @Nullable ClusterSecret secret() {
    return state.read(view -> Optional.ofNullable(view.cluster().secret())).orElse(null);
  }

  @Override
  public long replicatedMillis() {
    return state.read(view -> view.cluster().replicatedTimeMillis());
  }
}
