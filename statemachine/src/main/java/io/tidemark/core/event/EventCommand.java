package io.tidemark.core.event;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.TenantId;
import java.util.List;

/** What is about events themselves, decided by {@link EventRules}. */
public sealed interface EventCommand extends Command {

  @Override
  default int featureLevel() {
    return EventRecord.TABLE.featureLevel();
  }

  /** Somebody has got a copy of the whole state. */
  record TellBackup() implements EventCommand {}

  /**
   * Requests were refused on the proposer, by its word.
   *
   * @param refusals 1 to {@link #SORTS_MAX}
   */
  record TellRefusals(List<Refusal> refusals) implements EventCommand {

    /** The most sorts of refusals of one command. */
    public static final int SORTS_MAX = 100;

    public TellRefusals {
      refusals = List.copyOf(refusals);
    }
  }

  /**
   * Forgets who somebody is whom events and records call by this name.
   *
   * @param name as {@link PersonRecord#nameOf} gave it
   */
  record ErasePerson(String name) implements EventCommand {}

  /**
   * Requests that were refused alike.
   *
   * @param principal who asked; empty for nobody in particular
   * @param permission what they would have needed
   * @param namespace for which one; empty if it was about none
   */
  record Refusal(
      TenantId tenant, String principal, String permission, String namespace, long count) {}
}
