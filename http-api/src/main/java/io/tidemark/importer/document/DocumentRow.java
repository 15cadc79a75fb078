package io.tidemark.importer.document;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One document of a file. A text that the row doesn't give is empty.
 *
 * @param row the line of the file on which the row begins, from 1
 * @param date in the API's format
 * @param type the kind of booking, such as "Payment"; only used for advice
 */
public record DocumentRow(
    int row,
    String id,
    String ref,
    String date,
    String state,
    String transaction,
    String reason,
    String corrects,
    String correctsNamespace,
    String type) {

  public static final String ISSUED = "issued";
  public static final String CANCELLED = "cancelled";

  /** Returns the row with these {@link #texts}. */
  public static DocumentRow of(int row, List<String> texts) {
    Iterator<String> text = texts.iterator();
    return new DocumentRow(
        row,
        text.next(),
        text.next(),
        text.next(),
        text.next(),
        text.next(),
        text.next(),
        text.next(),
        text.next(),
        text.next());
  }

  /** Returns the texts in the order of the columns, and then the type. */
  public List<String> texts() {
    return List.of(id, ref, date, state, transaction, reason, corrects, correctsNamespace, type);
  }

  /** Returns the total length of the texts. */
  public int length() {
    int length = 0;
    for (String text : texts()) {
      length += text.length();
    }
    return length;
  }

  public boolean isCancelled() {
    return state.equals(CANCELLED);
  }

  /** Also looks at a remark beside the ID, such as "INV-0002 (void)". */
  public boolean mayBeCancelled() {
    return isCancelled() || Vocabulary.mentionsCancelling(id);
  }

  /** Returns a copy without the ref. */
  public DocumentRow withoutRef() {
    return new DocumentRow(
        row, id, "", date, state, transaction, reason, corrects, correctsNamespace, type);
  }

  /** Returns the name of a column in which another row of this document says something else. */
  public Optional<String> contradiction(DocumentRow other) {
    Iterator<String> mine = texts().iterator();
    Iterator<String> theirs = other.texts().iterator();
    for (Column column : Column.values()) {
      String a = mine.next();
      String b = theirs.next();
      if (column != Column.ID && !a.isEmpty() && !b.isEmpty() && !a.equals(b)) {
        return Optional.of(column.toString());
      }
    }
    return Optional.empty();
  }

  /** Returns a copy whose empty texts are taken from another row of this document. */
  public DocumentRow completedBy(DocumentRow other) {
    List<String> mine = texts();
    List<String> theirs = other.texts();
    return of(
        row,
        IntStream.range(0, mine.size())
            .mapToObj(i -> mine.get(i).isEmpty() ? theirs.get(i) : mine.get(i))
            .toList());
  }
}
