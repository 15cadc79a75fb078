package io.tidemark.node.recovery.archive.admin;

import io.tidemark.node.recovery.archive.ArchiveControl;
import io.tidemark.node.recovery.archive.ArchiveStatus;
import io.tidemark.node.recovery.archive.HistoryStatus;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A writer whose progress a test sets. By default, it has archived everything. */
public final class FakeArchiveControl implements ArchiveControl {
  public volatile boolean writing = true;
  public volatile boolean hasBase = true;
  public volatile long lagMillis;
  public volatile String fault = "";
  public volatile @Nullable String error;
  public volatile @Nullable String damage;
  public volatile long baseMillis = 60_000;
  public volatile List<String> masterKeys = List.of();
  public volatile @Nullable Boolean masterKeysComplete = true;

  /** Fails every request that needs other nodes. */
  public volatile @Nullable Problem problem;

  @Override
  public String localFault() {
    return fault;
  }

  @Override
  public ArchiveStatus localStatus() {
    return new ArchiveStatus(
        "n1",
        "file:///archive",
        writing,
        hasBase ? 1_000 : -1,
        2,
        lagMillis,
        hasBase ? 7 : 0,
        hasBase ? new ArchiveStatus.Base(5, baseMillis, 900) : null,
        hasBase ? null : new ArchiveStatus.Upload(100, 900),
        error,
        damage,
        3,
        masterKeys,
        masterKeysComplete,
        masterKeys.isEmpty());
  }

  @Override
  public ArchiveStatus status() {
    failIfTold();
    return localStatus();
  }

  @Override
  public String prepare() {
    failIfTold();
    return "archive-1";
  }

  @Override
  public HistoryStatus history() {
    return HistoryStatus.UNKNOWN;
  }

  private void failIfTold() {
    Problem told = problem;
    if (told != null) {
      throw new ProblemException(told);
    }
  }
}
