package io.tidemark.core.command;

import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;

/**
 * A command and who proposed it.
 *
 * @param proposer the node
 * @param incarnation the proposing process; {@link IncarnationNumber#NONE} only for {@code
 *     IncarnationCommand.RegisterIncarnation}
 * @param clockMillis the proposer's wall clock, Unix time; feeds replicated time
 * @param nonce rises with every new proposal of the incarnation, so that a late one can be told
 *     from its successors; echoed by the reply; a retry that must not act twice repeats it
 * @param tenant whose namespaces the command is about
 * @param principal who asked, for audit; empty for the node itself
 * @param requestId the HTTP request that asked; empty for the node itself
 * @param featureLevel the lowest cluster feature level that knows the command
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

  /** The same, with another name for who asked. */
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
