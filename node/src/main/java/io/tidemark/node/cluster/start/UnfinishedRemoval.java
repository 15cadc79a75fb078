package io.tidemark.node.cluster.start;

import io.tidemark.node.cluster.exchange.Probe;
import io.tidemark.node.config.identity.DataDirectory;
import io.tidemark.replica.disk.RaftFiles;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a voter from learning of its removal until the final configuration is committed.
 *
 * <p>A member records the new members when it applies the joint configuration, but an election
 * under that one can still need the leaving voter. A node that hears of a later configuration
 * without it halts, refuses to start, or sets its data aside. So the member reports its members to
 * that voter without an index, which proves nothing.
 */
public final class UnfinishedRemoval {

  private static final Logger LOG = LoggerFactory.getLogger(UnfinishedRemoval.class);

  private UnfinishedRemoval() {}

  /** Returns the response that the sender of a probe gets. Reads a file unless it is a member. */
  public static Probe.Response conceal(
      Probe.Response response, Probe.Request request, DataDirectory directory) {
    String clusterId = response.clusterId();
    if (clusterId == null || response.peers().containsKey(request.node())) {
      return response;
    }
    Path current = new RaftStorageFiles(directory.raft(), directory.replica(), clusterId).current();
    try {
      return RaftFiles.votersIn(current).contains(request.node())
          ? response.withoutMembersIndex()
          : response;
    } catch (IOException e) {
      LOG.debug("the stored configuration could not be read", e);
      return response.withoutMembersIndex();
    }
  }
}
