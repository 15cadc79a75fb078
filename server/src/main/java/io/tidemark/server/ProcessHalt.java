package io.tidemark.server;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line about a fault, then halts the process with the fault's exit code. */
final class ProcessHalt implements FaultHandler {

  private static final Logger LOG = LoggerFactory.getLogger(ProcessHalt.class);

  private final AtomicBoolean halting = new AtomicBoolean();

  @Override
  public void halt(Fault fault) {
    if (halting.compareAndSet(false, true)) {
      try {
        LOG.error("halting ({}): {}", fault.cause(), fault.detail(), fault.thrown());
        LogQueue.end();
      } finally {
        Runtime.getRuntime().halt(fault.cause().exitCode());
      }
    }
  }
}
