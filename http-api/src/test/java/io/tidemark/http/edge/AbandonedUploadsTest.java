package io.tidemark.http.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.service.request.LoadControl;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.Turns;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Uploads whose client leaves after it has sent the file. */
final class AbandonedUploadsTest {
  private static final String DONE = "done";
  private static final String ABANDONED = RunningRequest.ABANDONED.detail();

  private final AtomicBoolean left = new AtomicBoolean();
  private final AtomicLong nanos = new AtomicLong();

  @AutoClose
  private final Uploads uploads = new Uploads(new LoadControl(NodeLimits.DEFAULT, nanos::get));

  private void leave() {
    left.set(true);
    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
  }

  private String outcome(Work work, Runnable beforeJob, Runnable duringJob) {
    Uploads.Job<String> job =
        (_, deadline) -> {
          duringJob.run();
          deadline.run();
          return DONE;
        };
    var request =
        new RunningRequest(
            new Requester(Work.CHANGE, left::get), new Turns(), nanos::get, why -> why);
    beforeJob.run();
    try {
      return uploads.runOnThread(RequestContext.ofNode().in(request), new byte[0], work, job);
    } catch (ProblemException e) {
      return e.problem().detail();
    }
  }

  @Test
  void anImportWithoutAClientNeverStarts() {
    assertEquals(ABANDONED, outcome(Work.CHANGE, this::leave, () -> {}));
  }

  @Test
  void anImportThatHasStartedRunsToItsEnd() {
    assertEquals(DONE, outcome(Work.CHANGE, () -> {}, this::leave));
  }

  @Test
  void aReconciliationEndsOnlyIfItsClientLeaves() {
    assertEquals(DONE, outcome(Work.READ, () -> {}, () -> {}));
    assertEquals(ABANDONED, outcome(Work.READ, () -> {}, this::leave));
  }
}
