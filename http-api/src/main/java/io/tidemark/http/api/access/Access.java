package io.tidemark.http.api.access;

import static io.tidemark.http.json.ApiJson.emptyToNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Permission;
import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.access.AccessControlService.AccessStatus;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of access control.
 *
 * @param mode whether credentials are required
 * @param rootKeys number of root keys
 * @param denials recent requests on this node that no grant allowed
 */
public record Access(
    @Schema(oneOf = AccessMode.class) String mode,
    // If it defaulted to 0, the CLI would go on to replace the root keys.
    @JsonProperty(required = true) long rootKeys,
    List<Denial> denials) {

  /**
   * Requests that no grant allowed.
   *
   * @param principal the caller; null if it presented no key
   * @param from the client's address
   * @param permission the missing permission
   * @param namespace the namespace concerned
   * @param fault why the credential is invalid
   * @param times number of occurrences
   * @param last the latest occurrence
   */
  public record Denial(
      @Nullable String principal,
      String from,
      @Schema(oneOf = Permission.class) String permission,
      @Nullable String namespace,
      @Nullable String fault,
      long times,
      Instant last) {

    private static Denial of(AccessControlService.Denial denial) {
      return new Denial(
          emptyToNull(denial.principal().text()),
          denial.from(),
          denial.permission().word(),
          denial.namespace() == null ? null : denial.namespace().value(),
          emptyToNull(denial.fault()),
          denial.times(),
          denial.last());
    }
  }

  /** Converts the node's result. */
  public static Access of(AccessStatus status) {
    return new Access(
        status.mode().word(),
        status.rootKeys(),
        status.denials().stream().map(Denial::of).toList());
  }
}
