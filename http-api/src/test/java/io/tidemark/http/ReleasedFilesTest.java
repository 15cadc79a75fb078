package io.tidemark.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import tools.jackson.databind.JsonNode;

/**
 * A file that a release imported correctly still gives the same documents. The only question is for
 * the column of the IDs, if several fit. {@code imports.tsv} has what those releases recorded.
 */
final class ReleasedFilesTest extends SharedServer {

  private static final String DOCUMENTS = "/v1/namespaces/sales/documents";

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/released/imports.tsv", delimiter = '\t', numLinesToSkip = 1)
  void theFileGivesTheSameDocuments(
      String file, String releases, @Nullable String answer, String documents) throws Exception {
    createNamespace("sales", "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{seq}\"}");
    String text = Files.readString(Path.of("src/test/resources/released/files", file));
    String route = DOCUMENTS + "/import-file?allow_missing_refs=true";

    JsonNode report = ok(server.post(route, text));
    if (answer != null) {
      assertEquals(List.of(answer), report.path("suggested_options").findValuesAsString("value"));
      report = ok(server.post(route + "&column=" + URLEncoder.encode(answer, UTF_8), text));
    }

    assertEquals(List.of(), report.required("problems").findValuesAsString("detail"), releases);
    assertEquals(
        documents,
        ok(server.get(DOCUMENTS))
            .required("documents")
            .valueStream()
            .map(ReleasedFilesTest::describe)
            .collect(Collectors.joining(", ")),
        releases);
  }

  private static String describe(JsonNode document) {
    return document.required("id").asString()
        + (document.hasNonNull("date") ? " " + document.get("date").asString() : "")
        + (document.required("state").asString().equals("cancelled") ? " cancelled" : "");
  }
}
