package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.node.log.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the token data in this node's copy of the replicated state. */
public record StoredTokens(StateReader state) implements TokenState {

  @Override
  public String clusterId() {
    return state.read(view -> view.cluster().clusterId());
  }

  @Override
  public @Nullable SigningKeyRecord signingKey(AccessKeyId id) {
    return state
        .read(view -> Optional.ofNullable(view.table(SigningKeyRecord.TABLE).get(id)))
        .orElse(null);
  }

  @Override
  public List<SigningKeyRecord> signingKeys() {
    return all(SigningKeyRecord.TABLE);
  }

  @Override
  public List<TokenIssuerRecord> tokenIssuers() {
    return all(TokenIssuerRecord.TABLE);
  }

  private <K extends Comparable<? super K>, V> List<V> all(TableId<K, V> table) {
    return state.read(view -> {
      List<V> records = new ArrayList<>();
      view.table(table).scanAll((key, record) -> records.add(record));
      return records;
    });
  }
}
