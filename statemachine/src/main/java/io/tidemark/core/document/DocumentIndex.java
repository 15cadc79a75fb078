package io.tidemark.core.document;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The indexes for documents that no single number line orders: those of other kinds than sequences,
 * and those of series with their own lines.
 */
public final class DocumentIndex {

  /**
   * The documents of such a namespace in the order of issue. The key is the namespace and a serial
   * number.
   */
  public static final TableId<RangeKey, DocumentLink> IN_ORDER =
      new TableId<>("documents_in_order", 49, FeatureLevel.REGISTER, 1_000_000);

  /** The documents of other kinds than sequences, by their ID. */
  public static final TableId<IdKey, DocumentLink> BY_ID =
      new TableId<>("documents_by_id", 50, FeatureLevel.REGISTER, 1_000_000);

  /** The last serial number of each such namespace. */
  public static final TableId<NamespaceKey, Long> SERIALS =
      new TableId<>("document_serials", 51, FeatureLevel.REGISTER, TableId.SHARED);

  /** The serial number of a document that its line orders. */
  public static final long NO_SERIAL = 0;

  private static final int ID_LENGTH_MAX = 128;

  private DocumentIndex() {}

  /** Returns whether the namespace's documents are in {@link #IN_ORDER}. */
  public static boolean covers(NamespaceRecord namespace) {
    return namespace.rule().sequence() == null || Lines.areBySeries(namespace);
  }

  public static RangeKey keyOf(NamespaceRecord namespace, long serial) {
    return new RangeKey(
        new LineKey(namespace.tenant(), namespace.number(), PeriodLabel.NONE), serial);
  }

  /** Appends a document to the order of issue. Returns its serial number, or {@link #NO_SERIAL}. */
  public static long append(Transition transition, NamespaceRecord namespace, DocumentLink link) {
    if (!covers(namespace)) {
      return NO_SERIAL;
    }
    long serial =
        Objects.requireNonNullElse(transition.view().table(SERIALS).get(namespace.key()), NO_SERIAL)
            + 1;
    transition.put(SERIALS, namespace.key(), serial);
    transition.put(IN_ORDER, keyOf(namespace, serial), link);
    return serial;
  }

  /**
   * Records IDs that the proposer generated. Returns a rejection if a document has one already, or
   * null.
   */
  public static @Nullable Rejected addIds(
      Transition transition, NamespaceRecord namespace, List<String> ids, DocumentLink link) {
    for (String id : ids) {
      if (id.isEmpty() || id.length() > ID_LENGTH_MAX) {
        return Rejected.of(
            RejectionReason.BAD_COMMAND, "an ID has 1 to %d characters".formatted(ID_LENGTH_MAX));
      }
      IdKey key = IdKey.of(namespace.tenant(), id, namespace.number());
      if (transition.view().table(BY_ID).get(key) != null) {
        return Rejected.of(
            RejectionReason.STALE_GENERATION,
            "another document has the generated ID; retry the request");
      }
      transition.put(BY_ID, key, link);
    }
    return null;
  }

  /** Removes a document from both indexes, as far as it is in them. */
  public static void remove(
      Transition transition, NamespaceRecord namespace, long serial, List<String> ids) {
    if (serial != NO_SERIAL) {
      transition.delete(IN_ORDER, keyOf(namespace, serial));
    }
    ids.forEach(
        id -> transition.delete(BY_ID, IdKey.of(namespace.tenant(), id, namespace.number())));
  }
}
