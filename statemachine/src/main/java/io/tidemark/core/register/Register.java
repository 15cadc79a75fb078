package io.tidemark.core.register;

import io.tidemark.core.document.Cancellation;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.IdKey;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the documents of a namespace. It hides those that are past the namespace's retention. */
public final class Register {

  /** Receives the rows of a scan. It may read the state. */
  @FunctionalInterface
  public interface Visitor {
    /**
     * Returns whether to continue.
     *
     * @param document null for a row that doesn't match, so that the visitor can bound its work
     */
    boolean visit(Position position, @Nullable Document document);
  }

  /**
   * The owner of an ID that is not from a sequence.
   *
   * @param document null while its transaction is not committed
   * @param transaction null if it has a ref
   */
  public record Owner(
      NamespaceRecord namespace,
      @Nullable Document document,
      @Nullable TransactionRecord transaction) {}

  /** A document that corrects another. */
  public record Correction(NamespaceRecord namespace, Document document) {}

  private Register() {}

  /**
   * Visits the documents at or after a position, in the order of issue. On one number line, that is
   * the order of period and value, where imported and backdated documents have their natural place.
   *
   * @param series a filter; null for all
   * @param label a filter; null for all periods
   */
  public static void scan(
      View view,
      NamespaceRecord namespace,
      @Nullable String series,
      @Nullable PeriodLabel label,
      Position from,
      Visitor visitor) {
    Visitor filtering = filtering(view, namespace, series, label, visitor);
    RegisterScan scan = new RegisterScan(view, namespace);
    if (isBySerial(namespace, series)) {
      scan.inOrder(from, filtering);
      return;
    }
    LineKey line = Lines.key(view, namespace, series == null ? "" : series, PeriodLabel.NONE);
    if (line != null) {
      scan.byValue(
          line.namespaceNumber(),
          label,
          label == null || from.label().equals(label) ? from : new Position(label, 0),
          filtering);
    }
  }

  /** Returns whether it stores any document, even an expired one, or an early number. */
  public static boolean hasRows(View view, NamespaceRecord namespace) {
    List<Position> first = new ArrayList<>(1);
    scan(view, namespace, null, null, Position.START, (position, _) -> !first.add(position));
    return !first.isEmpty();
  }

  /** As {@link #scan}, but visits the documents at or before a position, newest first. */
  public static void scanBackward(
      View view,
      NamespaceRecord namespace,
      @Nullable String series,
      @Nullable PeriodLabel label,
      Position from,
      Visitor visitor) {
    BackwardScan scan =
        new BackwardScan(view, namespace, filtering(view, namespace, series, label, visitor));
    if (isBySerial(namespace, series)) {
      scan.inOrder(from);
    } else {
      scan.byValue(series == null ? "" : series, label, from);
    }
  }

  private static boolean isBySerial(NamespaceRecord namespace, @Nullable String series) {
    return DocumentIndex.covers(namespace) && (series == null || !Lines.areBySeries(namespace));
  }

  private static Visitor filtering(
      View view,
      NamespaceRecord namespace,
      @Nullable String series,
      @Nullable PeriodLabel label,
      Visitor visitor) {
    return (position, document) ->
        visitor.visit(
            position,
            document != null
                    && (series == null || series.equals(document.details().series()))
                    && (label == null || label.equals(document.label()))
                ? unlessExpired(view, namespace, document)
                : null);
  }

  /** Returns the documents that correct a printed ID, including cancelled ones. */
  public static List<Correction> correctionsOf(View view, NamespaceRecord namespace, String id) {
    List<Correction> found = new ArrayList<>();
    for (Corrections.Item item : Corrections.of(view, namespace, id)) {
      NamespaceRecord own = namespaceOf(view, namespace.tenant(), item.document());
      Document document = own.deleted() ? null : resolve(view, own, item.document());
      if (document != null && unlessExpired(view, own, document) != null) {
        found.add(new Correction(own, document));
      }
    }
    return found;
  }

