package io.tidemark.node.config;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides, together with the setting {@code join}, whether an empty node may form a cluster.
 *
 * @param founder whether the node is in the setting {@code peers}; any other node can only join
 * @param clusterIdFile a file outside the data directory that names the cluster once it exists;
 *     null for none
 * @param places where else the node records its cluster; null if it keeps no record at all
 */
public record Discovery(
    boolean founder, @Nullable Path clusterIdFile, @Nullable RecordPlaces places) {

  /** A node that is among its peers and keeps no record of its cluster. */
  public static final Discovery FOUNDER = new Discovery(true, null, null);

  /** The value of {@code cluster_id_file} for a throwaway node, which keeps no record. */
  public static final String NO_RECORD = "none";

  private static final Pattern CLUSTER_ID =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final int FILE_BYTES_MAX = 1_024;

  /**
   * Reads the cluster id file.
   *
   * @return empty if there is no such file, or it is blank
   * @throws IOException if it can't be read, or holds anything but a cluster id
   */
  public Optional<String> readClusterId() throws IOException {
    if (clusterIdFile == null) {
      return Optional.empty();
    }
    String text;
    try (InputStream in = Files.newInputStream(clusterIdFile)) {
      text = new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8).strip();
    } catch (NoSuchFileException e) {
      // A mistyped path or a missing mount must not look like a cluster that has yet to form.
      if (!Files.isDirectory(clusterIdFile.resolveSibling("."))) {
        throw new IOException("its directory does not exist", e);
      }
      return Optional.empty();
    }
    if (!text.isEmpty() && !isClusterId(text)) {
      throw new IOException("its content is not a cluster id");
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  static boolean isClusterId(String text) {
    return CLUSTER_ID.matcher(text).matches();
  }
}
