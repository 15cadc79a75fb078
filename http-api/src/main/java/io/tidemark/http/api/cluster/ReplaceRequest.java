package io.tidemark.http.api.cluster;

import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * The request that replaces a voter.
 *
 * @param by the new node, or a listener
 * @param raftAddress HOST:PORT of a new node
 */
public record ReplaceRequest(
    @NotNull(message = "is missing") String by, @Nullable String raftAddress) implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    MemberChecks.checkName(errors, "by", by);
    MemberChecks.checkAddress(errors, raftAddress);
  }
}
