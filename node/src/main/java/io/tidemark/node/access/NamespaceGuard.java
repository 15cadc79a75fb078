package io.tidemark.node.access;

import io.tidemark.access.Permission;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Answer;
import io.tidemark.node.service.Caller;
import io.tidemark.node.service.Problem;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs an operation only if the caller has a permission in every namespace that it affects. The
 * check stops at the first refusal, so a refused request is counted once.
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
  <T> Answer<T> require(
      Caller caller,
      Permission permission,
      Answer<List<NamespaceName>> namespaces,
      Supplier<Answer<T>> operation) {
    return check(caller, _ -> permission, namespaces, operation);
  }

  /** Runs the operation if the caller may either read or issue in each of the namespaces. */
  <T> Answer<T> requireReadOrIssue(
      Caller caller, Answer<List<NamespaceName>> namespaces, Supplier<Answer<T>> operation) {
    return check(
        caller,
        name -> caller.may(Permission.ISSUE, name) ? Permission.ISSUE : Permission.READ,
        namespaces,
        operation);
  }

  private <T> Answer<T> check(
      Caller caller,
      Function<NamespaceName, Permission> required,
      Answer<List<NamespaceName>> namespaces,
      Supplier<Answer<T>> operation) {
    return switch (namespaces) {
      case Answer.Denied<List<NamespaceName>>(Problem problem) -> Answer.denied(problem);
      case Answer.Granted<List<NamespaceName>>(List<NamespaceName> names) -> {
        for (NamespaceName name : names) {
          Problem refusal = admission.refusal(caller, required.apply(name), name);
          if (refusal != null) {
            yield Answer.denied(refusal);
          }
        }
        yield operation.get();
      }
    };
  }
}
