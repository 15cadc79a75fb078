package io.tidemark.node.namespace.decode;

import io.tidemark.access.Permission;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.Document;
import io.tidemark.core.register.Register;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.UuidRendering;
import io.tidemark.node.namespace.decode.Reading.OfTransaction;
import io.tidemark.node.namespace.decode.Reading.Owner;
import io.tidemark.node.service.request.Caller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the documents and transactions that IDs belong to, as far as a caller may read them. Used
 * within one read of the state.
 *
 * @param stale whether a quorum failed to confirm that the view is current
 */
record Ownership(View view, Caller caller, boolean stale) {

  /** The owner of an ID that is not from a sequence, and the namespace that issued it. */
  record Found(NamespaceRecord namespace, Owner owner) {}

  /** Returns the owners of an ID in its canonical spelling, or of a UUID in any rendering. */
  List<Found> ofId(Kind kind, String id) {
    List<Found> found = new ArrayList<>();
    for (String text : renderings(kind, id)) {
      for (Register.Owner known : Register.byId(view, caller.tenant(), text)) {
        NamespaceRecord namespace = known.namespace();
        if (namespace.rule().kind() != kind || !caller.may(Permission.READ, namespace.name())) {
          continue;
        }
        Document document = known.document();
        TransactionRecord transaction = known.transaction();
        if (document != null) {
          found.add(new Found(namespace, of(namespace, document)));
        } else if (transaction != null) {
          found.add(new Found(namespace, of(namespace.name(), transaction)));
        }
      }
    }
    return found;
  }

  /** Returns the transaction that a UUID identifies, if the caller may read it. */
  Optional<Owner> ofTransactionId(Kind kind, String id) {
    return renderings(kind, id).stream()
        .flatMap(text -> transaction(text).stream())
        .filter(row -> caller.mayReach(row.scope(), Permission.READ))
        .findFirst()
        .map(row -> of(null, row));
  }

  /** Returns the transaction that has a value without having committed it. */
  Optional<Owner> ofUncommitted(
      NamespaceRecord namespace, LineKey line, long value, String series) {
    return Optional.ofNullable(TransactionOfValues.of(view, line, value))
        .filter(row -> !row.hasDocuments())
        .filter(row ->
            row.items().stream()
                .anyMatch(item ->
                    item.line(line.tenant()).equals(line)
                        && item.numbers().range().first() <= value
                        && value < item.numbers().range().end()
                        && item.numbers().details().series().equals(series)))
        .map(row -> of(namespace.name(), row));
  }

  Owner of(NamespaceRecord namespace, Document document) {
    return new Owner(
        Optional.of(namespace.name()),
        document.ref(),
        transaction(document.transaction()).map(this::stateOf),
        document.cancelled() ? "cancelled" : "issued",
        document.details().series(),
        document.details().documentDate(),
        Instant.ofEpochMilli(document.issuedMillis()),
        PersonRecord.resolve(view, document.by()),
        stale);
  }

  /** The transaction's own ref is shown only for its own id, where it names nothing else. */
  private Owner of(@Nullable NamespaceName namespace, TransactionRecord transaction) {
    OfTransaction state = stateOf(transaction);
    return new Owner(
        Optional.ofNullable(namespace),
        namespace == null ? transaction.opening().ref() : "",
        Optional.of(state),
        state.state().name().toLowerCase(Locale.ROOT),
        "",
        "",
        Instant.ofEpochMilli(transaction.opening().millis()),
        PersonRecord.resolve(view, transaction.ending().by()),
        stale);
  }

  private OfTransaction stateOf(TransactionRecord transaction) {
    return new OfTransaction(transaction.id(), transaction.stateAt(AgeRecord.servedMillis(view)));
  }

  private Optional<TransactionRecord> transaction(String id) {
    return TransactionKey.isId(id)
        ? Optional.ofNullable(
            view.table(TransactionRecord.TABLE).get(new TransactionKey(caller.tenant(), id)))
        : Optional.empty();
  }

  static boolean isUuid(Kind kind) {
    return kind == Kind.UUID7 || kind == Kind.UUID4;
  }

  private static List<String> renderings(Kind kind, String id) {
    return UuidRendering.parseAny(id)
        .filter(_ -> isUuid(kind))
        .map(uuid ->
            Stream.of(UuidRendering.values())
                .map(form -> form.format(uuid.most(), uuid.least()))
                .distinct()
                .toList())
        .orElse(List.of(id));
  }
}
