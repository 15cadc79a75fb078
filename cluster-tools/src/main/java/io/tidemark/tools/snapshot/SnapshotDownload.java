package io.tidemark.tools.snapshot;

import io.tidemark.files.DurableFiles;
import io.tidemark.files.PrivateFiles;
import io.tidemark.server.command.ExitCode;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Downloads a backup from the first node that can serve one, into a temporary file next to the
 * target.
 */
final class SnapshotDownload {
  private static final int CONNECT_MILLIS_MAX = 2_000;

  /**
   * How long the node may send nothing; the whole download has no limit. It is long because the
   * node takes a snapshot before it sends the first byte.
   */
  private static final int SILENCE_MILLIS_MAX = 120_000;

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int PROBLEM_BYTES_MAX = 1 << 20;

  private final List<Endpoint> endpoints;
  private final Progress progress;
  private final @Nullable BackupKey key;
  private final String path;

  /** The result of a download. */
  sealed interface Result {
    /** The download is complete, but not yet verified or fsynced. */
    record Saved(Path temporary) implements Result {}

    record Failed(Failure failure) implements Result {}
  }

  /**
   * @param endpoints in the order in which they are tried
   * @param key encrypts the backup before it reaches the disk; null to store what the node sends
   * @param plaintext whether an encrypted cluster is asked to omit its own encryption
   */
  SnapshotDownload(
      List<Endpoint> endpoints, Progress progress, @Nullable BackupKey key, boolean plaintext) {
    this.endpoints = List.copyOf(endpoints);
    this.progress = progress;
    this.key = key;
    this.path = "/v1/cluster/snapshot" + (plaintext ? "?plaintext=true" : "");
  }

  Result to(Path file) throws IOException {
    List<String> reasons = new ArrayList<>();
    Failure refused = null;
    for (Endpoint endpoint : endpoints) {
      progress.begin("waiting for %s to take a snapshot".formatted(endpoint), Progress.UNKNOWN);
      HttpURLConnection connection = endpoint.open(path);
      connection.setConnectTimeout(CONNECT_MILLIS_MAX);
      connection.setReadTimeout(SILENCE_MILLIS_MAX);
      connection.setInstanceFollowRedirects(false);
      try {
        int status;
        try {
          status = connection.getResponseCode();
        } catch (IOException e) {
          reasons.add(ApiClient.reason(endpoint, e));
          continue;
        }
        if (status == HttpURLConnection.HTTP_OK) {
          return receive(endpoint, connection, file);
        }
        Failure failure = Failure.of(problem(endpoint, connection, status));
        if (status != HttpURLConnection.HTTP_UNAVAILABLE) {
          return new Result.Failed(failure);
        }
        refused = refused == null ? failure : refused;
      } finally {
        connection.disconnect();
      }
    }
    return new Result.Failed(
        refused == null ? Failure.of(new ApiResult.Unreachable(reasons)) : refused);
  }

  /** Fsyncs a verified file and renames it to its final name. */
  static void publish(Path temporary, Path file) throws IOException {
    DurableFiles.fsync(temporary);
    Path target = file.toAbsolutePath();
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.fsyncParent(target);
  }

  private Result receive(Endpoint endpoint, HttpURLConnection connection, Path file)
      throws IOException {
    Path target = file.toAbsolutePath();
    Path temporary =
        target.resolveSibling(
            ".%s.%d.part".formatted(target.getFileName(), ProcessHandle.current().pid()));
    temporary.toFile().deleteOnExit(); // A signal skips every finally block.
    boolean whole = false;
    try {
      try (InputStream in = connection.getInputStream();
          OutputStream out = output(temporary)) {
        copy(in, out, connection.getContentLengthLong());
      }
      whole = true;
      return new Result.Saved(temporary);
    } catch (IOException e) {
      // Scheduled backups recognize their own full volume by the file's name.
      return new Result.Failed(
          Failure.of(
              ExitCode.FAILED,
              "the copy from %s broke off: %s; nothing was saved to %s"
                  .formatted(endpoint, e.getMessage(), file)));
    } finally {
      if (!whole) {
        Files.deleteIfExists(temporary);
      }
    }
  }

  private OutputStream output(Path file) throws IOException {
    OutputStream out = new FileOutputStream(PrivateFiles.recreate(file).toFile());
    return key == null ? out : EncryptedBackup.to(key).over(file, out);
  }

  private void copy(InputStream in, OutputStream out, long sizeBytes) throws IOException {
    progress.begin("downloading", sizeBytes);
    byte[] buffer = new byte[BUFFER_BYTES];
    long bytes = 0;
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      out.write(buffer, 0, read);
      bytes += read;
      progress.advance(read);
    }
    if (bytes < sizeBytes) {
      throw new EOFException("only %d of %d bytes arrived".formatted(bytes, sizeBytes));
    }
  }

  private static ApiResult.Response problem(
      Endpoint endpoint, HttpURLConnection connection, int status) throws IOException {
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readNBytes(PROBLEM_BYTES_MAX);
      return new ApiResult.Response(endpoint, status, new String(body, StandardCharsets.UTF_8));
    }
  }
}
