package io.tidemark.importer.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.importer.table.UnreadableFileException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentFileTest {

  private static ReadFile read(byte[] bytes, String... options) throws Exception {
    return ReadFile.of(ReadFile.PLAIN, bytes, options);
  }

  private static ReadFile read(String text) throws Exception {
    return read(text.getBytes(UTF_8));
  }

  private static ReadFile dates(String... dates) throws Exception {
    return read(
        ("id|ref|date\n1|a|" + String.join("\n1|a|", dates)).getBytes(UTF_8), "column id=id");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,ref\n0001,Größe",
        "REF;Amount;Id\r\nGröße;1,50;0001\r\n;;\r\n\r\n",
        "id\tref\r0001\tGröße\r",
        "id|ref\n 0001 | \"Größe\" |\n",
        "sep=:\nid:ref\n0001:Größe\n",
        "\"Invoices, 2026\n\nas of today;;\n\"id\";\"ref\";\"Net\n(EUR)\"\n0001;Größe;1,50\n",
        "\ufeffid,ref\n\"=\"\"0001\"\"\",=\"Grö\"&\"ße\"\n\ufeffid,ref\n",
        ",id,ref,date,state\n,0001\u00a0,Größe,NULL\n"
      })
  void readsTheUsualLayouts(String text) throws Exception {
    ReadFile file = read(text);

    assertTrue(file.problems().isEmpty());
    assertEquals(
        List.of(List.of("0001", "Größe", "")),
        file.rows().stream().map(row -> List.of(row.id(), row.ref(), row.date())).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-16LE-BOM", "windows-1252"})
  void detectsTheEncoding(String name) throws Exception {
    ReadFile file = read("Title\nid;ref\n1;Größe €\n".getBytes(Charset.forName(name)));

    assertEquals(List.of("1 Größe €"), file.documents());
    assertEquals(3, file.rows().getFirst().row());
    assertEquals(name.equals("windows-1252"), file.warnings().toString().contains("Windows-1252"));
  }

  @Test
  void followsTheUsersHints() throws Exception {
    Charset greek = Charset.forName("windows-1253");
    byte[] bytes = "no.,ref,date,state\nΤΠΥ-1,a,01/02/2026,TX".getBytes(greek);

    assertEquals(
        List.of("ΤΠΥ-1 a 2026-01-02"),
        read(
                bytes,
                "encoding windows-1253",
                "date_format MM/dd/yyyy",
                "column id=No.",
                "column state=")
            .documents());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-02-01|2026-02-01",
        "2026/2/1|2026-02-01",
        "20260201|2026-02-01",
        "01.02.2026|2026-02-01",
        "1.2.26|2026-02-01",
        "13/02/2026|2026-02-13",
        "2/13/26 11:30 PM|2026-02-13",
        "02/02/2026|2026-02-02",
        "01-Feb-26|2026-02-01",
        "Sunday, February 1st, 2026|2026-02-01",
        "1. März 2026|2026-03-01",
        "2026年2月1日|2026-02-01",
        "46054|2026-02-01",
        "46054,75|2026-02-01",
        "2026-02-01T15|2026-02-01T15",
        "2026-02-01 15:30:00.123|2026-02-01",
        "2026-02-01T00:00:00Z|2026-02-01",
        "2026-02-01 23:30:00+01|2026-02-01T23:30:00+01:00"
      })
  void readsOtherSpellingsOfDates(String text, String date) throws Exception {
    assertEquals(List.of(date), dates(text).rows().stream().map(DocumentRow::date).toList());
  }

  @Test
  void anAmbiguousDateIsSettledOnlyByAnotherRow() throws Exception {
    assertEquals(
        List.of("2026-01-02", "2026-01-13"),
        dates("01/02/2026", "01/13/2026").rows().stream().map(DocumentRow::date).toList());
    assertEquals(
        List.of(
            "date '01/02/2026' can mean 2026-02-01 or 2026-01-02; pass --date-format dmy, mdy or"
                + " ymd"),
        dates("01/02/2026").problems().stream().map(RowProblem::detail).toList());
    assertEquals(
        List.of(
            "date '01/13/2026' has day and month in another order than 13/01/2026 in row 2; correct"
                + " one",
            "date '30.02.2026' is not a date; write it like 2026-01-31"),
        dates("13/01/2026", "01/13/2026", "30.02.2026").problems().stream()
            .map(RowProblem::detail)
            .toList());
  }

  @Test
  void reportsEveryFaultyRow() throws Exception {
    ReadFile file =
        read(
"""
Title
id,ref,state
1,a,Canceled
2,b,parked
,c
4,1.23457E+15
5,Smith, J,issued
""");

    assertEquals("cancelled", file.rows().getFirst().state());
    assertEquals(List.of(4, 6, 7), file.problems().stream().map(RowProblem::row).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|has no header",
        "%PDF-1.7|is a PDF",
        "<html>|is HTML",
        "name,ref|--column id=",
        "id,ref,ID|two columns named 'id'",
        "id,ref~1,a~2,\"b~3,c|not valid CSV after row 2",
        "PK\3\4sheet|save the sheet as CSV"
      })
  void refusesAFileThatItCannotRead(String text, String message) {
    String refusal =
        assertThrows(UnreadableFileException.class, () -> read(text.replace('~', '\n')))
            .getMessage();

    assertTrue(refusal.contains(message), refusal);
  }

  @Test
  void refusesAMixOfEncodings() {
    byte[] bytes = "id,ref\n1,ö\n2,x".getBytes(UTF_8);
    bytes[bytes.length - 1] = (byte) 0xf6;

    Exception refusal = assertThrows(UnreadableFileException.class, () -> read(bytes));
    assertTrue(refusal.toString().contains("is not valid UTF-8"));
  }

  @Test
  void warnsIfAnIgnoredColumnCouldBeTheDateOrTheState() throws Exception {
    String text = "id,ref,date,Flag\n1,a,2026-01-05,S";

    assertTrue(read(text).warnings().getFirst().contains("ignored columns ('Flag')"));
    assertEquals(List.of(), read(text.getBytes(UTF_8), "column state=").warnings());
    assertEquals(List.of(), read("id,ref,\n1,a,").warnings());
    assertEquals(List.of(), read("id,ref,date,state,net\n1,a,,,5.50").warnings());
  }

  @Test
  void aDamagedFileIsReadOrRefusedWithoutACrash() throws Exception {
    byte[] sample =
        "sep=;\nid;ref;date;state\n=\"1\";\"a;b\";1/2/26 3:04 pm +01:00;issued\n2;ö;5 Jan 2026;\n3;c;46054.5;"
            .getBytes(UTF_8);
    Random random = new Random(41);
    int read = 0;
    for (int run = 0; run < 3_000; run++) {
      byte[] bytes = sample.clone();
      for (int change = random.nextInt(6); change >= 0; change--) {
        bytes[random.nextInt(bytes.length)] =
            random.nextInt(8) == 0 ? (byte) random.nextInt() : sample[random.nextInt(bytes.length)];
      }
      try {
        for (DocumentRow row : read(bytes).rows()) {
          assertTrue(row.date().matches("|\\d{4}-\\d\\d-\\d\\d(T.+)?"));
        }
        read++;
      } catch (UnreadableFileException e) {
        assertTrue(e.toString().contains("; "));
      }
    }
    assertTrue(read > 500, "read " + read);
  }
}
