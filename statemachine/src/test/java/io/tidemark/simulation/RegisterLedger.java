package io.tidemark.simulation;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.RequestHash;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the documents of the {@link RegisterNamespace}s, whichever system numbered them. */
final class RegisterLedger {

  private record LineName(RegisterNamespace namespace, String line) {}

  private record Ref(RegisterNamespace namespace, RequestHash hash) {}

  /**
   * What must stay the same about a document. Only a sequence has a value, and only others an ID.
   */
  private record Identity(String series, long value, String id) {
    static Identity of(RefRecord record) {
      return new Identity(record.details().series(), record.value(), record.entry().id());
    }
  }

  private record Document(Identity number, long issuedMillis, boolean cancelled) {}

  private static final class Line {
    /** The ref that each value was given to, here or elsewhere. It outlives the retention. */
    private final Map<Long, String> owners = new HashMap<>();

    private long next = 1;
    private String lastDay = "";
  }

  private final Coverage coverage;
  private final Map<LineName, Line> lines = new HashMap<>();
  private final Map<Ref, Document> documents = new HashMap<>();
  private final Map<RegisterNamespace, Long> retentions = new EnumMap<>(RegisterNamespace.class);
  private final ClosingLedger closings;
  private final Set<Ref> importedAsCancelled = new HashSet<>();
  private int featureLevel;
  private boolean held;
  private boolean restored;
  private long storedDocuments;
  private boolean changed;

  RegisterLedger(Coverage coverage) {
    this.coverage = coverage;
    this.closings = new ClosingLedger(coverage);
  }

  void restoredFrom(LostCluster old) {
    old.backedUp().forEach(each -> numbered(each.namespace(), each.document()));
    line(RegisterNamespace.CREDITS, "").next += old.bound();
    for (LostCluster.Issued each : old.lost()) {
      RefRecord lost = each.document();
      line(each.namespace(), lost.details().series()).owners.put(lost.value(), lost.ref());
    }
    held = true;
    restored = true;
  }

  void ruleIs(Command command, NamespaceRecord stored) {
    RegisterNamespace namespace = RegisterNamespace.of(stored.name());
    if (namespace != null) {
      // No run serves for seven days, so a retention that must wait never takes effect.
      boolean waits =
          !((NamespaceCommand.PutNamespace) command).immediateRetention()
              && featureLevel >= FeatureLevel.DELAYED_RETENTION
              && documents.keySet().stream().anyMatch(ref -> ref.namespace() == namespace);
      if (!waits) {
        retentions.put(namespace, stored.rule().retentionMillis());
      }
      closings.put(namespace, command, stored);
    }
  }

  /** Checks a reply. Returns false if the command is not one of the register's. */
  boolean decided(Command command, Reply reply) {
    NamespaceName name = targetOf(command);
    RegisterNamespace namespace = name == null ? null : RegisterNamespace.of(name);
    if (namespace == null) {
      return false;
    }
    long now = reply.replicatedTimeMillis();
    Outcome outcome = reply.outcome();
    if (outcome instanceof Outcome.Rejected rejected) {
      refused(namespace, command, rejected, now);
      return true;
    }
    changed = true;
    switch (command) {
      case IdempotentCommand.CancelRef cancel ->
          cancelled(new Ref(namespace, cancel.ref()), (IdempotentOutcome.RefBound) outcome, now);
      case RegisterCommand.Import rows ->
          imported(namespace, rows, (RegisterOutcome.Imported) outcome, now);
      case RegisterCommand.CancelValue cancel ->
          cancelledByValue(namespace, cancel, (RegisterOutcome.Amended) outcome, now);
      case RegisterCommand.ExplainGap _ -> coverage.saw(Happening.GAP_EXPLAINED);
      case RegisterCommand.Resume resume ->
          resumed(namespace, resume, (RegisterOutcome.Resumed) outcome);
      case LineCommand.SkipValues skip -> {
        Line line = line(namespace, skip.series());
        line.next = Math.max(line.next, skip.to());
        coverage.saw(Happening.CONTINUED);
      }
      default -> bound(namespace, (IdempotentOutcome.RefBound) outcome, now);
    }
    return true;
  }

  /** Notices deleted documents. Only the sweep of a retention lowers their number. */
  void applied(SimulatedStore after) {
    featureLevel = after.cluster().featureLevel();
    long stored = after.table(RefRecord.TABLE).rows();
    if (stored < storedDocuments) {
      coverage.saw(Happening.DOCUMENT_SWEPT);
    }
    if (changed || stored != storedDocuments) {
      checkCorrections(after);
    }
    changed = false;
    storedDocuments = stored;
  }

