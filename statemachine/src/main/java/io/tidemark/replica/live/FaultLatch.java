package io.tidemark.replica.live;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.fault.LaterLevelException;
import io.tidemark.core.value.LogPosition;
import io.tidemark.crypto.DecryptionException;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.encoding.EncodingException;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.store.StoreFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Halts the node at the first fault and rejects all later work, even if the fault handler returns.
 * Thread-safe.
 */
public final class FaultLatch {

  private final FaultHandler handler;
  private final AtomicReference<@Nullable Fault> fault = new AtomicReference<>();

  private volatile Consumer<Fault> beforeHalt = _ -> {};

  public FaultLatch(FaultHandler handler) {
    this.handler = handler;
  }

  /** A step of startup or of a snapshot installation. */
  @FunctionalInterface
  public interface Step {
    void run() throws IOException;
  }

  /** Sets what runs before the node halts. It must not throw. */
  public void beforeHalt(Consumer<Fault> action) {
    beforeHalt = action;
  }

  public boolean isHealthy() {
    return fault.get() == null;
  }

  /**
   * @throws IllegalStateException after a fault
   */
  public void requireHealthy() {
    Fault first = fault.get();
    if (first != null) {
      throw new IllegalStateException("halted: " + first.detail(), first.thrown());
    }
  }

  /** Halts the node. Returns an exception for the caller to throw in case the handler returns. */
  public IllegalStateException halt(Fault.Cause cause, String detail, @Nullable Throwable thrown) {
    Fault found = new Fault(cause, detail, thrown);
    if (fault.compareAndSet(null, found)) {
      beforeHalt.accept(found);
      handler.halt(found);
    }
    return new IllegalStateException(detail, thrown);
  }

  /**
   * Applies one entry, and halts the node if that throws. Otherwise Ratis would close the division,
   * or skip the entry if the exception were reported through the future.
   */
  public <R> R apply(LogPosition position, Supplier<R> step) {
    requireHealthy();
    try {
      return step.get();
    } catch (RuntimeException e) {
      throw haltAt(position, e);
    }
  }

  /** Like {@link #halt}, for an entry that can't be applied. */
  public IllegalStateException haltAt(LogPosition position, RuntimeException thrown) {
    return halt(causeOf(thrown), notApplied(position, thrown), thrown);
  }

  /** Classifies an exception that was thrown while using the live state. */
  public static Fault.Cause causeOf(RuntimeException thrown) {
    return switch (thrown) {
      case BrokenInvariantException ignored -> Fault.Cause.STATE_BROKEN;
      case LaterLevelException ignored -> Fault.Cause.STATE_BROKEN;
      case EncodingException ignored -> Fault.Cause.STATE_BROKEN;
      case StoreFailedException e ->
          e.isCorruptHistory() ? Fault.Cause.SNAPSHOT_BROKEN : Fault.Cause.STORE_FAILED;
      case BrokenSnapshotException ignored -> Fault.Cause.SNAPSHOT_BROKEN;
      case DecryptionException ignored -> Fault.Cause.LOG_FAILED;
      case MissingKeyException ignored -> Fault.Cause.KEY_MISSING;
      default -> Fault.Cause.UNEXPECTED;
    };
  }

  /**
   * Runs a step that loads the state.
   *
   * @throws IOException after halting the node
   */
  public void load(Step step) throws IOException {
    requireHealthy();
    try {
      step.run();
    } catch (StoreFailedException | MissingKeyException e) {
      throw notLoaded(causeOf(e), e);
    } catch (IOException
        | UncheckedIOException
        | BrokenSnapshotException
        | DecryptionException
        | EncodingException
        | BrokenInvariantException e) {
      throw notLoaded(Fault.Cause.SNAPSHOT_BROKEN, e);
    } catch (RuntimeException e) {
      throw notLoaded(Fault.Cause.UNEXPECTED, e);
    }
  }

  private IOException notLoaded(Fault.Cause cause, Exception e) {
    String detail = "the replicated state can't be rebuilt: " + e.getMessage();
    halt(cause, detail, e);
    return new IOException(detail, e);
  }

  private static String notApplied(LogPosition position, Exception e) {
    return "entry %d of term %d can't be applied: %s"
        .formatted(position.index(), position.term(), e.getMessage());
  }
}
