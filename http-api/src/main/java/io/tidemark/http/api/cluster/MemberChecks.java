package io.tidemark.http.api.cluster;

import io.tidemark.core.value.NodeName;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.node.config.HostPort;
import org.jspecify.annotations.Nullable;

/** Checks the node names and addresses in requests. */
final class MemberChecks {

  private MemberChecks() {}

  static void checkName(FieldErrors errors, String field, @Nullable String name) {
    if (name != null && !NodeName.isValid(name)) {
      errors.addError(field, "is not the name of a node");
    }
  }

  static void checkAddress(FieldErrors errors, @Nullable String address) {
    try {
      if (address != null) {
        HostPort.parse(address);
      }
    } catch (IllegalArgumentException e) {
      errors.addError("raft_address", String.valueOf(e.getMessage()));
    }
  }
}
