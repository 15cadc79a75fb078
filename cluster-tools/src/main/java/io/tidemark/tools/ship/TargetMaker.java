package io.tidemark.tools.ship;

import java.util.Properties;

/** A factory for a target whose library is not on the command's class path. */
public interface TargetMaker {

  /**
   * Creates the target without connecting.
   *
   * @param address the address from the command line
   * @param settings the library's own properties
   * @throws IllegalArgumentException if the address is invalid
   */
  Target make(String address, Properties settings);
}
