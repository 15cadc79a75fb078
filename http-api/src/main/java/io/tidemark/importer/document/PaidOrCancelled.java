package io.tidemark.importer.document;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Asks about the status "Cancelado" if the file may use it for "paid", as in Latin America. */
final class PaidOrCancelled {

  private static final Pattern AMBIGUOUS = Vocabulary.anyOf("cancelad[oa]");
  private static final Pattern ANNULLED = Vocabulary.anyOf("anulad[oa], anulacion, nul[oa]");
  private static final Pattern UNPAID =
      Vocabulary.anyOf("pendiente, por (?:cobrar|pagar|cancelar)");
  private static final Pattern PAID = Vocabulary.anyOf("pagad[oa], cobrad[oa]");
  private static final int SPELLINGS_MAX = 100;

  private final Map<String, StateQuestion> spellings = new LinkedHashMap<>();
  private boolean hasAnnulled;
  private boolean hasUnpaid;
  private boolean hasPaid;

  PaidOrCancelled(ChosenColumns columns) {
    this.hasAnnulled = hasAnnulmentColumn(columns);
  }

  static boolean hasAnnulmentColumn(ChosenColumns columns) {
    return columns.cancellations().stream()
        .anyMatch(i -> ANNULLED.matcher(Vocabulary.words(columns.heading(i))).find());
  }

  /** Notes that the file uses a status word. */
  void noteWord(String status, boolean isAnswered) {
    String words = Vocabulary.words(status);
    hasAnnulled |= ANNULLED.matcher(words).lookingAt();
    hasUnpaid |= UNPAID.matcher(words).lookingAt();
    hasPaid |= PAID.matcher(words).matches();
    if (!isAnswered && AMBIGUOUS.matcher(words).matches() && spellings.size() < SPELLINGS_MAX) {
      spellings.putIfAbsent(status, new StateQuestion());
    }
  }

  void noteRow(int row, String id, String status) {
    StateQuestion question = spellings.get(status);
    if (question != null) {
      question.add(row, id);
    }
  }

  /** Returns whether there was anything to ask. */
  boolean ask(FileFindings findings) {
    if (!hasAnnulled && (hasPaid || !hasUnpaid)) {
      return false;
    }
    spellings.forEach((word, question) ->
        question.askOrWarn(
            findings, "state '%s' may mean paid in this file".formatted(word), word));
    return !spellings.isEmpty();
  }
}
