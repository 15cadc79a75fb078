package io.tidemark.importer.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.importer.table.UnreadableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads workbooks that are assembled from their XML parts. */
final class WorkbookTest {

  private static final String HEADER =
      "<row><c t='s'><v>0</v></c><c t='inlineStr'><is><t>Date</t></is></c></row>";
  private static final String SHEET =
      HEADER
          + "<row r='5'><c r='A5' s='1'><v>17</v></c><c s='2'><f>1+46081</f><v>46082</v></c></row>";

  private static Map<String, String> parts(String format, String... sheets) {
    Map<String, String> parts = new TreeMap<>();
    String type =
        "<Override PartName='/xl/%1$s.xml'"
            + " ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml.%1$s+xml'/>";
    parts.put(
        "[Content_Types].xml",
        "<Types>" + type.formatted("styles") + type.formatted("sharedStrings") + "</Types>");
    parts.put("xl/sharedStrings.xml", "<sst><si><t>Number</t></si></sst>");
    parts.put(
        "xl/styles.xml",
        "<styleSheet><numFmt numFmtId='164' formatCode='%s'/><cellXfs><xf numFmtId='0'/><xf numFmtId='164'/><xf numFmtId='14'/></cellXfs></styleSheet>"
            .formatted(format));
    StringBuilder list = new StringBuilder();
    StringBuilder targets = new StringBuilder();
    for (int i = 0; i < sheets.length; i++) {
      list.append("<sheet name='S%1$d' r:id='r%1$d'/>".formatted(i));
      targets.append("<Relationship Id='r%1$d' Target='s%1$d.xml'/>".formatted(i));
      parts.put(
          "xl/s" + i + ".xml", "<worksheet><sheetData>" + sheets[i] + "</sheetData></worksheet>");
    }
    parts.put(
        "xl/workbook.xml",
        "<workbook"
            + " xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'><workbookPr/><sheets>"
            + list
            + "</sheets></workbook>");
    parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + targets + "</Relationships>");
    return parts;
  }

  private static byte[] zip(Map<String, String> parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  private static ReadFile read(Map<String, String> parts, String... options) throws IOException {
    return ReadFile.of(ReadFile.PLAIN, zip(parts), options);
  }

  private static void assertRefused(String message, Map<String, String> parts) {
    String refusal = assertThrows(UnreadableFileException.class, () -> read(parts)).toString();
    assertTrue(refusal.contains(message), refusal);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "General|17.0|17",
        "0000|17|0017",
        "\"INV-\"000|12345|INV-12345",
        "0000\\-000|2026017|2026-017",
        "0.000|2026.0999999999999|2026.100",
        "0|17.5|17.5",
        "0|1.2345678901234567E+18|1.23457E+18"
      })
  void aNumberIsReadAsItsFormatSpellsIt(String format, String value, String id) throws Exception {
    ReadFile file =
        read(parts(format, SHEET.replace(">17<", ">" + value + "<")), "column id=Number");

    assertEquals(List.of(id + " 2026-03-01"), file.documents());
    assertEquals(5, file.rows().getFirst().row());
  }

  @Test
  void datesMayCountFrom1904() throws Exception {
    Map<String, String> parts = parts("0", SHEET);
    parts.replaceAll((_, xml) -> xml.replace("<workbookPr", "<workbookPr date1904='1'"));

    assertEquals(List.of("17 2030-03-02"), read(parts, "allow_unusual_dates true").documents());
  }

  @Test
  void takesTheOnlySheetWithDocumentsOrTheNamedOne() throws Exception {
    assertEquals("S2", read(parts("0", "", HEADER, SHEET)).findings().layout().sheet());
    assertRefused("several sheets (S0, S1)", parts("0", SHEET, SHEET));
    assertEquals("S1", read(parts("0", SHEET, SHEET), "sheet s1").findings().layout().sheet());
  }

  @Test
  void refusesWhatWouldExhaustTheMemory() {
    assertRefused("4 MiB when unpacked", parts("0", "<row/>".repeat(800_000)));
    assertRefused("in one row", parts("0", "<row a='" + "x".repeat(2 << 20) + "'/>"));
    assertRefused("is damaged", parts("0", SHEET.replace("<v>0<", "<v>2000000000<")));
    assertRefused("is damaged", parts("0", SHEET.replace("A5", "ZZZZZZ5")));
    Map<String, String> parts = parts("0", SHEET);
    parts.put("xl/sharedStrings.xml", "<sst>" + "<si/>".repeat(50_000) + "</sst>");
    assertRefused("1 MiB of shared strings", parts);
  }

  @Test
  void namesAnotherKindOfSpreadsheet() {
    assertRefused(".ods", Map.of("content.xml", "<office/>"));
  }

  @Test
  void aDamagedWorkbookIsReadOrRefusedWithoutACrash() throws Exception {
    Random random = new Random(52);
    int refused = 0;
    for (int run = 0; run < 600; run++) {
      Map<String, String> parts = parts("0000", SHEET);
      if (run % 2 == 0) {
        parts.replaceAll((_, xml) -> random.nextInt(4) == 0 ? damaged(xml, random) : xml);
      }
      byte[] bytes = zip(parts);
      if (run % 2 == 1) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        assertTrue(ReadFile.of(ReadFile.PLAIN, bytes).rows().size() <= 1);
      } catch (UnreadableFileException e) {
        refused++;
      }
    }
    assertTrue(refused > 100 && refused < 550, "refused " + refused);
  }

  @Test
  void aStruckRowIsAQuestion() throws Exception {
    Map<String, String> parts = parts("0", SHEET);
    parts.put(
        "xl/styles.xml",
        "<styleSheet><fonts><font/><font><strike/></font></fonts><cellXfs><xf numFmtId='0'/>"
            + "<xf numFmtId='0' fontId='1'/><xf numFmtId='14'/></cellXfs></styleSheet>");

    assertTrue(read(parts).problems().getFirst().detail().startsWith("is struck through"));
    assertEquals(
        List.of("17 2026-03-01"), read(parts, "state (struck through)=issued").documents());
    assertEquals(
        List.of("17 2026-03-01 cancelled"),
        read(parts, "state (struck through)=cancelled").documents());
    assertEquals(List.of(), read(parts, "state (struck through)=skip").documents());
  }

  private static String damaged(String xml, Random random) {
    char[] chars = xml.toCharArray();
    chars[random.nextInt(chars.length)] = chars[random.nextInt(chars.length)];
    return new String(chars);
  }
}
