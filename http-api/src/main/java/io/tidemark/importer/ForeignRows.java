package io.tidemark.importer;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.document.DocumentFile;
import io.tidemark.importer.document.DocumentRow;
import io.tidemark.importer.table.Cells;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Suggests the {@code --where} that leaves out another journal's rows, but no cancellation. */
final class ForeignRows {

  private static final int CONDITIONS_MAX = 10;
  private static final Pattern FROM_FIRST_DIGIT = Pattern.compile("(?s)\\d.*");

  private final DocumentFile file;
  private final Collection<DocumentRow> foreign;
  private final List<DocumentRow> own;

  ForeignRows(DocumentFile file, Collection<DocumentRow> all, Set<DocumentRow> foreign) {
    this.file = file;
    this.foreign = foreign;
    this.own = all.stream().filter(row -> !foreign.contains(row)).toList();
  }

  /** Returns the options, or none if the rows can't be told from the others. */
  List<SuggestedOption> exclusion() {
    List<SuggestedOption> byType = exclusionByType();
    return (byType.isEmpty() && !own.isEmpty()) ? exclusionById() : byType;
  }

  /** A payment whose number happens to be plausible goes with the other payments. */
  List<SuggestedOption> exclusionByType() {
    Set<String> types = foreign.stream().map(DocumentRow::type).collect(Collectors.toSet());
    List<DocumentRow> lost = own.stream().filter(row -> types.contains(row.type())).toList();
    if (lost.size() > foreign.size()
        || lost.size() * 2 >= own.size()
        || lost.stream().anyMatch(DocumentRow::isCancelled)) {
      return List.of();
    }
    return options(
        own.stream()
            .map(DocumentRow::type)
            .filter(type -> !types.contains(type))
            .map(type -> file.typeHeading() + "=" + type),
        "leaves out the rows of type %.100s"
            .formatted(Cells.oneLine(String.join(", ", new TreeSet<>(types)))));
  }

  private List<SuggestedOption> exclusionById() {
    NavigableSet<String> ownIds =
        own.stream()
            .map(row -> Cells.folded(row.id()))
            .collect(Collectors.toCollection(TreeSet::new));
    List<String> values = new ArrayList<>();
    for (DocumentRow row : foreign) {
      String prefix = FROM_FIRST_DIGIT.matcher(row.id()).replaceFirst("");
      String nextOwn = ownIds.ceiling(Cells.folded(prefix));
      if (nextOwn == null || !nextOwn.startsWith(Cells.folded(prefix))) {
        values.add(prefix + "*");
      } else if (row.mayBeCancelled() || row.id().endsWith("*")) {
        return List.of();
      } else {
        values.add(row.id());
      }
    }
    return options(
        values.stream().map(value -> file.idHeading() + "!=" + value),
        "leaves these rows out; if they belong to this namespace, correct them instead");
  }

  private static List<SuggestedOption> options(Stream<String> conditions, String reason) {
    List<SuggestedOption> options =
        conditions
            .distinct()
            .limit(CONDITIONS_MAX + 1)
            .map(condition -> SuggestedOption.of("where", Cells.oneLine(condition), reason))
            .toList();
    return options.size() > CONDITIONS_MAX ? List.of() : options;
  }
}
