package io.tidemark.node.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.core.access.SigningKeyRecord;
import io.tidemark.core.access.TokenIssuerRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Port: reads the token data in this node's copy of the replicated state. Never blocks.
 * Thread-safe.
 */
public interface TokenState {

  /** Returns the cluster id, which is the audience of the cluster's tokens. */
  String clusterId();

  /** Returns the signing key with this id, or null if it doesn't exist. */
  @Nullable SigningKeyRecord signingKey(AccessKeyId id);

  /** Returns all signing keys. */
  List<SigningKeyRecord> signingKeys();

  /** Returns all trusted external issuers. */
  List<TokenIssuerRecord> tokenIssuers();
}
