package io.tidemark.importer.table;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open file, whose format is recognized by its content. */
public sealed interface TableFile extends Closeable permits TextFile, Workbook {

  /**
   * Opens a file.
   *
   * @param encoding the user's choice for a text, which only a byte order mark overrides
   */
  static TableFile open(FileContent content, @Nullable Charset encoding, FileLimits limits)
      throws IOException {
    String magic = HexFormat.of().formatHex(content.start(4));
    return switch (magic) {
      case "" -> throw new UnreadableFileException("is empty and has no header; export it again");
      case "504b0304" -> Workbook.open(content, limits);
      case "d0cf11e0" ->
          throw new UnreadableFileException(
              "is an old .xls workbook, or has a password; save the sheet as CSV or as .xlsx"
                  + " without a password");
      case "25504446" ->
          throw new UnreadableFileException("is a PDF; export the list as CSV or .xlsx");
      case "1f8b0800", "1f8b0808" ->
          throw new UnreadableFileException("is compressed; unpack it first");
      default -> new TextFile(content, TextEncoding.of(content, encoding));
    };
  }

  /** Returns the worksheets, or the ways to split the text, the most usual first. */
  List<Table> tables();

  /** Returns whether it is not Unicode, and is read as Windows-1252. */
  default boolean isEncodingAssumed() {
    return false;
  }

  /** Returns whether a U+FFFD in a cell may stand for bytes that could not be decoded. */
  default boolean hasInvalidBytes() {
    return false;
  }
}
