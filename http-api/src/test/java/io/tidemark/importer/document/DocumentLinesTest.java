package io.tidemark.importer.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.importer.table.UnreadableFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The text of a document never becomes the header, which would hide the documents above it. */
final class DocumentLinesTest {

  private static final String TABLE =
      "Order,Invoice no,Invoice date,Status\no1,101,2026-01-15,Paid\no2,102,2026-01-16,Open";

  private static List<String> ids(String text, String... options) throws Exception {
    ReadFile file = ReadFile.of(ReadFile.PLAIN, text, options);
    assertEquals(List.of(), file.problems());
    return file.rows().stream().map(DocumentRow::id).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Invoice no,Customer,Country\n101,Acme,US\n102,Batik,ID\n103,Kopi,ID\n",
        "Invoice no,Customer,Country\n,Batik,ID\n101,Acme,US\n102,Acme,US\n103,Acme,US\n",
        "Invoice no,Customer,Country\n101,Acme,US\nDraft,Batik,ID\n102,Acme,US\n103,Acme,US\n",
        "id,ref\n101,a\n102,b\n103,;id;ref;date;",
        "Customer,Invoice no\nAcme,101\n;id;ref;date;,102\nAcme,103\n",
        "Sales\n\nid,ref\n101,;id;ref;date;\n102,b\n103,c\n",
        "id,ref,note\n101,a,\n102,b,\"see\nid;ref;date;status\n7;x;;\n\"\n103,c,\n"
      })
  void aDocumentWithTheWordsOfAHeaderStaysADocument(String text) throws Exception {
    assertEquals(List.of("101", "102", "103"), ids(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Invoice no,Date\n102,2026-01-15\n\nInvoice no,Date,Status\n101,2026-01-14,Paid\n",
        "Invoice no,Customer,Amount\n101,Acme,5\n\n,ID,Item\n,1,Tea\n",
        "Invoice no,Customer,Country\n102,Acme,US\n101,Acme,US\nPending,Batik,ID\n",
        "id,ref\n101,a\n\n,;id;ref;date;"
      })
  void documentsAboveTheBestHeaderAreNotDropped(String text) {
    String message = assertThrows(UnreadableFileException.class, () -> ids(text)).getMessage();
    assertTrue(message.contains("an ID in row 2, but row 4 looks like the header"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "101,Acme,US\n102,Batik,ID\n",
        "Lasku,Asiakas,Maa\n101,Acme,US\n102,Batik,ID\n",
        "Lasku,Asiakas,Maa\n103,Acme,US\nAvoin,Batik,ID\n102,Acme,US\n",
        "Lasku,Asiakas,Maa\n103,Acme,US\n,Batik,ID\n102,Acme,US\n",
        "Lasku,Muistio\n101,a\n102,;id;ref;date;\n",
        "Invoice no,Customer,Country\n\n,Batik,ID\n101,Acme,US\n"
      })
  void aFileWhoseBestHeaderIsADocumentIsRefused(String text) {
    String message = assertThrows(UnreadableFileException.class, () -> ids(text)).getMessage();
    assertTrue(message.contains("has no header"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Type:,Invoice\nYear:,2026",
        "Type,Invoice\nFiscal year,2025\nMonth,12\nTotal amount,300",
        "Belegart,Rechnung\nJahr,2026",
        "Document type:,Invoice\nFrom:,1\nTo:,999",
        "Document type,Invoice\nFrom,101\nTo,102",
        "Type:,Invoice,Currency:,EUR\nCount:,2,Printed:,2026-02-01",
        "Sorted by,Invoice no\nRows,2",
        "Type,Invoice\nCount,2\nTotal,300",
        "Status,Number,Amount\nPaid,1,100\nOpen,1,200\nTotal,2,300"
      })
  void filtersAndTotalsAboveTheHeaderAreSkipped(String titles) throws Exception {
    for (String gap : List.of("\n", "\n\n")) {
      assertEquals(List.of("101", "102"), ids(titles + gap + TABLE));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"From:,1\n", "From,101\n", "Year,2026\n"})
  void aFilterMayStandAboveAnUnknownHeading(String title) throws Exception {
    assertEquals(List.of("101", "102"), ids(title + TABLE.replace("Invoice no", "Lasku")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Type,Invoice\nSale,99",
        "Name,Invoice no\nMegaphone,99",
        "Name,Invoice no,Date\nOak:,99,2026-01-14",
        "Type,Invoice\nSale,101\nCredit,103",
        "Status,Number\nVoid,101",
        "Customer,Invoice no\nTotal,99",
        "Customer,Invoice no,Amount\nOak,101,5",
        "Customer,Number\nTotal,99",
        "Customer,No,City,Amount\nVodaphone,99,Rome,5",
        "Type:,Invoice\nYear:,2026\n\nInvoice no,Customer\n99,Oak"
      })
  void aTableThatResemblesFiltersIsRefused(String first) {
    assertThrows(UnreadableFileException.class, () -> ids(first + "\n\n" + TABLE));
  }

  @Test
  void aListWithoutAHeaderKeepsAllItsRows() throws Exception {
    assertEquals(
        List.of("F2026-001", "F2026-002"),
        ReadFile.of(ReadFile.YEARLY, "F2026-001,Acme,US\nF2026-002,Batik,ID\n").documents());
  }

  @Test
  void theUserCanNameTheColumnThatHasTheIds() throws Exception {
    assertEquals(
        List.of("101", "102"), ids("Lasku,Muistio\n101,a\n102,;Lasku;ref;", "column id=Lasku"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select date, id, total from invoices\nid,ref\n101,a\n",
        "Report,Invoice\nYear,2026\nid,ref\n101,a\n",
        "No.,Details,,Buyer,Value\n,Invoice no,Invoice date,,\na),101,2026-01-15,Acme,5.50\n",
        "Invoice,From,2026-01-01,To,2026-12-31\n,id,ref\nx,101,a\n",
        "Report,Type,Invoice\nInvoice no,Date,2026\n101,2026-01-15,5.50\n",
        "Invoice\n,id,ref\nx,101,a\n"
      })
  void aTitleWithTheHeadingOfIdsDoesNotHideTheHeader(String text) throws Exception {
    assertEquals(List.of("101"), ids(text));
  }
}