  private void checkCorrections(SimulatedStore after) {
    List<String> named = new ArrayList<>();
    after
        .table(RefRecord.TABLE)
        .scanAll((key, record) -> {
          DocumentId target = record.details().corrects();
          return target == null || named.add(key.ref() + " corrects " + RefKey.hashOf(target.id()));
        });
    List<String> indexed = new ArrayList<>();
    after
        .table(Corrections.TABLE)
        .scanAll((key, row) -> {
          row.items()
              .forEach(item -> indexed.add(item.document().ref() + " corrects " + key.ref()));
          return true;
        });
    named.sort(null);
    indexed.sort(null);
    if (!named.equals(indexed)) {
      throw new InvariantViolation(
          Invariant.CORRECTIONS_LINKED_BOTH_WAYS,
          "the documents say %s, the index %s".formatted(named, indexed));
    }
    if (!named.isEmpty()) {
      coverage.saw(Happening.DOCUMENT_CORRECTED);
    }
  }

  private static @Nullable NamespaceName targetOf(Command command) {
    return switch (command) {
      case IdempotentCommand.BindRef c -> c.reservation().namespace();
      case IdempotentCommand.BindId c -> c.namespace();
      case IdempotentCommand.CancelRef c -> c.namespace();
      case LineCommand.SkipValues c -> c.namespace();
      case RegisterCommand c -> c.namespace();
      default -> null;
    };
  }

  private void refused(
      RegisterNamespace namespace, Command command, Outcome.Rejected rejected, long now) {
    coverage.refused(rejected.reason());
    if (rejected.reason() == RejectionReason.NAMESPACE_HELD && !isHeld(namespace)) {
      throw new InvariantViolation(Invariant.HELD_UNTIL_RESUMED, namespace + " is still held");
    }
    if (rejected.reason() == RejectionReason.REF_NOT_FOUND
        && command instanceof IdempotentCommand.CancelRef cancel
        && kept(new Ref(namespace, cancel.ref()), now) != null) {
      throw new InvariantViolation(Invariant.DOCUMENT_HAS_ONE_NUMBER, cancel + " found nothing");
    }
  }

  private void bound(RegisterNamespace namespace, IdempotentOutcome.RefBound bound, long now) {
    RefRecord record = bound.ref();
    Ref ref = new Ref(namespace, RefKey.hashOf(record.ref()));
    Document known = kept(ref, now);
    if (bound.replayed() != (known != null)
        || (known != null
            && (!known.number().equals(Identity.of(record))
                || known.cancelled() != record.isCancelled()))) {
      throw changed(bound, known);
    }
    if (known != null) {
      coverage.saw(
          namespace == RegisterNamespace.PAYMENTS ? Happening.ID_REPEATED : Happening.REF_REPEATED);
      return;
    }
    if (isHeld(namespace)) {
      throw new InvariantViolation(Invariant.HELD_UNTIL_RESUMED, "the hold let pass " + record);
    }
    if (documents.containsKey(ref)) {
      coverage.saw(Happening.EXPIRED_REF_NUMBERED_AGAIN);
    }
    if (restored && namespace.isGapless()) {
      coverage.saw(
          namespace == RegisterNamespace.BILLS
              ? Happening.NUMBERED_AFTER_HOLD
              : Happening.NUMBERED_AFTER_RAISE);
    }
    numbered(namespace, record);
  }

  private void numbered(RegisterNamespace namespace, RefRecord record) {
    closings.added(namespace, RefKey.hashOf(record.ref()), record.details(), false);
    documents.put(
        new Ref(namespace, RefKey.hashOf(record.ref())),
        new Document(Identity.of(record), record.boundMillis(), false));
    if (namespace == RegisterNamespace.PAYMENTS) {
      return;
    }
    Line line = line(namespace, record.details().series());
    String owner = line.owners.get(record.value());
    if (owner != null || record.value() < line.next) {
      throw taken(record, owner);
    }
    if (record.value() > line.next) {
      throw new InvariantViolation(
          Invariant.EVERY_VALUE_ACCOUNTED_FOR, "%s passes over %d".formatted(record, line.next));
    }
    if (namespace == RegisterNamespace.BILLS
        && record.details().day().compareTo(line.lastDay) < 0) {
      throw new InvariantViolation(
          Invariant.DATES_IN_ORDER, "%s follows one of %s".formatted(record, line.lastDay));
    }
    take(line, record.value(), record.ref(), record.details());
  }

  private void cancelled(Ref ref, IdempotentOutcome.RefBound bound, long now) {
    Document known = kept(ref, now);
    if (known == null
        || !known.number().equals(Identity.of(bound.ref()))
        || known.cancelled() != bound.replayed()
        || !bound.ref().isCancelled()) {
      throw changed(bound, known);
    }
    documents.put(ref, new Document(known.number(), known.issuedMillis(), true));
    closings.changed(ref.namespace(), ref.hash(), known.cancelled());
    confirmed(ref);
    coverage.saw(Happening.REF_CANCELLED);
  }

  private void cancelledByValue(
      RegisterNamespace namespace,
      RegisterCommand.CancelValue command,
      RegisterOutcome.Amended outcome,
      long now) {
    String owner = line(namespace, command.series()).owners.getOrDefault(command.value(), "");
    Ref ref = new Ref(namespace, RefKey.hashOf(owner));
    Document known = kept(ref, now);
    if (known == null
        || !known.number().equals(new Identity(command.series(), command.value(), ""))
        || known.cancelled() != outcome.replayed()) {
      throw changed(command, known);
    }
    documents.put(ref, new Document(known.number(), known.issuedMillis(), true));
    closings.changed(namespace, ref.hash(), known.cancelled());
    confirmed(ref);
    coverage.saw(Happening.CANCELLED_BY_ID);
  }

