package io.tidemark.core.series;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.FieldFault;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the series that a request names. */
public final class SeriesNames {

  private SeriesNames() {}

  /** Returns a rejection unless the command names valid series, or null. */
  public static @Nullable Rejected refusal(SeriesCommand command) {
    return switch (command) {
      case SeriesCommand.Take c -> refusal(c.series());
      case SeriesCommand.Raise c -> refusal(List.of(c.series()));
      case SeriesCommand.Delete c -> refusalOfCount(c.series().size());
      case SeriesCommand.Seed c -> {
        List<String> names = c.series().stream().map(SeriesCommand.Last::name).toList();
        yield Set.copyOf(names).size() < names.size()
            ? invalid("has a name twice; give each series one value")
            : refusal(names);
      }
    };
  }

  /** Returns a rejection unless these are valid names, and neither none nor too many, or null. */
  public static @Nullable Rejected refusal(List<String> names) {
    for (String name : names) {
      if (name.isEmpty() || name.length() > SeriesCommand.NAME_LENGTH_MAX) {
        return invalid(
            "must have 1 to %d characters in each name, not %d"
                .formatted(SeriesCommand.NAME_LENGTH_MAX, name.length()));
      }
    }
    return refusalOfCount(names.size());
  }

  private static @Nullable Rejected refusalOfCount(int count) {
    return count >= 1 && count <= SeriesCommand.SERIES_MAX
        ? null
        : invalid(
            "must have 1 to %d names, not %d%s"
                .formatted(
                    SeriesCommand.SERIES_MAX, count, count == 0 ? "" : "; split the request"));
  }

  /** Returns the rejection of a request for unprinted series in a namespace that has none. */
  public static Rejected notUnprinted(NamespaceRecord namespace) {
    return invalid(
        "can be listed, read or deleted only in a namespace with \"series_counter\":\"unprinted\", and %s is not one"
            .formatted(namespace.name()));
  }

  private static Rejected invalid(String detail) {
    return new Rejected(
        RejectionReason.SERIES_INVALID,
        "series " + detail,
        List.of(new FieldFault("series", detail)));
  }
}
