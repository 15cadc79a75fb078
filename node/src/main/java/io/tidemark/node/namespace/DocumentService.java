package io.tidemark.node.namespace;

import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.node.issue.IdempotentIssuer;
import io.tidemark.node.issue.IssuingService;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.Documents;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.Optional;

/** Finds the numbers of documents in the replicated state. */
public final class DocumentService implements Documents {

  private final ClientCommands commands;
  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final SequencePrinting printing;

  /** Creates the service. Its reads are linearizable. */
  public DocumentService(
      ClientCommands commands,
      StateReader state,
      QuorumRead quorumRead,
      LeaderTracker leaderTracker,
      SequencePrinting printing) {
    this.commands = commands;
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.printing = printing;
  }

  @Override
  public Result<Document> find(RequestContext context, NamespaceName name, String ref) {
    Problem unconfirmed = quorumRead.confirm(leaderTracker.deadlineNanos());
    return unconfirmed == null
        ? state.read(view -> find(view, context, name, ref))
        : Result.failure(unconfirmed);
  }

  @Override
  public Result<Boolean> erase(RequestContext context, NamespaceName name, String ref) {
    return find(context, name, ref) instanceof Result.Failure<Document>(Problem problem)
            && !state.read(view -> isKnown(view, new NamespaceKey(context.tenant(), name), ref))
        ? Result.failure(problem)
        : commands.untilDecided(
            context,
            new IdempotentCommand.EraseRef(name, RefKey.hashOf(ref)),
            (outcome, position) -> outcome instanceof IdempotentOutcome.RefBound ? true : null);
  }

  /** Returns whether the document has a number, even in a deleted namespace. */
  private static boolean isKnown(View view, NamespaceKey key, String ref) {
    NamespaceRecord namespace = view.table(NamespaceRecord.TABLE).get(key);
    return namespace != null && view.table(RefRecord.TABLE).get(RefKey.of(namespace, ref)) != null;
  }

  private Result<Document> find(View view, RequestContext context, NamespaceName name, String ref) {
    NamespaceRecord namespace =
        view.table(NamespaceRecord.TABLE).get(new NamespaceKey(context.tenant(), name));
    if (namespace == null || namespace.deleted()) {
      return Result.failure(IssuingService.unknown(context.tenant(), name));
    }
    SequenceRule rule = namespace.rule().sequence();
    RefRecord found = view.table(RefRecord.TABLE).get(RefKey.of(namespace, ref));
    if (rule == null || found == null) {
      return Result.failure(
          Problem.refused(
              Problem.Code.REF_NOT_FOUND,
              "no document %s has a number in namespace %s".formatted(ref, name)));
    }
    return Result.of(
        new Document(
            ref,
            IdempotentIssuer.ofRef(printing, namespace, rule, found).getFirst(),
            found.value(),
            Optional.of(found.label())
                .filter(label -> !label.equals(PeriodLabel.NONE))
                .map(PeriodLabel::value),
            Instant.ofEpochMilli(found.boundMillis())));
  }
}
