package io.tidemark.tools.document;

import io.tidemark.http.api.register.CorrectingDocument;
import io.tidemark.http.api.register.DocumentPage;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Pages;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints documents. */
@Command(
    name = "list",
    description = {
      "List documents in the order of issue.",
      "For a long list, use 'tidemark documents export', which streams."
    },
    footer = {"", "Example:", "  tidemark documents list invoices --period 2026 --state cancelled"})
final class DocumentsListCommand implements Callable<Integer> {
  private static final List<String> HEADER =
      List.of(
          "ID",
          "REF",
          "TRANSACTION",
          "SERIES",
          "PERIOD",
          "DATE",
          "STATE",
          "ISSUED",
          "BY",
          "CORRECTS",
          "CORRECTED BY",
          "REASON");

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private DocumentSelection selection;

  @Override
  public Integer call() {
    return Pages.print(spec, client, selection.path(), DocumentPage.class, HEADER, this::row);
  }

  private List<String> row(ListedDocument document) {
    // Scripts rely on plain IDs.
    List<String> corrections =
        client.output() == ClientOptions.Output.PLAIN
            ? document.correctedBy()
            : CorrectingDocument.marked(document.corrections());
    return Pages.cells(
        document.id(),
        document.ref(),
        document.transaction(),
        document.series(),
        document.period(),
        document.date(),
        document.state(),
        document.issuedAt(),
        document.by(),
        document.corrects(),
        corrections.isEmpty() ? null : String.join(",", corrections),
        document.reason());
  }
}
