package io.tidemark.node.issue;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.issue.sequence.DirectIncrement;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.IssueRequest.Source;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Generates new IDs for a request, regardless of its ref or idempotency key. Before it reports an
 * unknown namespace, it performs a linearizable read, because the namespace may have just been
 * created through another node. Thread-safe.
 *
 * @param refusal why the node accepts no requests at the moment; null while it does
 */
record FreshIds(
    IdGenerators generators,
    LeaderTracker leaderTracker,
    QuorumRead quorumRead,
    Supplier<@Nullable Problem> refusal) {

  /** Returns IDs from memory or a failure; null if the request would have to wait. */
  @Nullable Result<IdText> fromMemory(IssueRequest request, IdText text) {
    IdGenerator generator = generatorOf(request);
    return generator == null ? null : generator.tryIssue(request.count(), text);
  }

  /** Returns whether the request is for a large batch of opaque IDs, in any mode of sequence. */
  boolean isSlow(IssueRequest request) {
    if (request.count() <= SequencePrinter.QUICK_OPAQUE_MAX) {
      return false;
    }
    NamespaceRecord namespace = namespaceOf(request);
    return namespace != null && IdempotentRequest.isSlowlyPrinted(namespace);
  }

  /** Returns the request's namespace, or null if it names none that this node knows. */
  @Nullable NamespaceRecord namespaceOf(IssueRequest request) {
    return generators.idempotentCommands().namespaceOf(request);
  }

  /** Generates IDs of the present, with a timeout that starts now. Blocks. */
  Result<List<String>> generate(IssueRequest request) {
    return generate(request, leaderTracker.deadlineNanos());
  }

  /**
   * Calls the generator, and retries with its replacement as long as the generator turns out to be
   * dropped or stale. Every iteration except the last has waited for a reservation or a read.
   */
  Result<List<String>> generate(IssueRequest request, long deadline) {
    return generate(request, generatorOf(request), deadline);
  }

  /** Like {@link #generate(IssueRequest, long)}, for a request that has joined a generator. */
  Result<List<String>> generate(IssueRequest request, @Nullable IdGenerator first, long deadline) {
    boolean confirmed = false;
    for (IdGenerator generator = first; ; generator = generatorOf(request)) {
      Problem why = refusal.get();
      // A direct increment may be in the log already, and would leave a gap.
      if (why != null && !(generator instanceof DirectIncrement)) {
        return Result.failure(why);
      }
      if (generator == null && confirmed) {
        return Result.failure(notFound(request));
      }
      if (generator != null) {
        request.waitFor(generator.waitsFor());
        Result<List<String>> result = generator.issue(request.count(), deadline);
        boolean retry =
            result instanceof Result.Failure
                && (generator.isStale() || generator.isDropped())
                && leaderTracker.millisUntil(deadline) > 0;
        if (!retry) {
          return why != null && result instanceof Result.Failure ? Result.failure(why) : result;
        }
        if (generator.isDropped()) {
          continue; // It has left the map, so the next generator uses the currently applied rule.
        }
      }
      request.waitFor(Wait.LOOKUP);
      Problem unconfirmed = quorumRead.confirm(deadline);
      if (unconfirmed != null) {
        return Result.failure(unconfirmed);
      }
      confirmed = true;
      if (generator != null && request.source() instanceof Source.OfNamespace(NamespaceName name)) {
        generators.replaceStale(new NamespaceKey(request.tenant(), name), generator);
      }
    }
  }

  /**
   * Generates numbers for a date or a series. A failure is retried once this node has the latest
   * rule. Blocks.
   */
  Result<List<String>> generateDated(IssueRequest request, NamespaceKey key) {
    long deadline = leaderTracker.deadlineNanos();
    Optional<Result<List<String>>> first = attemptDated(request, key);
    if (first.isPresent()
        && (first.get() instanceof Result.Success || leaderTracker.millisUntil(deadline) <= 0)) {
      return first.get();
    }
    request.waitFor(Wait.LOOKUP);
    Problem unconfirmed = quorumRead.confirm(deadline);
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    return attemptDated(request, key).orElseGet(() -> Result.failure(unresolved(request)));
  }

  /** Returns empty if this node lacks the namespace or its latest rule. */
  private Optional<Result<List<String>>> attemptDated(IssueRequest request, NamespaceKey key) {
    request.waitFor(Wait.LOG);
    DatedNumbers dated = generators.dated();
    return Optional.ofNullable(
        dated.issue(
            key, request.date(), request.series(), request.count(), () -> generate(request)));
  }

  /** Returns the problem for a rule that is missing or stale even after a linearizable read. */
  Problem unresolved(IssueRequest request) {
    return generatorOf(request) == null
        ? notFound(request)
        : Problem.unavailable(
            Problem.Code.NO_QUORUM, "the namespace's rule was changed twice; retry the request");
  }

  @Nullable IdGenerator generatorOf(IssueRequest request) {
    if (request.creation() != null) {
      return generators.creating(request.creation(), request.context());
    }
    return switch (request.source()) {
      case Source.OfKind(var kind) -> generators.ofKind(kind);
      case Source.OfNamespace(NamespaceName name) ->
          generators.ofNamespace(new NamespaceKey(request.tenant(), name));
    };
  }

  private static Problem notFound(IssueRequest request) {
    return switch (request.source()) {
      case Source.OfNamespace(NamespaceName name) -> IssuingService.unknown(request.tenant(), name);
      case Source.OfKind(var kind) ->
          throw new IllegalStateException("no issuer for the built-in kind " + kind);
    };
  }
}
