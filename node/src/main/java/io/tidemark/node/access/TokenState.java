package io.tidemark.node.access;

import io.tidemark.access.KeyId;
import io.tidemark.core.SigningKeyRecord;
import io.tidemark.core.TokenIssuerRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Port: what decides about tokens in the replicated state as this node has applied it. Never
 * blocks. Safe for use by many threads.
 */
public interface TokenState {

  /** For whom the tokens of this cluster are. */
  String clusterId();

  /** The cluster's feature level. */
  int featureLevel();

  /** The key by which a process signs; null if there is none, or no longer. */
  @Nullable SigningKeyRecord signingKey(KeyId id);

  /** All of them. */
  List<SigningKeyRecord> signingKeys();

  /** All outside issuers whose tokens count. */
  List<TokenIssuerRecord> issuers();
}
