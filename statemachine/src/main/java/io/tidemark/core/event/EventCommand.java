package io.tidemark.core.event;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.regex.Pattern;

/** Commands on the audit log, decided by {@link EventRules}. */
public sealed interface EventCommand extends Command {

  @Override
  default int featureLevel() {
    return EventRecord.TABLE.featureLevel();
  }

  /** Records that a backup was taken. */
  record RecordBackup() implements EventCommand {}

  /** Records that a backup of an encrypted cluster left a node without encryption. */
  record RecordPlaintextBackup() implements EventCommand {
    @Override
    public int featureLevel() {
      return FeatureLevel.ENCRYPTION;
    }
  }

  /**
   * Records the leader of a term, unless that term or a later one is recorded already.
   *
   * @param cause why its predecessor's leadership ended
   */
  record RecordLeader(NodeName leader, long term, String cause) implements EventCommand {
    private static final Pattern CAUSE = Pattern.compile("[a-z_]{1,32}");

    /** Returns whether the text is a code. Later versions may know more causes. */
    public static boolean isCause(String text) {
      return CAUSE.matcher(text).matches();
    }

    @Override
    public int featureLevel() {
      return FeatureLevel.LEADER_EVENTS;
    }
  }

  /**
   * Records requests that the proposer reports as denied.
   *
   * @param refusals 1 to {@link #GROUPS_MAX}
   */
  record RecordDenials(List<DeniedRequests> refusals) implements EventCommand {

    /** The maximum number of groups in one command. */
    public static final int GROUPS_MAX = 100;

    public RecordDenials {
      refusals = List.copyOf(refusals);
    }
  }

  /**
   * Erases the identity behind a pseudonym that events and records use.
   *
   * @param name as returned by {@link PersonRecord#nameOf}
   */
  record ErasePerson(String name) implements EventCommand {}

  /**
   * A group of requests that were denied for the same reason.
   *
   * @param principal the caller; empty if anonymous
   * @param permission the missing permission
   * @param namespace the requested namespace; empty if there was none
   */
  record DeniedRequests(
      TenantId tenant, String principal, String permission, String namespace, long count) {}
}
