package io.tidemark.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.RegisterCluster.Line;
import io.tidemark.period.Reset;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackwardScanTest {

  private static final Line INVOICES = Line.of("invoices");

  @TempDir Path directory;
  private RegisterCluster cluster;

  @BeforeEach
  void formCluster() {
    cluster = new RegisterCluster(directory);
    cluster.create("invoices", NamespaceRule.of(RegisterCluster.GAPLESS));
  }

  @Test
  void denseRunsBetweenHugeHolesAreListedInReverse() {
    for (long first : List.of(1L, 70_000L, SequenceRule.VALUE_MAX - 299)) {
      cluster.imported(
          "invoices",
          LongStream.range(first, first + 300)
              .mapToObj(value -> INVOICES.row(value, "", ""))
              .toArray(ImportRow[]::new));
    }

    List<Document> expected = cluster.documents("invoices").reversed();
    assertEquals(900, expected.size());
    assertEquals(expected, cluster.newestFirst("invoices", 1_000));
    assertEquals(expected, cluster.newestFirst("invoices", 50));
  }

  @Test
  void pagesContinueAcrossPeriodsWithAndWithoutDocuments() {
    cluster.create(
        "invoices",
        NamespaceRule.of(
            RegisterCluster.GAPLESS.withTemplate("{date:yyyy}-{seq:4}", Reset.YEARLY, "UTC")));
    assertEquals(List.of(), cluster.newestFirst("invoices", 1));
    cluster.number(new Line("invoices", "", 2027), "new");
    cluster.granted(
        LineOutcome.HighWaterMarkRaised.class,
        cluster.continuing(new Line("invoices", "", 2026), 5));
    cluster.imported("invoices", new Line("invoices", "", 2025).row(900, "old", ""));

    assertEquals(
        List.of("new", "old"),
        cluster.newestFirst("invoices", 1).stream().map(Document::ref).toList());
  }
}
