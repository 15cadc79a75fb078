package io.tidemark.replica.ratis;

import java.io.ObjectInputFilter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.util.IOUtils;

/**
 * Lets Ratis deserialize only exceptions. It reads any Java object from a peer's error response
 * (RATIS-2659), and rebuilds a rejected exception from its class name and message.
 *
 * <p>A filter is global, so this one judges only Ratis' streams. Remote JMX and agents keep
 * working.
 */
final class SerialFilter implements ObjectInputFilter {

  private static final int DEPTH_MAX = 32;
  private static final int ARRAY_LENGTH_MAX = 4_096;

  /** The fields of {@link Throwable}. */
  private static final Set<Class<?>> PARTS =
      Set.of(
          String.class,
          StackTraceElement.class,
          StackTraceElement[].class,
          Collections.emptyList().getClass(),
          ArrayList.class,
          Object[].class);

  private static final List<String> PACKAGES =
      List.of("java.", "org.apache.ratis.", "io.tidemark.");

  private static boolean installed;

  private SerialFilter() {}

  /** Installs the filter once, in addition to an operator's {@code jdk.serialFilter}. */
  static synchronized void install() {
    if (installed) {
      return;
    }
    SerialFilter filter = new SerialFilter();
    if (Config.getSerialFilter() == null) {
      Config.setSerialFilter(filter);
    } else {
      Config.setSerialFilterFactory((_, requested) -> ObjectInputFilter.merge(filter, requested));
    }
    installed = true;
  }

  @Override
  public Status checkInput(FilterInfo input) {
    return !isExpected(input) && StackWalker.getInstance().walk(SerialFilter::hasRatis)
        ? Status.REJECTED
        : Status.UNDECIDED;
  }

  private static boolean isExpected(FilterInfo input) {
    Class<?> type = input.serialClass();
    return input.depth() <= DEPTH_MAX
        && input.arrayLength() <= ARRAY_LENGTH_MAX
        && (type == null
            || PARTS.contains(type)
            || (Throwable.class.isAssignableFrom(type)
                && PACKAGES.stream().anyMatch(type.getName()::startsWith)));
  }

  private static boolean hasRatis(Stream<StackWalker.StackFrame> frames) {
    return frames.anyMatch(frame -> frame.getClassName().equals(IOUtils.class.getName()));
  }
}
