package io.tidemark.node.access.guard;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operation only if the caller has a permission in every namespace that it affects. The
 * check stops at the first refusal, so a refused request is counted once. An operation that affects
 * no namespace, such as a transaction that reserves nothing, needs the permission in at least one.
 */
final class NamespaceGuard {

  private final Admission admission;

  NamespaceGuard(Admission admission) {
    this.admission = admission;
  }

  /**
   * Runs the operation if the caller has the permission in all the namespaces.
   *
   * @param namespaces the result of looking them up; a failed lookup fails the request
   */
  <T> Result<T> require(
      Caller caller,
      Permission permission,
      Result<List<NamespaceName>> namespaces,
      Supplier<Result<T>> operation) {
    return check(caller, _ -> permission, namespaces, operation);
  }

  /** Runs the operation if the caller may either read or issue in each of the namespaces. */
  <T> Result<T> requireReadOrIssue(
      Caller caller, Result<List<NamespaceName>> namespaces, Supplier<Result<T>> operation) {
    return check(
        caller,
        name -> caller.may(Permission.ISSUE, name) ? Permission.ISSUE : Permission.READ,
        namespaces,
        operation);
  }

  private <T> Result<T> check(
      Caller caller,
      Function<@Nullable NamespaceName, Permission> required,
      Result<List<NamespaceName>> namespaces,
      Supplier<Result<T>> operation) {
    return switch (namespaces) {
      case Result.Failure<List<NamespaceName>>(Problem problem) -> Result.failure(problem);
      case Result.Success<List<NamespaceName>>(List<NamespaceName> names) -> {
        if (names.isEmpty()) {
          Problem refusal = admission.refusal(caller, required.apply(null), null);
          yield refusal == null ? operation.get() : Result.failure(refusal);
        }
        for (NamespaceName name : names) {
          Problem refusal = admission.refusal(caller, required.apply(name), name);
          if (refusal != null) {
            yield Result.failure(refusal);
          }
        }
        yield operation.get();
      }
    };
  }
}
