package io.tidemark.importer.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A text laid out for reading, with bars or spaces between its columns, and without quoting. */
record PrintedList(TextFile file, Function<String, List<String>> splitter) implements Table {

  private static final int COLUMNS_MAX = 1_000;
  private static final Pattern BAR = Pattern.compile("[|│┃║]");
  private static final Pattern FRAME = Pattern.compile("^[|│┃║]|[|│┃║]$");
  private static final Pattern DASHES = Pattern.compile("[-=_─═]{2,}");
  private static final Pattern WORD = Pattern.compile("\\S+");

  /** Words with single spaces between them. */
  private static final Pattern PHRASE = Pattern.compile("\\S.*?(?=\\s\\s|\\s?$)");

  /** Returns the list if the text has ruled lines and bars. */
  static Optional<Table> withBars(TextFile file) {
    return (BAR.matcher(file.start()).find() && file.start().lines().anyMatch(PrintedList::isRuler))
        ? Optional.of(
            new PrintedList(
                file,
                line ->
                    List.of(BAR.split(FRAME.matcher(line.strip()).replaceAll(""), COLUMNS_MAX))))
        : Optional.empty();
  }

  /** Returns the list if a line looks like headings, or like their underlining. */
  static Optional<Table> withFixedWidths(TextFile file) {
    List<String> lines = file.start().lines().toList();
    List<MatchResult> columns = List.of();
    int header = 0;
    for (int i = 0; i < Math.min(lines.size(), FIRST_ROWS_MAX); i++) {
      String line = lines.get(i);
      List<MatchResult> parts =
          (isRuler(line) ? WORD : PHRASE).matcher(line).results().limit(COLUMNS_MAX).toList();
      if (parts.size() > columns.size()
          && parts.stream().noneMatch(part -> Character.isDigit(line.charAt(part.start())))) {
        columns = parts;
        header = i;
      }
    }
    if (columns.size() < 2) {
      return Optional.empty();
    }
    int[] borders = borders(columns, lines.subList(header, lines.size()));
    return Optional.of(new PrintedList(file, line -> split(line, borders)));
  }

  private static boolean isRuler(String line) {
    return DASHES.matcher(line).find() && new TableRow(0, List.of(line)).isRuledLine();
  }

  /**
   * Cells may be aligned left or right, so a border is where the fewest lines have a character
   * between two headings.
   */
  private static int[] borders(List<MatchResult> headings, List<String> lines) {
    int[] characters = new int[headings.getLast().start()];
    for (String line : lines) {
      for (int at = 0; at < Math.min(line.length(), characters.length); at++) {
        characters[at] += line.charAt(at) == ' ' ? 0 : 1;
      }
    }
    int[] borders = new int[headings.size() - 1];
    for (int i = 0; i < borders.length; i++) {
      borders[i] = headings.get(i).end();
      for (int at = borders[i]; at < headings.get(i + 1).start(); at++) {
        if (characters[at] <= characters[borders[i]]) {
          borders[i] = at;
        }
      }
    }
    return borders;
  }

  /** A word that crosses a border stays whole, because half a number would be another number. */
  private static List<String> split(String line, int[] borders) {
    List<String> cells = new ArrayList<>();
    int start = 0;
    for (Matcher word = WORD.matcher(line); word.find(); ) {
      while (cells.size() < borders.length
          && (word.start() + word.end()) / 2 > borders[cells.size()]) {
        cells.add(line.substring(start, word.start()));
        start = word.start();
      }
    }
    cells.add(line.substring(start));
    return cells;
  }

  @Override
  public boolean isPrinted() {
    return true;
  }

  @Override
  public Stream<TableRow> rowsFrom(int number) throws IOException {
    AtomicInteger next = new AtomicInteger(number);
    return file.rowsFrom(
        number,
        reader ->
            reader.lines().map(line -> new TableRow(next.getAndIncrement(), splitter.apply(line))));
  }
}
