package io.tidemark.simulation;

import io.tidemark.core.TestCommands;
import io.tidemark.core.command.Command;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.ForeignValue;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.namespace.Closing;
import io.tidemark.core.namespace.FormerRetention;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.register.RegisterCommand;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.Precondition;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Numbers, corrects, cancels and imports documents, explains gaps, continues after foreign numbers,
 * and resumes after a restore. It uses few refs and values, so that the commands of different nodes
 * collide.
 */
final class RegisterWorkload {

  private static final int REFS = 16;
  private static final int UNDATED_REFS = 2;
  private static final int FOREIGN_VALUES = 12;

  private final Chance chance;

  /** The documents that the lost cluster numbered after its backup. */
  private final List<LostCluster.Issued> books;

  private final Map<RegisterNamespace, List<ImportRow>> lastImports =
      new EnumMap<>(RegisterNamespace.class);

  /** The day in January on which most documents are dated. */
  private int today = 2;

  RegisterWorkload(Chance chance, List<LostCluster.Issued> books) {
    this.chance = chance;
    this.books = books;
  }

  static String ref(int number) {
    return "order " + number;
  }

  void operate(IssuingProcess process) {
    int commands = chance.between(1, 4);
    for (int i = 0; i < commands; i++) {
      RegisterNamespace namespace =
          chance.percent(25)
              ? RegisterNamespace.BILLS
              : chance.oneOf(List.of(RegisterNamespace.values()));
      NamespaceRecord known = process.namespace(namespace.id());
      Command command =
          known == null
              ? namespace.create()
              : namespace.isGapless()
                  ? ofGapless(namespace, known.generation(), process.dateEndMillis())
                  : ofExpiring(namespace, known);
      process.proposer().propose(command, OutcomeCallback.IGNORED);
    }
  }

  private Command ofGapless(RegisterNamespace namespace, long generation, long dateEndMillis) {
    return switch (chance.between(0, 16)) {
      case 0 -> cancel(namespace);
      case 1, 2, 3 -> importing(namespace, generation);
      case 4 ->
          new LineCommand.SkipValues(
              namespace.id(),
              generation,
              chance.oneOf(RegisterNamespace.SERIES),
              namespace.label(),
              namespace.period(),
              foreignValue(namespace) + 1,
              GapRecord.Cause.EXTERNAL,
              "");
      case 5, 6 -> new RegisterCommand.Resume(namespace.id(), generation, lastNumbers(namespace));
      case 7 ->
          new RegisterCommand.CancelValue(
              namespace.id(),
              chance.oneOf(RegisterNamespace.SERIES),
              namespace.label(),
              chance.between(1, FOREIGN_VALUES),
              "sent back");
      case 8 -> {
        long first = foreignValue(namespace);
        yield new RegisterCommand.ExplainGap(
            namespace.id(),
            chance.oneOf(RegisterNamespace.SERIES),
            namespace.label(),
            first,
            first + chance.between(0, 2),
            "drafts",
            false);
      }
      case 9 ->
          TestCommands.putNamespace(
              namespace.id(),
              namespace.rule().withClosing(closing()),
              new Precondition.AtGeneration(generation));
      default -> {
        int ref = chance.between(1, REFS);
        yield namespace.bind(
            generation,
            ref(ref),
            details(series(ref)),
            ref > REFS - UNDATED_REFS ? dateEndMillis : LineCommand.NO_DATE_END);
      }
    };
  }

  /** An overwrite repeats the last import, with all its documents as issued. */
  private Command importing(RegisterNamespace namespace, long generation) {
    List<ImportRow> last = lastImports.get(namespace);
    if (last != null && chance.percent(25)) {
      List<ImportRow> issued =
          last.stream()
              .map(row ->
                  new ImportRow(
                      row.number(), row.epoch(), row.ref(), "", ImportRow.State.ISSUED, ""))
              .toList();
      return new RegisterCommand.Import(
          namespace.id(), generation, issued, true, IssueScope.UNSTATED, true);
    }
    List<ImportRow> rows = rows(namespace);
    lastImports.put(namespace, rows);
    return new RegisterCommand.Import(
        namespace.id(), generation, rows, chance.percent(50), IssueScope.UNSTATED, false);
  }

  private Closing closing() {
    return chance.percent(30)
        ? chance.oneOf(List.of(Closing.NONE, Closing.REOPEN))
        : Closing.of(LocalDate.of(2027, 1, chance.between(1, today)));
  }