  /**
   * Returns when and by whom a document was cancelled; null if it wasn't, or that is not recorded.
   */
  public static @Nullable Cancellation cancellation(
      View view, NamespaceRecord namespace, Document document) {
    if (!document.cancelled() || document.cancellation() != null || !document.ids().isEmpty()) {
      return document.cancellation();
    }
    LineKey line = Lines.key(view, namespace, document.details().series(), document.label());
    return line == null
        ? null
        : RefRecords.cancellationOfGap(view, new RangeKey(line, document.range().first()));
  }

  /** Returns the document that has this ref, or null. */
  public static @Nullable Document byRef(View view, NamespaceRecord namespace, String ref) {
    RefKey key = RefKey.of(namespace, ref);
    RefRecord record = view.table(RefRecord.TABLE).get(key);
    return record == null
        ? null
        : unlessExpired(view, namespace, Document.of(namespace, key, record));
  }

  /** Returns the document that has this value of a sequence, or null. */
  public static @Nullable Document byValue(
      View view, NamespaceRecord namespace, LineKey line, long value) {
    RefKey key = RefRecords.keyOfValue(view, namespace, line, value);
    Document document =
        key != null
            ? Document.of(namespace, key, RefRecords.stored(view, key))
            : ofTransaction(TransactionOfValues.of(view, line, value), line, value);
    return document == null || (value - document.range().first()) % document.range().step() != 0
        ? null
        : unlessExpired(view, namespace, document);
  }

  /** Returns the owners of an ID that is not from a sequence; at most one per namespace. */
  public static List<Owner> byId(View view, TenantId tenant, String id) {
    IdKey first = IdKey.of(tenant, id, 0);
    List<DocumentLink> links = new ArrayList<>(1);
    view.table(DocumentIndex.BY_ID)
        .scanNumbers(
            first,
            key -> key.tenant().equals(tenant) && key.id().equals(first.id()),
            (_, link) -> links.add(link));
    List<Owner> owners = new ArrayList<>(1);
    for (DocumentLink link : links) {
      NamespaceRecord namespace = namespaceOf(view, tenant, link);
      Document document = resolve(view, namespace, link);
      if (document == null || unlessExpired(view, namespace, document) != null) {
        owners.add(
            new Owner(
                namespace,
                document,
                link.ref() == null ? transaction(view, tenant, link.transaction()) : null));
      }
    }
    return owners;
  }

  private static NamespaceRecord namespaceOf(View view, TenantId tenant, DocumentLink link) {
    return Objects.requireNonNull(
        view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, link.namespace())));
  }

  static @Nullable Document resolve(View view, NamespaceRecord namespace, DocumentLink link) {
    RequestHash ref = link.ref();
    if (ref != null) {
      RefKey key = new RefKey(namespace.tenant(), namespace.number(), ref);
      return Document.of(namespace, key, RefRecords.stored(view, key));
    }
    TransactionRecord transaction = transaction(view, namespace.tenant(), link.transaction());
    return Document.of(transaction, transaction.items().get(link.item()));
  }

  /** Returns a transaction that an index points to. */
  static TransactionRecord transaction(View view, TenantId tenant, String id) {
    TransactionRecord stored =
        view.table(TransactionRecord.TABLE).get(new TransactionKey(tenant, id));
    if (stored == null) {
      throw new BrokenInvariantException(
          "transaction %s is in an index, but is missing".formatted(id));
    }
    return stored;
  }

  static @Nullable Document ofTransaction(
      @Nullable TransactionRecord transaction, LineKey line, long value) {
    if (transaction == null) {
      return null;
    }
    TransactionItem item = transaction.itemWith(line, value);
    return item == null ? null : Document.of(transaction, item);
  }

  private static @Nullable Document unlessExpired(
      View view, NamespaceRecord namespace, Document document) {
    return namespace.rule().retentionMillis() > 0
            && namespace.hasExpired(
                view, document.issuedMillis(), view.cluster().replicatedTimeMillis())
        ? null
        : document;
  }
}
