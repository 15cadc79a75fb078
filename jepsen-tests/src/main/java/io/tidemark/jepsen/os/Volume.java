package io.tidemark.jepsen.os;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An ext4 file system on a loop device, which can be frozen. Needs root and Linux.
 *
 * <p>A shell in its own session owns it, and thaws and unmounts it when its input closes. So that
 * also happens if this JVM is killed.
 */
public final class Volume implements AutoCloseable {
  private static final long STEP_SECONDS_MAX = 60;

  /**
   * {@code fsfreeze} acts on whichever file system has the path, which after an unmount is the
   * machine's own. The working directory stays on the volume even then.
   */
  private static final String OWNER =
      """
      trap '' HUP INT TERM PIPE
      directory=$1 image=$1.img
      mkdir "$directory" && truncate -s 2G "$image" &&
        mkfs.ext4 -q -E lazy_journal_init=1 "$image" &&
        mount -o loop,noinit_itable "$image" "$directory" && cd "$directory" || exit
      trap 'fsfreeze -u . 2>/dev/null; cd /; umount -l "$directory"' EXIT
      echo mounted
      while read -r && fsfreeze -f . && echo frozen && read -r -t 300 && fsfreeze -u .; do
        echo thawed
      done
      """;

  private final Path directory;
  private final Process owner;

  private Volume(Path directory, Process owner) {
    this.directory = directory;
    this.owner = owner;
  }

  /** Creates a directory and mounts a file system on it. Its image lies next to the directory. */
  public static Volume mount(Path directory) {
    String path = directory.toAbsolutePath().toString();
    try {
      Process owner =
          new ProcessBuilder("setsid", "bash", "-c", OWNER, "volume", path)
              .redirectErrorStream(true)
              .start();
      Volume volume = new Volume(directory, owner);
      volume.expect("mounted");
      return volume;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Blocks all writes, including those to mapped files. Returns the step that thaws it. */
  public Runnable freeze() {
    advanceTo("frozen");
    return () -> advanceTo("thawed");
  }

  private void advanceTo(String state) {
    try {
      owner.getOutputStream().write('\n');
      owner.getOutputStream().flush();
    } catch (IOException e) {
      throw new IllegalStateException(directory + " is no longer mounted", e);
    }
    expect(state);
  }

  private void expect(String state) {
    FutureTask<String> line = new FutureTask<>(owner.inputReader()::readLine);
    Thread.ofPlatform().daemon().start(line);
    String output = await(line, state);
    if (!state.equals(output)) {
      close();
      throw new IllegalStateException("%s was not %s: %s".formatted(directory, state, output));
    }
  }

  private <T> T await(Future<T> step, String state) {
    try {
      return step.get(STEP_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("%s was not %s".formatted(directory, state), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Thaws and unmounts the file system. */
  @Override
  public void close() {
    try {
      owner.getOutputStream().close();
    } catch (IOException e) {
      // The shell has exited already.
    }
    await(owner.onExit(), "unmounted");
  }
}
