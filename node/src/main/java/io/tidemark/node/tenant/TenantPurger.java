package io.tidemark.node.tenant;

import io.tidemark.core.tenant.PurgeCursor;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.tenant.TenantCommand;
import io.tidemark.core.tenant.TenantOutcome;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the leader carry out the purges of tenants, one command at a time. Thread-safe. */
public final class TenantPurger {

  /** How often to call {@link #poll}. */
  public static final long POLL_MILLIS = 500;

  private static final Logger LOG = LoggerFactory.getLogger(TenantPurger.class);

  private final ClientCommands commands;
  private final StateReader state;
  private final BooleanSupplier leads;
  private final PurgeCursor cursor = new PurgeCursor();
  private final AtomicBoolean running = new AtomicBoolean();
  private boolean failing;

  public TenantPurger(ClientCommands commands, StateReader state, BooleanSupplier leads) {
    this.commands = commands;
    this.state = state;
    this.leads = leads;
  }

  /**
   * Continues the unfinished purges, unless that is under way. Never blocks.
   *
   * @param executor may wait for the disk and for commits
   */
  public void poll(Executor executor) {
    if (leads.getAsBoolean()
        && state.read(view -> view.table(PurgeRules.QUEUE).rows() > 0)
        && running.compareAndSet(false, true)) {
      executor.execute(this::run);
    }
  }

  private void run() {
    try {
      while (leads.getAsBoolean() && step()) {
        failing = false;
      }
    } catch (RuntimeException e) {
      if (!failing && leads.getAsBoolean()) {
        LOG.warn("the purge of a tenant was interrupted; will keep retrying: {}", e.toString());
      }
      failing = true;
    } finally {
      running.set(false);
    }
  }

  /** Returns false if there was nothing to do. */
  private boolean step() {
    TenantCommand.PurgeRows command = state.read(cursor::next).orElse(null);
    if (command == null) {
      return false;
    }
    // In the tenant's name, so that it takes turns with the other tenants.
    var progress =
        commands
            .proposeWithoutRetry(
                RequestContext.ofNode(command.tenant()), command, TenantOutcome.PurgeProgress.class)
            .outcome();
    cursor.advance();
    if (progress.finished()) {
      LOG.info(
          "tenant {} is purged: {} rows were deleted",
          command.tenant(),
          progress.tenant().purgedRows());
    }
    return true;
  }
}
