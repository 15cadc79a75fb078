package io.tidemark.node.namespace.decode;

import io.tidemark.core.line.TimestampRules;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.layout.TimestampLayout;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the namespaces of kind {@code timestamp} that may have issued a number. Valid within one
 * read of the state.
 */
record TimestampDecoding(View view) {

  /** The start of 2020. A smaller number is taken for something else. */
  private static final long EARLIEST_MILLIS = 1_577_836_800_000L;

  /** Returns a reading for each number that the text spells, if a namespace has passed it. */
  List<Reading> candidates(List<NamespaceRecord> namespaces, String text) {
    List<Reading> readings = new ArrayList<>();
    for (String id : KindSpelling.of(Kind.TIMESTAMP, null, text)) {
      long value = Long.parseLong(id);
      List<NamespaceName> names =
          namespaces.stream()
              .filter(each -> mayHaveIssued(each, value))
              .map(NamespaceRecord::name)
              .toList();
      if (!names.isEmpty()) {
        readings.add(Reading.Timestamp.of(value, names).of(text, id));
      }
    }
    return readings;
  }

  private boolean mayHaveIssued(NamespaceRecord namespace, long value) {
    if (namespace.rule().kind() != Kind.TIMESTAMP) {
      return false;
    }
    // A restored cluster may have created it again, and the age of a changed one is unknown.
    boolean ageIsKnown = view.cluster().epoch() == 1 && namespace.isUnchanged(view);
    return TimestampLayout.millis(value)
            >= (ageIsKnown ? namespace.changedMillis() : EARLIEST_MILLIS)
        && value < TimestampRules.unreserved(view, namespace);
  }
}
