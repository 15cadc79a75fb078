package io.tidemark.importer.reconcile;

import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.importer.RowTraits;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.document.IdFormat;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The fields of a document that both sides may have. An unknown one is empty.
 *
 * @param key the same for all spellings of the ID
 * @param row 0 for a document of the register
 */
record ComparedDocument(
    String key,
    int row,
    String id,
    String ref,
    String date,
    String state,
    String transaction,
    String corrects,
    RowTraits traits) {

  /** Sorts numbers without padding by their value. */
  static final Comparator<String> KEY_ORDER =
      (a, b) -> a.length() == b.length() ? a.compareTo(b) : Integer.compare(a.length(), b.length());

  static final Spool.Codec<ComparedDocument> CODEC =
      new Spool.Codec<>() {
        @Override
        public void write(DataOutput out, ComparedDocument document) throws IOException {
          out.writeUTF(document.key);
          out.writeInt(document.row);
          for (String text :
              List.of(
                  document.id,
                  document.ref,
                  document.date,
                  document.state,
                  document.transaction,
                  document.corrects)) {
            out.writeUTF(text);
          }
          document.traits.write(out);
        }

        @Override
        public ComparedDocument read(DataInput in) throws IOException {
          return new ComparedDocument(
              in.readUTF(),
              in.readInt(),
              in.readUTF(),
              in.readUTF(),
              in.readUTF(),
              in.readUTF(),
              in.readUTF(),
              in.readUTF(),
              RowTraits.read(in));
        }
      };

  static ComparedDocument of(DocumentRow row, RowTraits traits, IdFormat ids) {
    return new ComparedDocument(
        ids.key(row.id()),
        row.row(),
        row.id(),
        row.ref(),
        row.date(),
        row.state(),
        row.transaction(),
        row.corrects(),
        traits);
  }

  /**
   * An ID of a former template may pass for a spelling of the current one, so it needs a key too.
   */
  static ComparedDocument of(ListedDocument document, IdFormat ids) {
    return new ComparedDocument(
        ids.key(document.id()),
        0,
        document.id(),
        Objects.toString(document.ref(), ""),
        Objects.toString(document.date(), ""),
        document.state(),
        Objects.toString(document.transaction(), ""),
        Objects.toString(document.corrects(), ""),
        RowTraits.NONE);
  }

  /** Returns whether this row says nothing that another row of the document doesn't. */
  boolean repeats(ComparedDocument other) {
    return (ref.isEmpty() || ref.equals(other.ref))
        && (date.isEmpty() || date.equals(other.date))
        && (state.isEmpty() || state.equals(other.state))
        && (transaction.isEmpty() || transaction.equals(other.transaction))
        && (corrects.isEmpty() || corrects.equals(other.corrects));
  }
}
