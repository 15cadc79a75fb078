package io.tidemark.node.exchange;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Waits for a change that an issuer has not applied, and acknowledges those that it has. It
 * confirms nothing: only {@link IssuerPoll} does.
 */
public final class IssuerWatch {
  private IssuerWatch() {}

  /**
   * @param appliedIndex the log index up to which the issuer has applied all changes
   * @param waitMillis how long to wait for a change
   * @param staleTokenIssuers the token issuers that seem to have published a new key
   */
  public record Request(
      long incarnation,
      String processNonce,
      long appliedIndex,
      long waitMillis,
      List<String> staleTokenIssuers) {}

  /**
   * @param changed whether the issuer should poll
   * @param leader the leader that the voter knows, if any
   * @param serving whether the voter accepts clients' requests
   * @param httpAddress where it does
   */
  public record Response(
      boolean changed,
      long replicatedMillis,
      @Nullable String leader,
      boolean serving,
      String httpAddress) {}
}
