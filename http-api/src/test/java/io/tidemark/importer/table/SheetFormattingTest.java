package io.tidemark.importer.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cells are read as the sheet shows them. Style 1 is struck through, and 2 has the format. */
final class SheetFormattingTest {

  private String format = "General";
  private String sharedString = "<t>17</t>";

  private TableFile open(String rows, String... merged) throws IOException {
    String type =
        "<Override PartName='/xl/%1$s.xml'"
            + " ContentType='application/vnd.openxmlformats-officedocument.spreadsheetml.%1$s+xml'/>";
    Map<String, String> parts =
        Map.of(
            "[Content_Types].xml",
            "<Types>" + type.formatted("styles") + type.formatted("sharedStrings") + "</Types>",
            "xl/sharedStrings.xml",
            "<sst><si>" + sharedString + "</si></sst>",
            "xl/styles.xml",
"""
<styleSheet><numFmts><numFmt numFmtId='164' formatCode='%s'/></numFmts>
<fonts><font><strike val='0'/></font><font><b/><strike/></font></fonts>
<cellStyleXfs><xf fontId='1'/></cellStyleXfs>
<cellXfs><xf numFmtId='0'/><xf numFmtId='0' fontId='1'/><xf numFmtId='164'/></cellXfs>
<dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>
"""
                .formatted(format),
            "xl/workbook.xml",
            "<workbook"
                + " xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'><sheets><sheet"
                + " name='S' r:id='r'/></sheets></workbook>",
            "xl/_rels/workbook.xml.rels",
            "<Relationships><Relationship Id='r' Target='/xl/sheet.xml'/></Relationships>",
            "xl/Sheet.xml",
            "<worksheet><sheetData>%s</sheetData><mergeCells>%s</mergeCells></worksheet>"
                .formatted(
                    rows,
                    Stream.of(merged)
                        .map(range -> "<mergeCell ref='" + range + "'/>")
                        .collect(Collectors.joining())));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    }
    return TableFile.open(
        new FileContent.InMemory(bytes.toByteArray()),
        null,
        new FileLimits(1_000, 1 << 20, 4 << 20, 1 << 16, "", () -> {}));
  }

  private List<TableRow> read(String rows, String... merged) throws IOException {
    try (TableFile file = open(rows, merged);
        Stream<TableRow> read = file.tables().getFirst().rowsFrom(1)) {
      return read.toList();
    }
  }

  private static String rows(String... lines) {
    String start = "<c t='inlineStr'><is><t>";
    String end = "</t></is></c>";
    return Stream.of(lines)
        .map(line -> "<row>" + start + line.replace(",", end + start) + end + "</row>")
        .collect(Collectors.joining());
  }

  private static List<String> lines(List<TableRow> rows) {
    return rows.stream().map(row -> String.join(",", row.cells())).toList();
  }

  @Test
  void aMergedCellAppliesToEachOfItsRows() throws Exception {
    assertEquals(
        List.of("1,May,Paid", "2,May,Void", "3,June,Void", "", "4"),
        lines(read(rows("1,May,Paid", "2,hidden,Void", "3,June", "", "4"), "C2:C4", "B1:B2")));
  }

  @Test
  void aRemarkAppliesToEachOfItsColumnsButTitlesAndHeadingsDoNot() throws Exception {
    assertEquals(
        List.of("Sales,,", "1,Void,Void"), lines(read(rows("Sales", "1,Void"), "A1:C1", "B2:C2")));
    try (TableFile file = open(rows("No,Date"), "B1:C1")) {
      assertEquals(List.of("No,Date,"), lines(file.tables().getFirst().firstRows()));
    }
  }

  @Test
  void mergedCellsTakeBoundedMemory() throws Exception {
    assertEquals(
        Workbook.COLUMNS_MAX,
        read(rows("a"), "A1:XFD1048576", "B1:A1", "nonsense").getFirst().cells().size());
    String[] many = Stream.generate(() -> "A1:A2").limit(5_000).toArray(String[]::new);
    assertTrue(
        assertThrows(UnreadableFileException.class, () -> read("", many))
            .toString()
            .contains("too large"));
  }

  @Test
  void aStyleStrikesTheCellsThatHaveAValue() throws Exception {
    String rows =
        "<row/><row r='4'><c r='A4' s='1'/><c r='C4' s='1'><v>1</v></c></row><row r='5'><c"
            + " r='A5'><v>2</v></c></row>";
    assertEquals(
        List.of(Set.of(), Set.of(2), Set.of(2)),
        read(rows, "C4:C5").stream().map(TableRow::struck).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0|<t>a</t>|false",
        "1|<t>a</t>|true",
        "0|<r><rPr><strike/></rPr><t>a</t></r><r><t> </t></r>|true",
        "0|<r><rPr><strike/></rPr><t>a</t></r><rPh><t>b</t></rPh>|true",
        "0|<r><rPr><strike/></rPr><t>a</t></r><r><t>b</t></r>|false",
        "1|<r><t>a</t></r><r><rPr><strike/></rPr><t>b</t></r>|true",
        "1|<r><rPr><strike val=\"false\"/></rPr><t>a</t></r>|false"
      })
  void aRichTextIsStruckIfAllOfItsRunsAre(int style, String text, boolean isStruck)
      throws Exception {
    sharedString = text;
    String row =
        "<row><c s='%1$d' t='s'><v>0</v></c><c s='%1$d' t='inlineStr'><is>%2$s</is></c></row>"
            .formatted(style, text);
    assertEquals(isStruck ? Set.of(0, 1) : Set.of(), read(row).getFirst().struck());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"o\"General|o17,17,",
        "\\oGENERAL\"/26\"|o17/26,17,",
        "\"INV-\"@|INV-17,INV-17,",
        "@|17,17,",
        "000;-0;0;\"A;\"@|017,A;17,",
        "0_);(0);0;_(@_)|17,17,",
        ";;;|17,17,"
      })
  void aFormatAddsToANumberOrATextButNotToAnEmptyCell(String code, String shown) throws Exception {
    format = code;
    assertEquals(
        List.of(shown),
        lines(read("<row><c s='2'><v>17</v></c><c s='2' t='s'><v>0</v></c><c s='2'/></row>")));
  }
}
