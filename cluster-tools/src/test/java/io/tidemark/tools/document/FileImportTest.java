package io.tidemark.tools.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.tidemark.http.api.namespace.ImportRequest;
import io.tidemark.http.api.namespace.ImportResult;
import io.tidemark.http.file.document.DocumentFile;
import io.tidemark.http.file.document.DocumentRow;
import io.tidemark.http.file.document.RowProblem;
import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Imports into a simulated namespace whose IDs are plain numbers. */
class FileImportTest {

  private static final Endpoint NODE = Endpoint.parse("localhost:1");

  private final Set<Long> stored = new LinkedHashSet<>();
  private final Queue<Integer> writeStatuses = new ArrayDeque<>();
  private final List<String> notices = new ArrayList<>();
  private final List<DocumentRow> rows = new ArrayList<>();

  FileImportTest() {
    for (int id = 1_200; id > 0; id--) {
      add(Integer.toString(id), "order-" + id);
    }
  }

  private void add(String id, String ref) {
    rows.add(new DocumentRow(rows.size() + 2, id, ref, "", "", ""));
  }

  private ImportReport run(boolean dryRun) throws Exception {
    return new FileImport(new ImportClient(this::respond, "", notices::add), notices::add)
        .run(new DocumentFile(rows, List.of(), false, List.of()), dryRun);
  }

  private ApiResult respond(ApiCall call) {
    ImportRequest request;
    try {
      request = ApiJson.MAPPER.readValue(call.body(), ImportRequest.class);
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
    boolean dryRun = Boolean.TRUE.equals(request.dryRun());
    int status = dryRun || writeStatuses.isEmpty() ? 200 : writeStatuses.remove();
    if (status != 200) {
      return new ApiResult.Response(NODE, status, "");
    }
    List<ImportResult.ImportedId> ids = new ArrayList<>();
    for (ImportRequest.ImportRow row : request.documents()) {
      if (!row.id().matches("\\d+")) {
        return new ApiResult.Response(
            NODE,
            422,
            "{\"errors\":[{\"field\":\"documents[%d].id\",\"detail\":\"is no number\"}]}"
                .formatted(ids.size()));
      }
      long value = Long.parseLong(row.id());
      ids.add(new ImportResult.ImportedId(Long.toString(value), "", value));
    }
    int absent = (int) ids.stream().filter(id -> !stored.contains(id.value())).count();
    if (!dryRun) {
      ids.forEach(id -> stored.add(id.value()));
    }
    return new ApiResult.Response(
        NODE,
        200,
        ApiCall.json(
            new ImportResult(
                absent, 0, ids.size() - absent, 0, dryRun, ids, List.of(), List.of())));
  }

  @Test
  void importsInAscendingOrderThroughAnOutage() throws Exception {
    writeStatuses.addAll(List.of(200, 503));

    assertEquals(new ImportReport(1_200, 0, false, List.of()), run(false));
    assertEquals(LongStream.rangeClosed(1, 1_200).boxed().toList(), List.copyOf(stored));
    assertTrue(
        notices.containsAll(List.of("checked 1200 of 1200 rows", "processed 1200 of 1200 rows")));
  }

  @Test
  void identicalRowsAndTheRefOfATransactionMayRepeat() throws Exception {
    add("0001", "order-1");
    rows.add(new DocumentRow(2_001, "2001", "note", "", "", "t1"));
    rows.add(new DocumentRow(2_002, "2002", "note", "", "", "t1"));

    assertEquals(new ImportReport(1_202, 1, false, List.of()), run(false));
  }

  @Test
  void aDryRunWritesNothing() throws Exception {
    assertEquals(new ImportReport(1_200, 0, true, List.of()), run(true));
    assertTrue(stored.isEmpty());
  }

  @Test
  void anInterruptedImportCanBeRepeated() throws Exception {
    writeStatuses.addAll(List.of(200, 507));

    Failure failure = assertThrows(ImportFailedException.class, () -> run(false)).failure();
    assertTrue(failure.lines().getLast().contains("after 500 of 1200 rows"));
    assertEquals(new ImportReport(700, 500, false, List.of()), run(false));
  }

  @Test
  void problemsInTheLastRowsPreventAllWrites() throws Exception {
    add("Total", "x");
    add("01200", "y");
    add("1201", "order-1200");

    assertEquals(
        List.of(
            "row 1202 (Total): id is no number",
            "row 1203 (01200): has the same number as 1200 in row 2; correct or remove one",
            "row 1204 (1201): ref 'order-1200' is also in row 2; each document needs a ref of its"
                + " own"),
        run(false).problems().stream().map(RowProblem::describe).toList());
    assertTrue(stored.isEmpty());
  }
}
