package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps a process from starting threads, with a cgroup of its own below the one that it is in. */
public final class ThreadLimit {
  private static final Path ROOT = Path.of("/sys/fs/cgroup/pids");
  private static final String CONTROLLER = ":pids:/";
  private static final String PROCESSES = "cgroup.procs";

  private final Path parent;
  private final Path group;

  private ThreadLimit(Path parent, Path group) {
    this.parent = parent;
    this.group = group;
  }

  /** Returns whether this machine has the pids controller of cgroup v1. */
  public static boolean isAvailable() {
    return Files.isWritable(ROOT.resolve(PROCESSES));
  }

  /** Imposes the limit on a child of this process. Its running threads continue. */
  public static ThreadLimit impose(long pid) {
    try {
      Path parent = ownGroup();
      Path group = Files.createDirectory(parent.resolve("tidemark-jepsen-" + pid));
      Files.writeString(group.resolve("pids.max"), "1");
      Files.writeString(group.resolve(PROCESSES), Long.toString(pid));
      return new ThreadLimit(parent, group);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path ownGroup() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      if (line.contains(CONTROLLER)) {
        Path own = ROOT.resolve(line.substring(line.indexOf(CONTROLLER) + CONTROLLER.length()));
        return Files.isDirectory(own) ? own : ROOT; // A container sees its own group as the root.
      }
    }
    return ROOT;
  }

  /** Lifts the limit. Returns false, and must be called again, while the process is exiting. */
  public boolean tryLift() {
    try {
      for (String pid : Files.readAllLines(group.resolve(PROCESSES))) {
        Files.writeString(parent.resolve(PROCESSES), pid);
      }
      Files.delete(group);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
