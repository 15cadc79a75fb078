package io.tidemark.core.issuer;

import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.event.EventCommand;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.incarnation.IncarnationRules;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowCommand;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which issuer nodes exist, and what they may propose.
 *
 * <ol>
 *   <li>Every process gets an incarnation that no other process, member or issuer, ever has.
 *   <li>An issuer only reserves for its own incarnation, and only while its lease lasts.
 *   <li>Its clock never counts towards replicated time.
 *   <li>An expired issuer leaves no row of its own behind.
 * </ol>
 */
public final class IssuerRules {
  private static final int NONCE_LENGTH_MAX = 64;
  private static final int TEXT_LENGTH_MAX = 300;

  private IssuerRules() {}

  /** Returns whether the command comes from an issuer, or from a process that wants to be one. */
  public static boolean isFromIssuer(Transition transition, Envelope envelope) {
    return envelope.command() instanceof IssuerCommand
        || (!transition.admits(envelope.proposer()) && recordOf(transition, envelope) != null);
  }

  /** Returns whether issuers may propose this. They never act in a caller's name. */
  public static boolean isAllowed(Envelope envelope) {
    return envelope.principal().isEmpty()
        && switch (envelope.command()) {
          case LineCommand.ReserveRange c -> c.route() != LineCommand.Route.LEADER;
          case LineCommand.ReserveTimestamps c -> c.route() != LineCommand.Route.LEADER;
          case IssuerCommand _,
              WindowCommand _,
              LineCommand.SealRange _,
              AccessCommand.TakeQuota _,
              AccessCommand.ConfirmSecret _,
              AccessCommand.NoteKeyUse _,
              EventCommand.RecordDenials _ ->
              true;
          default -> false;
        };
  }

  /** Returns why an issuer's command is rejected whatever it asks for, or null. */
  public static @Nullable Rejected refusal(Transition transition, Envelope envelope) {
    if (!isAllowed(envelope)) {
      return Rejected.of(
          RejectionReason.NOT_ALLOWED,
          "issuer %s may only reserve IDs for itself".formatted(envelope.proposer()));
    }
    if (transition.admits(envelope.proposer())) {
      return Rejected.of(
          RejectionReason.NOT_A_MEMBER,
          "%s is the name of a member; give the issuer another name"
              .formatted(envelope.proposer()));
    }
    IssuerRecord issuer = recordOf(transition, envelope);
    return envelope.command() instanceof IssuerCommand.Register
            || (issuer != null && isLive(transition, issuer))
        ? null
        : Rejected.of(
            RejectionReason.NOT_A_MEMBER,
            "the lease of issuer %s has expired; restart it".formatted(envelope.proposer()));
  }

  /** Decides a command that {@link #refusal} has accepted. */
  public static Outcome decide(Transition transition, Envelope envelope, IssuerCommand command) {
    return switch (command) {
      case IssuerCommand.Register c -> register(transition, envelope, c);
      case IssuerCommand.Renew _ ->
          lease(
              transition,
              envelope.incarnation(),
              Objects.requireNonNull(recordOf(transition, envelope)));
      case IssuerCommand.Leave _ -> {
        remove(transition, envelope.incarnation());
        yield new IssuerOutcome.Left();
      }
    };
  }

  /** Deletes the issuers whose leases have expired. */
  public static void prune(Transition transition) {
    find(transition, issuer -> !isLive(transition, issuer))
        .keySet()
        .forEach(number -> remove(transition, number));
  }

  private static Outcome register(
      Transition transition, Envelope envelope, IssuerCommand.Register command) {
    if (!isWellFormed(command)) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "a process nonce has 1 to %d characters, and other fields at most %d"
              .formatted(NONCE_LENGTH_MAX, TEXT_LENGTH_MAX));
    }
    prune(transition);
    SortedMap<IncarnationNumber, IssuerRecord> repeated =
        find(
            transition,
            issuer ->
                issuer.processNonce().equals(command.processNonce())
                    && issuer.name().equals(envelope.proposer()));
    if (!repeated.isEmpty()) {
      return lease(transition, repeated.firstKey(), repeated.firstEntry().getValue());
    }
    Rejected noRoom = takeRoom(transition);
    if (noRoom != null) {
      return noRoom;
    }
    IncarnationNumber number = transition.takeIncarnation();
    long now = transition.replicatedTimeMillis();
    transition.put(
        IncarnationRecord.TABLE,
        number,
        new IncarnationRecord(
            envelope.proposer(),
            now,
            command.processNonce(),
            TimeWindow.EMPTY,
            0,
            transition.featureLevel()));
    return lease(
        transition,
        number,
        new IssuerRecord(
            envelope.proposer(),
            command.processNonce(),
            command.httpAddress(),
            command.zone(),
            command.version(),
            transition.cluster().epoch(),
            now,
            0));
  }

  private static boolean isWellFormed(IssuerCommand.Register command) {
    return !command.processNonce().isEmpty()
        && command.processNonce().length() <= NONCE_LENGTH_MAX
        && Stream.of(command.httpAddress(), command.zone(), command.version())
            .allMatch(text -> text.length() <= TEXT_LENGTH_MAX);
  }

  /** Counts one more registration, or returns why there can be none now. */
  private static @Nullable Rejected takeRoom(Transition transition) {
    if (transition.replicatedTimeMillis() == 0) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          "replicated time is not known before a majority of the voters has reported its clock");
    }
    if (!transition.hasIncarnationLeft()) {
      return IncarnationRules.exhausted();
    }
    if (transition.isNearlyFull(IssuerRecord.TABLE)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "%d issuers have leases, which is the limit; the lease of a killed one expires within %d s"
              .formatted(IssuerRecord.TABLE.userRowsMax(), IssuerRecord.LEASE_MILLIS / 1_000));
    }
    return RegistrationPace.tryTake(transition)
        ? null
        : Rejected.of(
            RejectionReason.LIMIT_REACHED,
            "more than %d issuers a second are starting; check whether some are restarting in a loop"
                .formatted(1_000 / RegistrationPace.INTERVAL_MILLIS));
  }

  private static Outcome lease(
      Transition transition, IncarnationNumber number, IssuerRecord issuer) {
    transition.put(IssuerRecord.TABLE, number, issuer.renewed(transition.servedMillis()));
    return new IssuerOutcome.Leased(number);
  }

  private static void remove(Transition transition, IncarnationNumber number) {
    transition.delete(IssuerRecord.TABLE, number);
    // A member that has taken the issuer's name may have deleted it as one of its old incarnations.
    if (transition.view().table(IncarnationRecord.TABLE).get(number) != null) {
      transition.delete(IncarnationRecord.TABLE, number);
    }
  }

  private static boolean isLive(Transition transition, IssuerRecord issuer) {
    return issuer.isLive(transition.cluster().epoch(), transition.servedMillis());
  }

  private static @Nullable IssuerRecord recordOf(Transition transition, Envelope envelope) {
    IssuerRecord issuer = transition.view().table(IssuerRecord.TABLE).get(envelope.incarnation());
    return issuer != null && issuer.name().equals(envelope.proposer()) ? issuer : null;
  }

  private static SortedMap<IncarnationNumber, IssuerRecord> find(
      Transition transition, Predicate<IssuerRecord> wanted) {
    SortedMap<IncarnationNumber, IssuerRecord> found = new TreeMap<>();
    transition
        .view()
        .table(IssuerRecord.TABLE)
        .scanAll((number, issuer) -> {
          if (wanted.test(issuer)) {
            found.put(number, issuer);
          }
          return true;
        });
    return found;
  }
}
