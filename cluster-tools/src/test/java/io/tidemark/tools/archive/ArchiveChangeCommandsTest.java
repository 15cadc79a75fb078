package io.tidemark.tools.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.api.archive.ArchiveProgress;
import io.tidemark.http.api.archive.ArchiveProgress.ArchiveBase;
import io.tidemark.http.api.archive.ArchiveProgress.BaseUpload;
import io.tidemark.http.api.archive.ArchiveReport;
import io.tidemark.server.FakeNode;
import io.tidemark.tools.CommandRun;
import io.tidemark.tools.client.ApiCall;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ArchiveChangeCommandsTest {
  private static final ArchiveProgress UPLOADING =
      new ArchiveProgress(
          "n1", "s3://b/p", null, 9, 900, null, null, new BaseUpload(3 << 20, 8 << 20), null);
  private static final ArchiveProgress CURRENT = archivedTo(50);

  private static ArchiveProgress archivedTo(long index) {
    return new ArchiveProgress(
        "n1", "s3://b/p", index, 2, 40, 7L, new ArchiveBase(5, Instant.EPOCH, 8 << 20), null, null);
  }

  private static String report(String mode, @Nullable String pending, ArchiveProgress writer) {
    return ApiCall.json(
        new ArchiveReport(mode, pending, writer.lastBase() != null, false, 50, writer));
  }

  private static CommandRun run(FakeNode node, String command) {
    return CommandRun.run("archive %s --endpoints %s".formatted(command, node.url()).split(" "));
  }

  @Test
  void theStatusShowsTheModeTheLagAndTheLastBase() {
    try (FakeNode node = FakeNode.answering(200, report("async", null, CURRENT))) {
      String expected =
          """
          FIELD           VALUE
          mode            async
          location        s3://b/p
          writer          n1
          lag             40 ms, 2 entries
          archived index  50
          last segment    7
          last base       1970-01-01T00:00:00Z, index 5, 8 MiB

          The cluster can be restored up to the archived index.
          """;
      assertEquals(new CommandRun(0, expected, ""), run(node, "status"));
    }
  }

  @Test
  void enablingShowsTheUploadOutlastsAnElectionAndThenEntersSyncMode() {
    String done = report("sync", null, CURRENT);
    try (FakeNode node =
        FakeNode.answering(200, done)
            .first(report("async", null, UPLOADING))
            .first(503, "{}")
            .first(report("async", null, CURRENT))) {
      CommandRun run = run(node, "enable --mode sync -o json");
      assertEquals(0, run.exit(), run::err);
      assertEquals(done + "\n", run.out());
      assertTrue(run.err().contains("writing a base backup, 3 MiB of 8 MiB"), run::err);
      assertTrue(node.calls().getLast().endsWith("{\"mode\":\"sync\"}"));
    }
  }

  @Test
  void whatWasArchivedBeforeADisableDoesNotCompleteAnEnable() {
    try (FakeNode node = FakeNode.answering(200, report("async", null, archivedTo(49)))) {
      assertEquals(5, run(node, "enable --timeout 0").exit());
    }
  }

  @Test
  void aChangeThatStaysPendingNamesTheWayOut() {
    try (FakeNode node = FakeNode.answering(200, report("async", "off", CURRENT))) {
      CommandRun run = run(node, "disable --timeout 0");
      assertEquals(5, run.exit());
      assertTrue(run.err().contains("--force"), run::err);
    }
  }

  @Test
  void aChangeThatAnotherRequestCancelsIsAConflict() {
    try (FakeNode node =
        FakeNode.answering(200, report("sync", null, CURRENT))
            .first(report("sync", "async", CURRENT))) {
      assertEquals(6, run(node, "set-mode async").exit());
    }
  }

  @Test
  void aForcedChangeDoesNotWaitForTheArchive() {
    try (FakeNode node = FakeNode.answering(200, report("async", null, UPLOADING))) {
      assertEquals(0, run(node, "set-mode async --force").exit());
      assertTrue(node.calls().getLast().endsWith("{\"mode\":\"async\",\"force\":true}"));
    }
  }
}
