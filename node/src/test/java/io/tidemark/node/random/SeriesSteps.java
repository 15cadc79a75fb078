package io.tidemark.node.random;

import io.tidemark.core.namespace.NamespacePattern;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.Numbering;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SeriesCounter;
import io.tidemark.core.series.SeriesCommand;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.service.Idempotency;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Steps that use unprinted series. No other step changes the rule of their namespace. */
record SeriesSteps(NamespaceKey key) {

  private static final long START = 10;
  private static final long STEP = 5;
  private static final List<String> NAMES = List.of("a", "A", "a/ü");

  private static final SequenceRule RULE =
      SequenceRule.plain(
              SequenceMode.MONOTONIC,
              START,
              STEP,
              SequenceRule.VALUE_MAX,
              SequenceRule.DEFAULT.rangeSize())
          .withNumbering(new Numbering(0, false, SeriesCounter.UNPRINTED));

  static SeriesSteps in(TenantId tenant) {
    return new SeriesSteps(new NamespaceKey(tenant, new NamespaceName("chats")));
  }

  /** Requests overtake each other, between restarts and restores that lose some of them. */
  List<Step> scene(Dice dice) {
    List<Step> steps = new ArrayList<>();
    if (dice.percent(20)) {
      steps.add(Step.of(put(RULE.withNumbering(Numbering.DEFAULT)), take(dice)));
    }
    for (int rounds = 2; rounds > 0; rounds--) {
      List<Step> round = new ArrayList<>(List.of(put(RULE), requests(dice), requests(dice)));
      if (dice.percent(70)) {
        round.add(dice.below(round.size()), NodeSteps.backup(dice));
      }
      steps.add(Step.of(round.toArray(Step[]::new)));
      steps.add(
          dice.pick(
              NodeSteps.restore(dice),
              NodeSteps.restore(dice),
              client -> {
                client.note("restore the backup, with a bound for " + key);
                client
                    .cluster()
                    .backups
                    .restore(
                        client.cluster(), List.of(key), List.of(), List.of(NamespacePattern.ALL));
              },
              NodeSteps.restart(dice),
              NodeSteps.upgrade(),
              Step.of(ArchiveSteps.enable(), ArchiveSteps.restoreExactly())));
    }
    steps.add(Step.of(takeFromAll(), requests(dice)));
    return steps;
  }

  /** Creates or revives the namespace, and takes a number of each series. */
  Step takeFromAll() {
    return Step.of(put(RULE), take(NAMES, 1, null), this::checkReads);
  }

  private Step requests(Dice dice) {
    List<Step> steps = new ArrayList<>();
    for (int count = 1 + dice.below(4); count > 0; count--) {
      Step step = request(dice);
      steps.add(dice.percent(25) ? new Step.Overtaken(step, request(dice)) : step);
      steps.add(this::checkReads);
    }
    return Step.of(steps.toArray(Step[]::new));
  }

  private Step request(Dice dice) {
    return switch (dice.below(14)) {
      case 0, 1 -> seed(dice);
      case 2 -> raise(dice);
      case 3, 4 -> delete(dice);
      case 5 -> needingALine(dice);
      case 6 -> Step.of(RuleSteps.delete(key), dice.pick(take(dice), delete(dice)), put(RULE));
      default -> take(dice);
    };
  }

  private Step put(SequenceRule rule) {
    return client ->
        RuleSteps.send(client, key, NamespaceRule.of(rule), Precondition.none(), false);
  }

  private Step take(Dice dice) {
    if (dice.percent(35)) {
      int number = dice.below(NAMES.size());
      return take(NAMES.subList(number, NAMES.size()), 1, new Idempotency.ByKey("chat" + number));
    }
    return take(
        Stream.generate(() -> dice.pick(NAMES)).limit(1 + dice.below(3)).toList(),
        1 + dice.below(2),
        null);
  }

  private Step take(List<String> names, int count, @Nullable Idempotency idempotency) {
    return client ->
        client
            .send(
                key.tenant(),
                "take %d of %s in %s, %s".formatted(count, names, key.name(), idempotency),
                context -> {
                  IssueRequest request =
                      names.size() == 1
                          ? new IssueRequest(context, source(), count, null, null, names.getFirst())
                          : IssueRequest.ofSeries(context, key.name(), names, count);
                  return client.node().issue(request.withIdempotency(idempotency)).orThrow();
                })
            .ifPresent(issued -> {
              SeriesLedger ledger = client.cluster().series;
              ledger.responded(List.of(key, names, String.valueOf(idempotency)), issued);
              for (int i = 0; i < names.size() * count && !issued.replayed(); i++) {
                long number = numberOf(Long.parseLong(issued.ids().get(i)));
                ledger.issued(client.cluster(), series(names.get(i / count)), number);
              }
            });
  }

