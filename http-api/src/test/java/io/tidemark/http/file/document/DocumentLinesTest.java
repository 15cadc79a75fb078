package io.tidemark.http.file.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.file.table.UnreadableFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The text of a document never becomes the header, which would hide the documents above it. */
final class DocumentLinesTest {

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
        "No.,Details,,Buyer,Value\n,Invoice no,Invoice date,,\n1,101,2026-01-15,Acme,5\n",
        "Invoice,From,2026-01-01,To,2026-12-31\n,id,ref\n0,101,a\n",
        "Report,Type,Invoice\nInvoice no,Date,2026\n101,2026-01-15,5\n",
        "Invoice\n,id,ref\n0,101,a\n"
      })
  void aTitleWithTheHeadingOfIdsDoesNotHideTheHeader(String text) throws Exception {
    assertEquals(List.of("101"), ids(text));
  }
}
