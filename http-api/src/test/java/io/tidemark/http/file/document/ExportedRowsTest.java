package io.tidemark.http.file.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.id.ListedDocument;
import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.csv.CsvTable;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** An import reads exactly what an export wrote. */
final class ExportedRowsTest {

  private static final String HEADER =
      "id,ref,transaction,series,period,date,state,issued_at,by\r\n";
  private static final String REST = ",,,2026-01-05,issued,2026-01-05T10:00:00Z,\r\n";

  private static ReadFile read(byte[] bytes) throws Exception {
    return ReadFile.of(ReadFile.PLAIN, bytes);
  }

  private static ReadFile read(String text) throws Exception {
    return read(text.getBytes(UTF_8));
  }

  private static List<String> refs(ReadFile file) {
    assertEquals(List.of(), file.problems());
    return file.rows().stream().map(DocumentRow::ref).toList();
  }

  private static Arbitrary<String> texts() {
    Arbitrary<String> awkward =
        Arbitraries.of(
            " ",
            "\t",
            "\r",
            "\n",
            "\r\n",
            "\"",
            ",",
            ";",
            "|",
            "=",
            "=\"",
            "\"&\"",
            "&",
            "'",
            "+",
            "-",
            "@",
            "#",
            "\0",
            "\0".repeat(80),
            "\u001a",
            "\u00a0",
            "\u200b",
            "\ufeff",
            "\ufffd",
            "\u2028",
            "\ud83d\ude00",
            "NULL",
            "\\N",
            "#N/A",
            "1.5E+10",
            "007",
            "true",
            "id",
            "ref",
            "sep=",
            "a",
            "ü");
    Arbitrary<String> any =
        Arbitraries.integers()
            .between(0, Character.MAX_CODE_POINT)
            .filter(c -> Character.getType(c) != Character.SURROGATE)
            .map(Character::toString);
    return Arbitraries.oneOf(awkward, awkward, awkward, any)
        .list()
        .ofMinSize(1)
        .ofMaxSize(5)
        .map(parts -> String.join("", parts));
  }

  @Provide
  Arbitrary<List<ListedDocument>> documents() {
    return Combinators.combine(
            Arbitraries.of("0001", "NULL", "id", "#1", "=\"1\"", "FT A/1", "R,1;\"2\"|"),
            texts().injectNull(0.1),
            Arbitraries.of("NULL", "-", "007", "1E5", "order-1").injectNull(0.5),
            Arbitraries.of("NULL", "-A", "01").injectNull(0.5),
            Arbitraries.of("2026-01-02", "2026-01-02T15").injectNull(0.2),
            Arbitraries.of("issued", "cancelled"),
            Arbitraries.longs().between(0, 4_000_000_000_000L).map(Instant::ofEpochMilli),
            texts().injectNull(0.5))
        .as(
            (id, ref, transaction, series, date, state, time, by) ->
                new ListedDocument(
                    id,
                    ref,
                    transaction,
                    series,
                    "2026",
                    date,
                    state,
                    time,
                    by,
                    state.equals("cancelled") ? by : null,
                    null,
                    null,
                    null,
                    null,
                    List.of(),
                    List.of()))
        .list()
        .ofMaxSize(6)
        .uniqueElements(document -> Objects.toString(document.ref(), ""));
  }

  @Provide
  Arbitrary<CsvFormat> formats() {
    return Combinators.combine(Arbitraries.of(',', ';', '\t', '|'), Arbitraries.of(false, true))
        .as(CsvFormat::new);
  }

  @Property(tries = 2_000)
  void everyDocumentIsReadAsItWasWritten(
      @ForAll("documents") List<ListedDocument> documents, @ForAll("formats") CsvFormat format)
      throws Exception {
    CsvTable<ListedDocument> table = CsvTable.documents(format);
    ReadFile file = read(table.header() + table.rows(documents));

    assertEquals(List.of(), file.problems());
    assertEquals(
        documents.stream()
            .map(
                each ->
                    List.of(
                        each.id(),
                        Objects.toString(each.ref(), ""),
                        Objects.toString(each.transaction(), ""),
                        Objects.toString(each.date(), ""),
                        Objects.toString(each.reason(), ""),
                        each.state()))
            .toList(),
        file.rows().stream()
            .map(
                row ->
                    List.of(
                        row.id(),
                        row.ref(),
                        row.transaction(),
                        row.date(),
                        row.reason(),
                        row.state()))
            .toList());
  }

  @Example
  void aRowThatWasAddedOrReformattedIsReadLeniently() throws Exception {
    assertEquals(
        List.of(" a ", "b", ""),
        refs(
            read(
                HEADER
                    + "1, a ,"
                    + REST
                    + "2, b ,,,,,,,\r\n3,NULL,,,,5.1.2026,issued,2026-01-05T10:00:00Z,")));
  }

  @Example
  void aRefThatLooksDamagedIsKeptWithAWarning() throws Exception {
    ReadFile file = read(HEADER + "1,1.5E+10," + REST);
    assertEquals(List.of("1.5E+10"), refs(file));
    assertTrue(file.warnings().getFirst().contains("spreadsheet"));
  }

  @Example
  void invalidBytesAreNotTakenForAReplacementCharacter() throws Exception {
    byte[] bytes = ("\ufeff" + HEADER + "1,M?ller," + REST).getBytes(UTF_8);
    bytes[3 + HEADER.length() + 3] = (byte) 0xFC;
    assertTrue(read(bytes).problems().getFirst().detail().contains("unreadable"));
  }
}