  private void confirmed(Ref ref) {
    if (featureLevel >= FeatureLevel.CONFIRMED_CANCELLATIONS && importedAsCancelled.remove(ref)) {
      coverage.saw(Happening.IMPORTED_CANCELLATION_CONFIRMED);
    }
  }

  private void imported(
      RegisterNamespace namespace,
      RegisterCommand.Import command,
      RegisterOutcome.Imported outcome,
      long now) {
    int added = 0;
    for (ImportRow row : command.rows()) {
      ForeignValue foreign = row.number();
      Line line = line(namespace, foreign.details().series());
      String owner = line.owners.get(foreign.value());
      if (owner != null && !owner.equals(row.ref())) {
        throw taken(row, owner);
      }
      Ref ref = new Ref(namespace, RefKey.hashOf(row.ref()));
      Identity number = new Identity(foreign.details().series(), foreign.value(), "");
      Document known = kept(ref, now);
      if (known == null) {
        added++;
        closings.added(namespace, ref.hash(), foreign.details(), isHeld(namespace));
        coverage.saw(
            foreign.value() < line.next ? Happening.IMPORTED_INTO_A_GAP : Happening.IMPORTED);
        documents.put(ref, new Document(number, now, row.state() == ImportRow.State.CANCELLED));
        take(line, foreign.value(), row.ref(), foreign.details());
        if (row.state() == ImportRow.State.CANCELLED && !isHeld(namespace)) {
          importedAsCancelled.add(ref);
        }
      } else if (known.number().equals(number)) {
        coverage.saw(Happening.IMPORT_REPEATED);
        if (row.state() == ImportRow.State.CANCELLED && !known.cancelled()) {
          if (!command.update() && !isHeld(namespace)) {
            throw changed(row, known);
          }
          documents.put(ref, new Document(number, known.issuedMillis(), true));
          closings.changed(namespace, ref.hash(), isHeld(namespace));
          coverage.saw(Happening.CANCELLED_BY_IMPORT);
        } else if (row.state() == ImportRow.State.ISSUED && known.cancelled()) {
          reinstated(ref, known, command);
        }
      } else {
        throw changed(row, known);
      }
    }
    if (added != outcome.imported()) {
      throw new InvariantViolation(
          Invariant.DOCUMENT_HAS_ONE_NUMBER,
          "%s has %d new rows, but returned %s".formatted(command, added, outcome));
    }
  }

  private void reinstated(Ref ref, Document known, RegisterCommand.Import command) {
    if (!command.overwrite() || !importedAsCancelled.remove(ref)) {
      throw new InvariantViolation(
          Invariant.CANCELLATION_FINAL, "%s reinstated %s".formatted(command, known));
    }
    documents.put(ref, new Document(known.number(), known.issuedMillis(), false));
    closings.changed(ref.namespace(), ref.hash(), false);
    coverage.saw(Happening.REINSTATED);
  }

  private void resumed(
      RegisterNamespace namespace,
      RegisterCommand.Resume command,
      RegisterOutcome.Resumed outcome) {
    if (outcome.wasHeld() != isHeld(namespace)) {
      throw new InvariantViolation(
          Invariant.HELD_UNTIL_RESUMED, "%s returned %s".formatted(command, outcome));
    }
    if (outcome.wasHeld()) {
      held = false;
      for (ForeignValue last : command.marks()) {
        Line line = line(namespace, last.details().series());
        line.next = Math.max(line.next, last.value() + 1);
      }
    }
  }

  private static void take(Line line, long value, String ref, DocumentDetails details) {
    line.owners.put(value, ref);
    line.next = Math.max(line.next, value + 1);
    if (details.day().compareTo(line.lastDay) > 0) {
      line.lastDay = details.day();
    }
  }

  /** Returns the ref's document, unless it has none or the retention has passed. */
  private @Nullable Document kept(Ref ref, long now) {
    Document known = documents.get(ref);
    long retention = retentions.getOrDefault(ref.namespace(), 0L);
    return known != null && retention > 0 && now >= known.issuedMillis() + retention ? null : known;
  }

  private boolean isHeld(RegisterNamespace namespace) {
    return held && namespace == RegisterNamespace.BILLS;
  }

  private Line line(RegisterNamespace namespace, String series) {
    return lines.computeIfAbsent(
        new LineName(namespace, namespace.lineOf(series)), _ -> new Line());
  }

  private static InvariantViolation changed(Object now, @Nullable Document known) {
    return new InvariantViolation(
        Invariant.DOCUMENT_HAS_ONE_NUMBER, "%s, but the document was %s".formatted(now, known));
  }

  private static InvariantViolation taken(Object document, @Nullable String owner) {
    return new InvariantViolation(
        Invariant.NUMBER_HAS_ONE_DOCUMENT,
        "%s has the number of %s".formatted(document, owner == null ? "another system" : owner));
  }
}
