package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import org.jspecify.annotations.Nullable;

/** Builds the problems that explain why a caller is not authorized, and what it needs. */
public final class AccessProblems {

  private AccessProblems() {}

  /**
   * Returns the problem for a caller that lacks a permission.
   *
   * @param namespace the affected namespace; null for none or any
   */
  public static Problem of(
      Caller caller, Permission permission, @Nullable NamespaceName namespace) {
    if (!caller.fault().isEmpty()) {
      return Problem.refused(Problem.Code.CREDENTIALS_INVALID, caller.fault());
    }
    String wanted =
        namespace == null
            ? "permission " + permission.word()
            : "permission %s for namespace %s".formatted(permission.word(), namespace);
    if (caller.mayConfigure(true)) {
      wanted +=
          "; config-reader reads definitions and makes dry runs, and config-writer also changes"
              + " rules and quotas";
    }
    return caller.isAnonymous()
        ? Problem.refused(
            Problem.Code.CREDENTIALS_REQUIRED,
            "this needs a key with %s, sent as Authorization: Bearer tmk_...".formatted(wanted))
        : Problem.refused(
            Problem.Code.NOT_ALLOWED, "%s has no %s".formatted(caller.principal(), wanted));
  }
}
