package io.tidemark.core.document;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index from a document to those that correct it.
 *
 * <ol>
 *   <li>An item belongs to the correcting document, and is deleted with it. The corrected one need
 *       not be recorded.
 *   <li>A transaction adds its items when it opens, so that its commit never finds the row full.
 * </ol>
 *
 * @param items in the order in which their documents were recorded or updated
 */
public record Corrections(List<Item> items) {

  /** A correcting document, and how many IDs it has. */
  public record Item(DocumentLink document, int count) {}

  /**
   * Where these records are stored. The key has the hash of the corrected ID in place of a ref's.
   */
  public static final TableId<RefKey, Corrections> TABLE =
      new TableId<>("corrections", 61, FeatureLevel.CORRECTIONS, 1_000_000);

  /** How many IDs may correct one document. */
  public static final int COUNT_MAX = 100;

  public Corrections {
    items = List.copyOf(items);
  }

  /** Returns the corrections of a printed ID. */
  public static List<Item> of(View view, NamespaceRecord namespace, String id) {
    return stored(view, RefKey.of(namespace, id));
  }

  /** Returns whether any document of the namespace has corrections. */
  public static boolean existIn(View view, NamespaceRecord namespace) {
    List<RefKey> found = new ArrayList<>(1);
    view.table(TABLE)
        .scanUnordered(
            new RefKey(namespace.tenant(), namespace.number(), RequestHash.LOWEST),
            null,
            key -> key.namespaceNumber() == namespace.number(),
            (key, _) -> !found.add(key));
    return !found.isEmpty();
  }

  /** Returns a rejection if this many more IDs can't correct the target, or null. */
  public static @Nullable Rejected refusal(
      View view, TenantId tenant, @Nullable DocumentId target, long count) {
    if (target == null) {
      return null;
    }
    if (target.id().isEmpty() || target.id().length() > Template.ID_LENGTH_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "the ID of the corrected document must have 1 to %d characters"
              .formatted(Template.ID_LENGTH_MAX));
    }
    NamespaceRecord namespace = namespaceOf(view, tenant, target);
    if (namespace == null) {
      return NamespaceRules.notFound(target.namespace());
    }
    int known = of(view, namespace, target.id()).stream().mapToInt(Item::count).sum();
    return count <= COUNT_MAX - known
        ? null
        : Rejected.of(
            RejectionReason.LIMIT_REACHED,
            "%s can have %d corrections, and has %d, counting open transactions; correct one of those instead"
                .formatted(target.id(), COUNT_MAX, known));
  }

  /** Like {@link #refusal}, for a request whose node may not have seen a deletion yet. */
  public static @Nullable Rejected refusalOfNew(
      View view, TenantId tenant, @Nullable DocumentId target, long count) {
    NamespaceRecord namespace = target == null ? null : namespaceOf(view, tenant, target);
    return namespace != null
            && namespace.deleted()
            && view.cluster().featureLevel() >= FeatureLevel.CHECKED_CORRECTIONS
        ? NamespaceRules.notFound(namespace.name())
        : refusal(view, tenant, target, count);
  }

  /** Adds a correction that has no {@link #refusal}. Does nothing without a target. */
  public static void add(
      Transition transition,
      TenantId tenant,
      @Nullable DocumentId target,
      DocumentLink document,
      int count) {
    if (target != null) {
      change(transition, tenant, target, items -> items.add(new Item(document, count)));
    }
  }

  /** Removes a correction, if it is recorded. */
  public static void remove(
      Transition transition, TenantId tenant, @Nullable DocumentId target, DocumentLink document) {
    if (target != null) {
      change(
          transition,
          tenant,
          target,
          items -> items.removeIf(item -> item.document().equals(document)));
    }
  }

  private static void change(
      Transition transition, TenantId tenant, DocumentId target, Predicate<List<Item>> edit) {
    // A deleted namespace keeps its record and its number.
    NamespaceRecord namespace =
        Objects.requireNonNull(namespaceOf(transition.view(), tenant, target));
    RefKey key = RefKey.of(namespace, target.id());
    List<Item> items = new ArrayList<>(stored(transition.view(), key));
    if (!edit.test(items)) {
      return;
    }
    if (items.isEmpty()) {
      transition.delete(TABLE, key);
    } else {
      transition.put(TABLE, key, new Corrections(items));
    }
  }

  private static List<Item> stored(View view, RefKey key) {
    Corrections stored = view.table(TABLE).get(key);
    return stored == null ? List.of() : stored.items();
  }

  private static @Nullable NamespaceRecord namespaceOf(
      View view, TenantId tenant, DocumentId target) {
    return view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, target.namespace()));
  }
}