  /** The retention comes late, so that the first sweep finds expired documents. */
  private Command ofExpiring(RegisterNamespace namespace, NamespaceRecord known) {
    boolean keptForEver =
        known.rule().retentionMillis() == 0
            || !known.formerRetention().equals(FormerRetention.NONE);
    if (keptForEver && chance.percent(25)) {
      return new NamespaceCommand.PutNamespace(
          namespace.id(),
          namespace.rule().withRetention(chance.between(1_000L, 6_000L)),
          new Precondition.AtGeneration(known.generation()),
          false,
          chance.percent(70));
    }
    if (chance.percent(15)) {
      return cancel(namespace);
    }
    String ref = ref(chance.between(1, 3));
    return namespace == RegisterNamespace.PAYMENTS
        ? new IdempotentCommand.BindId(
            ref, namespace.id(), Long.toHexString(chance.anyLong()), corrected())
        : namespace.bind(known.generation(), ref, DocumentDetails.NONE.withCorrects(corrected()));
  }

  private @Nullable DocumentId corrected() {
    return chance.percent(25)
        ? new DocumentId(RegisterNamespace.BILLS.id(), "north/2027/00000" + chance.between(1, 3))
        : null;
  }

  /** Often cancels a document of the last import, which an overwrite may then try to reinstate. */
  private Command cancel(RegisterNamespace namespace) {
    List<ImportRow> last = lastImports.get(namespace);
    String ref =
        last != null && chance.percent(50)
            ? chance.oneOf(last).ref()
            : ref(chance.between(1, namespace.isGapless() ? REFS : 3));
    return new IdempotentCommand.CancelRef(namespace.id(), RefKey.hashOf(ref), "sent back");
  }

  /** Returns some rows from the books, or from another system. */
  private List<ImportRow> rows(RegisterNamespace namespace) {
    List<ImportRow> rows = new ArrayList<>();
    for (RefRecord lost : booksOf(namespace)) {
      if (chance.percent(40)) {
        ForeignValue number = namespace.value(lost.value(), lost.details());
        rows.add(
            new ImportRow(
                number,
                1,
                lost.ref(),
                "",
                chance.percent(20) ? ImportRow.State.CANCELLED : ImportRow.State.UNSTATED,
                ""));
      }
    }
    int foreign = chance.between(rows.isEmpty() ? 1 : 0, 2);
    for (int i = 0; i < foreign; i++) {
      int ref = chance.between(1, 2 * REFS);
      ForeignValue number = namespace.value(foreignValue(namespace), details(series(ref)));
      rows.add(
          new ImportRow(
              number, 1, ref(ref), "", chance.oneOf(List.of(ImportRow.State.values())), ""));
    }
    return rows;
  }

  /** Returns a number of another system, which is above all that the books have. */
  private long foreignValue(RegisterNamespace namespace) {
    long last = booksOf(namespace).stream().mapToLong(RefRecord::value).max().orElse(0);
    return last + chance.between(1, FOREIGN_VALUES);
  }

  /**
   * Returns the last number of each line in the books, whether or not it was imported. Sometimes it
   * overstates them, which helps once a foreign number has moved the mark past the books.
   */
  private List<ForeignValue> lastNumbers(RegisterNamespace namespace) {
    long margin = chance.percent(50) ? 0 : 2 * FOREIGN_VALUES;
    Map<String, ForeignValue> last = new TreeMap<>();
    for (RefRecord lost : booksOf(namespace)) {
      last.put(
          namespace.lineOf(lost.details().series()),
          namespace.value(lost.value() + margin, lost.details()));
    }
    return List.copyOf(last.values());
  }

  private List<RefRecord> booksOf(RegisterNamespace namespace) {
    return books.stream()
        .filter(issued -> issued.namespace() == namespace)
        .map(LostCluster.Issued::document)
        .toList();
  }

  /** Returns the ref's usual series, and sometimes any other or none. */
  private String series(int ref) {
    if (chance.percent(10)) {
      return chance.percent(30) ? "" : chance.oneOf(RegisterNamespace.SERIES);
    }
    return RegisterNamespace.SERIES.get(ref % RegisterNamespace.SERIES.size());
  }

  private DocumentDetails details(String series) {
    if (today < 31 && chance.percent(30)) {
      today++;
    }
    return RegisterNamespace.details(series, chance.percent(20) ? chance.between(1, today) : today)
        .withCorrects(corrected());
  }
}
