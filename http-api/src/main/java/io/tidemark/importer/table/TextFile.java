package io.tidemark.importer.table;

import io.tidemark.node.support.UnicodeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A CSV file or a printed list. Only its header can tell which. */
final class TextFile implements TableFile {

  private static final int START_BYTES = 64 << 10;
  private static final String SEPARATORS = ",;\t|";
  private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([^\"\\r\\n])");
  private static final Pattern MARKUP = Pattern.compile("(?i)\\s*<(?:\\?xml|!doctype|html|table)");

  private final FileContent content;
  private final TextEncoding encoding;
  private final String start;

  TextFile(FileContent content, TextEncoding encoding) throws IOException {
    this.content = content;
    this.encoding = encoding;
    String text = new String(content.start(START_BYTES), encoding.charset());
    this.start = text.startsWith(UnicodeText.BYTE_ORDER_MARK) ? text.substring(1) : text;
    if (MARKUP.matcher(start).lookingAt()) {
      throw new UnreadableFileException(
          "is HTML or XML; open it in a spreadsheet, and save the sheet as CSV or .xlsx");
    }
  }

  @Override
  public List<Table> tables() {
    List<Table> tables = new ArrayList<>();
    PrintedList.withBars(this).ifPresent(tables::add);
    Matcher declaration = DECLARATION.matcher(start);
    String separators = (declaration.lookingAt() ? declaration.group(1) : "") + SEPARATORS;
    separators
        .chars()
        .forEach(separator -> tables.add(new SeparatedValues(this, (char) separator)));
    PrintedList.withFixedWidths(this).ifPresent(tables::add);
    return tables;
  }

  /** Returns the beginning of the text. */
  String start() {
    return start;
  }

  /** Returns the rows that {@code parser} makes of the text from a line of {@link #start} on. */
  Stream<TableRow> rowsFrom(int line, Function<BufferedReader, Stream<TableRow>> parser)
      throws IOException {
    BufferedReader reader =
        new BufferedReader(new InputStreamReader(content.open(), encoding.charset()));
    try {
      reader.mark(1);
      if (reader.read() != UnicodeText.BYTE_ORDER_MARK.charAt(0)) {
        reader.reset();
      }
      for (int skipped = 1; skipped < line; skipped++) {
        reader.readLine();
      }
    } catch (IOException e) {
      reader.close();
      throw e;
    }
    return parser.apply(reader).onClose(() -> closeUnchecked(reader));
  }

  private static void closeUnchecked(Reader reader) {
    try {
      reader.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isEncodingAssumed() {
    return encoding.isAssumed();
  }

  @Override
  public boolean hasInvalidBytes() {
    return !encoding.isValid();
  }

  /** Each stream of rows opens and closes the file itself. */
  @Override
  public void close() {}
}
