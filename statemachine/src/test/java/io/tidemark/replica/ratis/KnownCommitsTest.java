package io.tidemark.replica.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.LogPosition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KnownCommitsTest {

  private final FakeLog log = new FakeLog();
  private final KnownCommits commits = new KnownCommits(log, Runnable::run);

  @Test
  void entriesAreCommittedAsTheyReachTheDiskButNoFurther() {
    assertTrue(commits.learn(new LogPosition(2, 7)).isDone());
    assertEquals(5, log.committed);
    var _ = commits.learn(new LogPosition(2, 6));
    log.flushed = 9;
    commits.appended();
    assertEquals(7, log.committed);
  }

  @Test
  void theEntriesOfADeposedLeaderMustBeReplacedFirst() {
    var _ = commits.learn(new LogPosition(3, 5));
    assertEquals(0, log.committed);
    log.entryTerm = 3;
    commits.appended();
    assertEquals(5, log.committed);
  }

  @Test
  void aLogThatHangsHoldsOneTask() {
    List<Runnable> tasks = new ArrayList<>();
    KnownCommits hanging = new KnownCommits(log, tasks::add);
    hanging.appended();
    assertEquals(0, tasks.size());
    var _ = hanging.learn(new LogPosition(2, 3));
    var _ = hanging.learn(new LogPosition(2, 4));
    assertEquals(1, tasks.size());
    tasks.getFirst().run();
    assertEquals(4, log.committed);
  }

  private static final class FakeLog implements KnownCommits.Log {
    long entryTerm = 2;
    long flushed = 5;
    long committed;

    @Override
    public long commitIndex() {
      return committed;
    }

    @Override
    public long flushIndex() {
      return flushed;
    }

    @Override
    public void commitIfPresent(long term, long index) {
      if (term == entryTerm) {
        committed = index;
      }
    }
  }
}
