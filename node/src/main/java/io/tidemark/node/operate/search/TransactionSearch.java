package io.tidemark.node.operate.search;

import io.tidemark.access.Permission;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.operate.search.SearchService.Match;
import io.tidemark.node.register.transaction.TransactionPrinting;
import io.tidemark.node.service.request.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Looks a text up as the id or the ref of a transaction. Used by one thread, within one read. */
final class TransactionSearch {

  /** How many transactions are compared with a ref, which has no index. */
  private static final int SCANNED_MAX = 20_000;

  private final Scope scope;
  private final Caller caller;
  private final Ranking ranking;
  private final Optional<NamespaceName> namespace;
  private final Effort scanned = new Effort(SCANNED_MAX);

  TransactionSearch(Scope scope, Ranking ranking, Optional<NamespaceName> namespace) {
    this.scope = scope;
    this.caller = scope.caller();
    this.ranking = ranking;
    this.namespace = namespace;
  }

  boolean isComplete() {
    return !scanned.isExceeded();
  }

  void byId(String id) {
    stored(id)
        .filter(row -> isVisible(row, Permission.READ, Permission.ISSUE))
        .ifPresent(row -> add(Rank.EXACT, row));
  }

  /** Finds the transactions with one of these refs, or else those with a similar ref or id. */
  void scan(List<String> forms) {
    if (!caller.may(Permission.READ, namespace.orElse(null))) {
      return;
    }
    Spellings spellings = new Spellings(forms.getLast());
    Effort samples = new Effort(Spellings.SAMPLES_MAX);
    List<TransactionRecord> similar = new ArrayList<>();
    scope
        .view()
        .table(TransactionRecord.TABLE)
        .scanUnordered(
            new TransactionKey(caller.tenant(), TransactionKey.ID_LOWEST),
            null,
            key -> key.tenant().equals(caller.tenant()),
            (_, row) -> {
              if (isVisible(row, Permission.READ)) {
                String ref = row.opening().ref();
                if (forms.contains(ref)) {
                  add(Rank.EXACT, row);
                } else if (similar.size() <= SearchService.MATCHES_MAX
                    && (spellings.isSimilar(ref) || spellings.isSimilar(row.id()))) {
                  similar.add(row);
                }
                if (samples.take()) {
                  spellings.learn(row.id());
                }
              }
              return ranking.hasRoom() && scanned.take();
            });
    if (!ranking.has(Rank.KNOWN_ID)) {
      similar.forEach(row -> add(Rank.SIMILAR_NAME, row));
      spellings.forEach((id, rank) ->
          stored(id)
              .filter(row -> isVisible(row, Permission.READ))
              .ifPresent(row -> add(rank, row)));
    }
  }

  private Optional<TransactionRecord> stored(String id) {
    return Optional.of(id)
        .filter(TransactionKey::isId)
        .map(_ ->
            scope
                .view()
                .table(TransactionRecord.TABLE)
                .get(new TransactionKey(caller.tenant(), id)));
  }

  private void add(Rank rank, TransactionRecord row) {
    ranking.add(
        rank,
        new Match.OfTransaction(
            new TransactionPrinting(scope.printing()).status(scope.view(), caller, row, true)));
  }

  private boolean isVisible(TransactionRecord row, Permission... anyOf) {
    TransactionScope its = row.scope();
    return namespace.map(its.namespaces()::contains).orElse(true) && caller.mayReach(its, anyOf);
  }
}
