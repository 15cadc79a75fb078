package io.tidemark.core.access;

/** What the replicated state decided about a {@link TokenCommand}, if it did not refuse it. */
public sealed interface TokenOutcome extends AccessOutcome {

  /** Every node knows the key, or will before it refuses a token by it. */
  record SigningKeyRegistered(SigningKeyRecord key) implements TokenOutcome {

    @Override
    public boolean isOfAccess() {
      return false;
    }
  }

  /**
   * The issuer stands as asked.
   *
   * @param created whether nobody had the name before
   */
  record TokenIssuerStored(TokenIssuerRecord issuer, boolean created) implements TokenOutcome {}

  /** The issuer is trusted no longer. */
  record TokenIssuerDeleted(IssuerName name) implements TokenOutcome {}
}
