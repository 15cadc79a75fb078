package io.tidemark.importer.document;

import static io.tidemark.property.Property.forAll;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.csv.CsvFormat;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.property.Inputs;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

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

  private static String awkwardText(Inputs any) {
    return any.of(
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
        ";id;ref;date;number;status;type;",
        "\n" + HEADER,
        "\n--\n",
        "sep=",
        "a",
        "ü");
  }

  private static String text(Inputs any) {
    return any.text(1, 5, () -> any.oneIn(4) ? any.character() : awkwardText(any));
  }

  private static ListedDocument document(Inputs any) {
    String id = any.of("0001", "NULL", "id", "#1", "=\"1\"", "FT A/1", "R,1;\"2\"|");
    String ref = any.oneIn(10) ? null : text(any);
    String transaction = any.oneIn(2) ? null : any.of("NULL", "-", "007", "1E5", "order-1");
    String series = any.oneIn(2) ? null : any.of("NULL", "-A", "01");
    String date = any.oneIn(5) ? null : any.of("2026-01-02", "2026-01-02T15");
    String state = any.of("issued", "cancelled");
    Instant time = Instant.ofEpochMilli(any.longIn(0, 4_000_000_000_000L));
    String by = any.oneIn(2) ? null : text(any);
    return new ListedDocument(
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
        List.of());
  }

  /** Returns documents with distinct refs. */
  private static List<ListedDocument> documents(Inputs any) {
    Set<String> refs = new HashSet<>();
    return any.list(0, 6, () -> document(any)).stream()
        .filter(document -> refs.add(Objects.toString(document.ref(), "")))
        .toList();
  }

  @Test
  void everyDocumentIsReadAsItWasWritten() {
    forAll(
        2_000,
        any -> {
          List<ListedDocument> documents = any.value(() -> documents(any));
          CsvFormat format =
              any.value(() -> new CsvFormat(any.of(',', ';', '\t', '|'), any.booleanValue()));

          CsvTable<ListedDocument> table = CsvTable.documents(format);
          ReadFile file = read(table.header() + table.rows(documents));

          assertEquals(List.of(), file.problems());
          assertEquals(
              documents.stream()
                  .map(each ->
                      List.of(
                          each.id(),
                          Objects.toString(each.ref(), ""),
                          Objects.toString(each.transaction(), ""),
                          Objects.toString(each.date(), ""),
                          Objects.toString(each.reason(), ""),
                          each.state()))
                  .toList(),
              file.rows().stream()
                  .map(row ->
                      List.of(
                          row.id(),
                          row.ref(),
                          row.transaction(),
                          row.date(),
                          row.reason(),
                          row.state()))
                  .toList());
        });
  }

  @Test
  void onlyTheStateOfAnExportSaysThatADocumentIsCancelled() throws Exception {
    String export =
        HEADER.strip()
            + ",corrected_by\n"
            + "1,cancel-7,,STORNO,,2026-01-05,issued,2026-01-05T10:00:00Z,void-job,2 (cancelled)";
    String edited = "id,ref,date,state,corrected_by\n1,a,2026-01-05,issued,CN-2 (cancelled)";

    for (ReadFile file :
        List.of(read(export), ReadFile.of(ReadFile.PLAIN, export, "column ref="), read(edited))) {
      assertEquals(List.of("issued"), file.rows().stream().map(DocumentRow::state).toList());
      assertEquals(List.of(), file.warnings());
    }
    assertTrue(read(export.replace("corrected_by", "Memo")).warnings().getFirst().contains("Memo"));
  }

  @Test
  void aRefThatLooksLikeAHeaderStaysARef() throws Exception {
    String ref = ";id;ref;date;number;status;type;";
    assertEquals(List.of(ref), refs(read(HEADER + "1," + ref + "," + REST)));
  }

  @Test
  void aRuledLineInARefDoesNotMakeTheFileAPrintedList() throws Exception {
    String export = HEADER + "1,\"a\n--\nb\"," + REST;
    assertEquals(List.of("a\n--\nb"), refs(read(export.replace(',', '|'))));
  }

  @Test
  void aRowWithTwoSpellingsOfAHeadingIsNotTakenForTheHeader() throws Exception {
    assertEquals(List.of("ref"), refs(read("id,ref,by,country\r\n1,ref,id,ID\r\n")));
  }

  @Test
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

  @Test
  void aRefThatLooksDamagedIsKeptWithAWarning() throws Exception {
    ReadFile file = read(HEADER + "1,1.5E+10," + REST);
    assertEquals(List.of("1.5E+10"), refs(file));
    assertTrue(file.warnings().getFirst().contains("spreadsheet"));
  }

  @Test
  void invalidBytesAreNotTakenForAReplacementCharacter() throws Exception {
    byte[] bytes = ("\ufeff" + HEADER + "1,M?ller," + REST).getBytes(UTF_8);
    bytes[3 + HEADER.length() + 3] = (byte) 0xFC;
    assertTrue(read(bytes).problems().getFirst().detail().contains("unreadable"));
  }
}
