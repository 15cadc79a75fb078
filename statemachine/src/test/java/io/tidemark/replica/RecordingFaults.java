package io.tidemark.replica;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records faults and, unlike the real handler, returns. */
public final class RecordingFaults implements FaultHandler {

  private final List<Fault> faults = new CopyOnWriteArrayList<>();

  @Override
  public void halt(Fault fault) {
    faults.add(fault);
  }

  public List<Fault> all() {
    return List.copyOf(faults);
  }

  public List<Fault.Cause> causes() {
    return faults.stream().map(Fault::cause).toList();
  }
}
