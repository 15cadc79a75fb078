package io.tidemark.core.access;

/** The result of a successful {@link TokenCommand}. */
public sealed interface TokenOutcome extends AccessOutcome {

  /** The key was stored. A node catches up before it rejects a token signed with it. */
  record SigningKeyRegistered(SigningKeyRecord key) implements TokenOutcome {

    @Override
    public boolean affectsAuthorization() {
      return false;
    }
  }

  /**
   * The issuer was stored.
   *
   * @param created whether it is new
   */
  record TokenIssuerStored(TokenIssuerRecord tokenIssuer, boolean created)
      implements TokenOutcome {}

  /** The issuer was deleted. */
  record TokenIssuerDeleted(TokenIssuerName name) implements TokenOutcome {}
}
