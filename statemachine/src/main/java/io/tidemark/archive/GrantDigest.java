package io.tidemark.archive;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Reply;
import io.tidemark.core.document.IdempotentOutcome;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.issuer.IssuerOutcome;
import io.tidemark.core.lease.LeaseOutcome;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.register.RegisterOutcome;
import io.tidemark.core.series.SeriesOutcome;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOutcome;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.window.WindowOutcome;
import java.util.List;

/**
 * A digest of the numbers that an entry granted. The archive holds commands, not results, so this
 * is how a replay notices that it would number a document differently.
 *
 * <p>It covers no encodings and no messages, so outcomes may gain fields. What it covers of a
 * released outcome must never change. It detects mistakes, not attacks, and is cheap enough for the
 * apply thread.
 */
public final class GrantDigest {

  private static final long REJECTED = -1;

  private long state;

  private GrantDigest() {}

  public static long of(List<Reply> replies) {
    GrantDigest digest = new GrantDigest();
    for (int i = 0; i < replies.size(); i++) {
      digest.add(i).add(replies.get(i).outcome());
    }
    return digest.state;
  }

  private GrantDigest add(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Rejected _ -> add(REJECTED);
      case LineOutcome line -> addLine(line);
      case SeriesOutcome series -> addSeries(series);
      case WindowOutcome window -> addWindow(window);
      case IdempotentOutcome idempotent -> addIdempotent(idempotent);
      case TransactionOutcome transaction -> addTransaction(transaction);
      case RegisterOutcome register -> addRegister(register);
      case LeaseOutcome lease -> addLease(lease);
      case IncarnationOutcome incarnation -> addIncarnation(incarnation);
      case IssuerOutcome issuer -> addIssuer(issuer);
      // Outcome isn't sealed, so GrantDigestTest lists the subjects that grant no numbers.
      default -> this;
    };
  }

  private GrantDigest addLine(LineOutcome outcome) {
    return switch (outcome) {
      case LineOutcome.RangeReserved o -> add(o.namespaceNumber()).add(o.label()).add(o.range());
      case LineOutcome.HighWaterMarkRaised o -> add(o.to());
      case LineOutcome.RangeSealed _ -> this;
    };
  }

  private GrantDigest addSeries(SeriesOutcome outcome) {
    return switch (outcome) {
      case SeriesOutcome.Taken o -> add(o.namespaceNumber()).add(o.count()).addAll(o.firsts());
      case SeriesOutcome.Seeded o -> add(o.created()).add(o.raised());
      case SeriesOutcome.Deleted _ -> this;
    };
  }

  private GrantDigest addAll(List<Long> numbers) {
    for (long number : numbers) {
      add(number);
    }
    return this;
  }

  private GrantDigest addWindow(WindowOutcome outcome) {
    return switch (outcome) {
      case WindowOutcome.WindowExtended o -> add(o.window());
      case WindowOutcome.WorkerClaimed o -> add(o.worker().number()).add(o.window());
      case WindowOutcome.WorkerReleased _ -> this;
    };
  }

  private GrantDigest addIdempotent(IdempotentOutcome outcome) {
    return switch (outcome) {
      case IdempotentOutcome.Executed o -> add(o.stored().outcome());
      case IdempotentOutcome.IdsKept o -> add(o.ids().hashCode());
      case IdempotentOutcome.RefBound o ->
          add(o.namespaceNumber())
              .add(o.ref().label())
              .add(o.ref().value())
              .add(o.ref().entry().count())
              .add(o.ref().entry().id().hashCode());
    };
  }

  private GrantDigest addTransaction(TransactionOutcome outcome) {
    return switch (outcome) {
      case TransactionOutcome.TransactionStored o -> {
        for (TransactionItem item : o.transaction().items()) {
          add(item.namespaceNumber())
              .add(item.numbers().label())
              .add(item.numbers().range())
              .add(item.ids().hashCode());
        }
        yield this;
      }
    };
  }

  private GrantDigest addRegister(RegisterOutcome outcome) {
    return switch (outcome) {
      case RegisterOutcome.Imported o -> add(o.imported());
      case RegisterOutcome.Amended _, RegisterOutcome.Resumed _ -> this;
    };
  }

  private GrantDigest addLease(LeaseOutcome outcome) {
    return switch (outcome) {
      case LeaseOutcome.Leased o -> add(o.lease().token());
      case LeaseOutcome.NumberClaimed o -> add(o.number()).add(o.window()).add(o.token());
      case LeaseOutcome.Released _ -> this;
    };
  }

  private GrantDigest addIncarnation(IncarnationOutcome outcome) {
    return switch (outcome) {
      case IncarnationOutcome.IncarnationRegistered o -> add(o.number().value()).add(o.epoch());
      case IncarnationOutcome.ClockReported _, IncarnationOutcome.UpgradeFinished _ -> this;
    };
  }

  private GrantDigest addIssuer(IssuerOutcome outcome) {
    return switch (outcome) {
      case IssuerOutcome.Leased o -> add(o.incarnation().value());
      case IssuerOutcome.Left _ -> this;
    };
  }

  private GrantDigest add(IdRange range) {
    return add(range.first()).add(range.end()).add(range.step());
  }

  private GrantDigest add(TimeWindow window) {
    return add(window.startMillis()).add(window.endMillis());
  }

  /** Java specifies the hash codes of strings and lists, unlike those of records. */
  private GrantDigest add(PeriodLabel label) {
    return add(label.value().hashCode());
  }

  /** A step of SplitMix64. It is a bijection, so one changed number always changes the digest. */
  private GrantDigest add(long number) {
    long mixed = (state ^ number) + 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    state = mixed ^ (mixed >>> 31);
    return this;
  }
}
