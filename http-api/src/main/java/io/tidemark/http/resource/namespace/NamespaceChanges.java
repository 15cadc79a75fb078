package io.tidemark.http.resource.namespace;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.value.FieldFault;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.Preconditions;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.NamespaceService.Change;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Applies conditional and read-modify-write changes to namespaces. */
final class NamespaceChanges {

  /** The maximum number of attempts of a read-modify-write change. */
  private static final int ATTEMPTS_MAX = 5;

  private final NamespaceService node;
  private final NamespaceReadService reads;

  NamespaceChanges(NamespaceService node, NamespaceReadService reads) {
    this.node = node;
    this.reads = reads;
  }

  /** Computes the new definition of a namespace from the stored one. */
  @FunctionalInterface
  interface Revision {
    /**
     * Returns the definition to store. Called again after a concurrent change.
     *
     * @param stored the namespace, if it exists
     */
    NamespaceBody of(Optional<NamespaceRecord> stored);
  }

  /** Stores a rule. If a deleted namespace forbids it, the error names what that had. */
  Change put(
      Exchange exchange,
      NamespaceName name,
      NamespaceBody body,
      Precondition precondition,
      NamespaceService.Options options) {
    try {
      return node.put(
          exchange.context(), name, body.rule(), precondition, body.neverIssued(), options);
    } catch (ProblemException e) {
      throw explained(exchange, name, e);
    }
  }

  /**
   * Refuses the preview of a rule with which the namespace couldn't be created. Any rule may be
   * tried out under the name of an existing namespace, so its refusal is only a warning.
   */
  Optional<String> previewWarning(Exchange exchange, NamespaceName name, NamespaceBody body) {
    try {
      node.check(exchange.context(), name, body.rule());
    } catch (ProblemException e) {
      // Other refusals, such as a quota's, say nothing about the rule.
      if (e.isRefusal(Problem.Code.RULE_FROZEN) || e.isRefusal(Problem.Code.RULE_INVALID)) {
        if (stored(exchange, name).isEmpty()) {
          throw explained(exchange, name, e);
        }
        return Optional.of("this rule can't be saved: " + e.problem().detail());
      }
    }
    return Optional.empty();
  }

  private ProblemException explained(Exchange exchange, NamespaceName name, ProblemException e) {
    return e.isRefusal(Problem.Code.RULE_FROZEN)
        ? reads
            .findDeleted(exchange.context(), name)
            .map(deleted -> withFormerValues(e.problem(), deleted.namespace()))
            .orElse(e)
        : e;
  }

  private static ProblemException withFormerValues(Problem frozen, NamespaceRecord tombstone) {
    JsonNode rule = ApiJson.MAPPER.valueToTree(Namespace.of(tombstone));
    String values =
        Stream.concat(Stream.of("kind"), frozen.faults().stream().map(FieldFault::field))
            .map(field -> field.split("\\.", -1)[0])
            .distinct()
            .filter(rule::has)
            .map(field -> field + " " + rule.get(field))
            .collect(Collectors.joining(", "));
    return ProblemException.refused(
        frozen.code(),
        "namespace %1$s was deleted, and had %2$s; bring it back with POST /v1/namespaces/%1$s/undelete; %3$s"
            .formatted(tombstone.name(), values, frozen.detail()),
        frozen.faults());
  }

  /** Updates a namespace with compare-and-set, so that no concurrent change is lost. */
  Change revise(
      Exchange exchange, NamespaceName name, NamespaceService.Options options, Revision revision) {
    Preconditions conditions = Preconditions.of(exchange);
    for (int attempt = 1; ; attempt++) {
      Optional<NamespaceRecord> stored = stored(exchange, name);
      requireMet(conditions, name, stored);
      NamespaceBody body = revision.of(stored);
      Precondition unchanged =
          stored.isPresent()
              ? new Precondition.AtGeneration(stored.get().generation())
              : new Precondition.Absent();
      try {
        return put(exchange, name, body, unchanged, options);
      } catch (ProblemException e) {
        if (!e.isRefusal(Problem.Code.PRECONDITION_FAILED) || attempt == ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  /** Returns the precondition of a change. */
  Precondition precondition(Exchange exchange, NamespaceName name) {
    return Preconditions.of(exchange)
        .narrow(() -> stored(exchange, name).map(NamespaceRecord::generation).orElse(0L));
  }

  /** Returns whether a PUT means to create the namespace, and not to replace it. */
  boolean onlyCreates(Exchange exchange, NamespaceName name, Precondition precondition) {
    return precondition instanceof Precondition.Absent
        || (precondition instanceof Precondition.None && stored(exchange, name).isEmpty());
  }

  private static void requireMet(
      Preconditions conditions, NamespaceName name, Optional<NamespaceRecord> stored) {
    long generation = stored.map(NamespaceRecord::generation).orElse(0L);
    boolean met =
        switch (conditions) {
          case Preconditions.One(Precondition one) ->
              NamespaceRules.unmet(name, one, stored.orElse(null)) == null;
          case Preconditions.OneOf(var generations) -> generations.contains(generation);
        };
    if (!met) {
      throw Preconditions.unmet(
          stored.isEmpty()
              ? "namespace %s does not exist".formatted(name)
              : "namespace %s exists, at generation %d".formatted(name, generation));
    }
  }

  private Optional<NamespaceRecord> stored(Exchange exchange, NamespaceName name) {
    try {
      return Optional.of(reads.get(exchange.context(), name, Consistency.LINEARIZABLE).namespace());
    } catch (ProblemException e) {
      if (!e.isRefusal(Problem.Code.NAMESPACE_NOT_FOUND)) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