  private Step seed(Dice dice) {
    String name = dice.pick(NAMES);
    long last = dice.below(12);
    boolean ifAbsent = dice.percent(50);
    List<SeriesCommand.Last> seeds = List.of(new SeriesCommand.Last(name, START + last * STEP));
    return client ->
        client
            .send(
                key.tenant(),
                "seed %s in %s, if absent: %b".formatted(seeds, key.name(), ifAbsent),
                context ->
                    client.node().series.seed(context, key.name(), seeds, ifAbsent, () -> {}))
            .ifPresent(created -> {
              SeriesLedger ledger = client.cluster().series;
              if (ifAbsent && created > 0 && last < ledger.next(series(name))) {
                throw new Violation("whoever creates a series has a new number", seeds.toString());
              }
              if (!ifAbsent || !ledger.exists(series(name))) {
                ledger.advance(series(name), last + 1);
              }
            });
  }

  private Step raise(Dice dice) {
    long to = dice.below(12);
    var raise =
        new MarkService.Raise(
            Optional.empty(), dice.pick(NAMES), START + to * STEP - dice.below(2), "");
    String idempotencyKey = dice.percent(40) ? "raise " + raise.series() + raise.to() : null;
    return client ->
        client
            .send(
                key.tenant(),
                "raise %s %s key=%s".formatted(key.name(), raise, idempotencyKey),
                context -> client.node().marks.raise(context, key.name(), raise, idempotencyKey))
            .filter(raised -> !raised.replayed())
            .ifPresent(_ -> client.cluster().series.advance(series(raise.series()), to));
  }

  private Step delete(Dice dice) {
    String name = dice.pick(NAMES);
    return client ->
        client
            .send(
                key.tenant(),
                "delete series %s in %s".formatted(name, key.name()),
                context -> client.node().series.delete(context, key.name(), List.of(name)))
            .ifPresent(count -> {
              SeriesLedger ledger = client.cluster().series;
              if ((count == 1) != ledger.exists(series(name))) {
                throw new Violation(
                    "a deletion counts the series that existed", name + ": " + count);
              }
              ledger.delete(series(name));
            });
  }

  private Step needingALine(Dice dice) {
    int choice = dice.below(5);
    return client -> {
      ServedNode node = client.node();
      if (!isLive(client)) {
        return;
      }
      client
          .<Object>send(
              key.tenant(),
              "request %d that needs a line in %s".formatted(choice, key.name()),
              context -> {
                IssueRequest plain = new IssueRequest(context, source(), 1);
                return switch (choice) {
                  case 0 -> node.issue(plain).orThrow();
                  case 1 ->
                      node.issue(plain.withIdempotency(new Idempotency.ByKey("plain"))).orThrow();
                  case 2 ->
                      node.issue(
                              new IssueRequest(
                                  context, source(), 1, null, new Idempotency.ByRef("r"), "a"))
                          .orThrow();
                  case 3 -> node.marks.continueAfter(context, key.name(), "500", "");
                  default ->
                      node.marks.raise(
                          context,
                          key.name(),
                          new MarkService.Raise(Optional.empty(), "", 500, ""),
                          null);
                };
              })
          .ifPresent(result -> {
            throw new Violation("unprinted series have no line", result.toString());
          });
    };
  }

  private void checkReads(Client client) {
    if (!isLive(client)) {
      return;
    }
    SeriesLedger ledger = client.cluster().series;
    RequestContext context = client.context(key.tenant());
    client.cluster().clock.requestBegins();
    List<OptionalLong> read = client.node().series.last(context, key.name(), NAMES);
    List<OptionalLong> expected =
        NAMES.stream()
            .map(this::series)
            .map(each ->
                ledger.exists(each)
                    ? OptionalLong.of(START + (ledger.next(each) - 1) * STEP)
                    : OptionalLong.empty())
            .toList();
    if (!read.equals(expected)) {
      throw new Violation("a read has the last numbers", "%s, not %s".formatted(read, expected));
    }
    List<String> listed = new ArrayList<>();
    Optional<String> token = Optional.empty();
    do {
      var page = client.node().lines.series(context, key.name(), 2, token);
      page.items().forEach(each -> listed.add(each.name()));
      token = page.nextPageToken();
    } while (token.isPresent() && listed.size() <= NAMES.size());
    List<String> existing = NAMES.stream().filter(name -> ledger.exists(series(name))).toList();
    if (listed.size() != existing.size() || !listed.containsAll(existing)) {
      throw new Violation(
          "the existing series are listed", "%s, not %s".formatted(listed, existing));
    }
  }

  private boolean isLive(Client client) {
    return client.cluster().liveSequence(key).filter(RULE::equals).isPresent();
  }

  private IssueRequest.Source source() {
    return new IssueRequest.Source.OfNamespace(key.name());
  }

  private SeriesLedger.Series series(String name) {
    return new SeriesLedger.Series(key, name);
  }

  private static long numberOf(long value) {
    if ((value - START) % STEP != 0) {
      throw new Violation("a series keeps its step", Long.toString(value));
    }
    return (value - START) / STEP;
  }
}
