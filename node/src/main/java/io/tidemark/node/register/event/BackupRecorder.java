package io.tidemark.node.register.event;

import io.tidemark.clock.Ticker;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.event.EventCommand;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.recovery.backup.BackupService;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records backups in the audit log. It records at most one per principal, format and minute, so
 * that backups taken for comparison don't differ by these events. Thread-safe.
 */
public final class BackupRecorder implements BackupService.Listener {

  private static final Logger LOG = LoggerFactory.getLogger(BackupRecorder.class);
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ClientCommands commands;
  private final Ticker ticker;
  private final Map<Download, Long> recordedNanos = new HashMap<>();

  private record Download(String principal, boolean decrypted) {}

  /**
   * Creates the recorder.
   *
   * @param ticker monotonic clock
   */
  public BackupRecorder(ClientCommands commands, Ticker ticker) {
    this.commands = commands;
    this.ticker = ticker;
  }

  /** Records a backup. A failure is only logged, so that it never prevents the backup. */
  @Override
  public void downloading(RequestContext context, boolean decrypted) {
    if (!isDue(new Download(context.principal(), decrypted))) {
      return;
    }
    EventCommand command =
        decrypted ? new EventCommand.RecordPlaintextBackup() : new EventCommand.RecordBackup();
    try {
      commands.proposeWithoutRetry(context, command, Outcome.class);
    } catch (ProblemException e) {
      LOG.warn("could not record the backup in the event log: {}", e.problem().detail());
    }
  }

  private synchronized boolean isDue(Download download) {
    long now = ticker.nanos();
    recordedNanos.values().removeIf(recorded -> now - recorded >= PAUSE_NANOS);
    return recordedNanos.putIfAbsent(download, now) == null;
  }
}
