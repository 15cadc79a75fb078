package io.tidemark.core.command;

import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;

/**
 * A command and its origin.
 *
 * @param proposer the proposing node
 * @param incarnation the proposing process; {@link IncarnationNumber#NONE} only when it registers
 * @param clockMillis the proposer's wall clock in Unix time; an input to replicated time
 * @param nonce increases with each new proposal of the incarnation, so that a delayed proposal can
 *     be recognized. The reply echoes it. A retry that must not take effect twice reuses it
 * @param tenant the tenant that the command applies to
 * @param principal the caller, for audit; empty for the node's own commands
 * @param requestId the id of the HTTP request; empty for the node's own commands
 * @param featureLevel the lowest feature level that supports the command
 */
public record Envelope(
    NodeName proposer,
    IncarnationNumber incarnation,
    long clockMillis,
    long nonce,
    TenantId tenant,
    String principal,
    String requestId,
    int featureLevel,
    Command command) {

  /** Returns a copy with another principal. */
  public Envelope by(String name) {
    return name.equals(principal)
        ? this
        : new Envelope(
            proposer,
            incarnation,
            clockMillis,
            nonce,
            tenant,
            name,
            requestId,
            featureLevel,
            command);
  }
}
