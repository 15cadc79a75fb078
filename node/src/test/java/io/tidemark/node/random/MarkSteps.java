package io.tidemark.node.random;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.register.ImportRow;
import io.tidemark.core.restore.RestoreCommand.ResumeMatching;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.namespace.mark.HoldService;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.gap.GapSelection;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Period;
import io.tidemark.template.PrintedId;
import io.tidemark.template.Template;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Steps that tell the cluster of numbers from elsewhere: raise, continue, import, explain and
 * resume.
 */
final class MarkSteps {
  private MarkSteps() {}

  static Step raise(Dice dice) {
    NamespaceKey key = dice.namespace();
    Particulars particulars = Particulars.of(dice);
    long to = value(dice);
    String reason = dice.pick("", "spoiled forms");
    String idempotencyKey = dice.percent(25) ? "k" + dice.below(2) : null;
    return client -> {
      Cluster cluster = client.cluster();
      Optional<String> period =
          cluster.sequence(key).map(rule -> particulars.period(cluster, rule)).map(Period::label);
      MarkService.Raise raise =
          new MarkService.Raise(period, particulars.seriesIn(cluster, key), to, reason);
      client.send(
          key.tenant(),
          "raise %s %s key=%s".formatted(key.name(), raise, idempotencyKey),
          context -> client.node().marks.raise(context, key.name(), raise, idempotencyKey));
    };
  }

  /** Continues after an ID, often the one just before the start, which moves no mark. */
  static Step continueAfter(Dice dice) {
    NamespaceKey key = dice.namespace();
    Particulars particulars = Particulars.of(dice);
    boolean beforeStart = dice.percent(50);
    long chosen = value(dice);
    return client -> {
      NamespaceRecord namespace = client.cluster().namespace(key).orElse(null);
      SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
      if (namespace == null || rule == null) {
        return;
      }
      long last = beforeStart ? Math.max(0, rule.start() - 1) : chosen;
      List<String> ids =
          LongStream.rangeClosed(0, last)
              .mapToObj(value -> particulars.print(client, key, rule, value))
              .toList();
      client
          .send(
              key.tenant(),
              "continue %s after %s".formatted(key.name(), ids.getLast()),
              context -> client.node().marks.continueAfter(context, key.name(), ids.getLast(), ""))
          .ifPresent(_ -> ids.forEach(id -> client.ledger().external(namespace, id)));
    };
  }

  /** Imports made-up documents. */
  static Step importNew(Dice dice) {
    NamespaceKey key = dice.namespace();
    List<BiFunction<Client, SequenceRule, ImportService.Row>> rows = new ArrayList<>();
    for (int count = dice.pick(1, 1, 1, 2, 3); count > 0; count--) {
      Particulars particulars = Particulars.of(dice);
      long value = value(dice);
      String ref = dice.percent(70) ? dice.ref() : "";
      String transaction = dice.percent(25) ? dice.transaction() : "";
      ImportRow.State state = dice.pick(ImportRow.State.values());
      rows.add((client, rule) -> {
        DocumentDate date = particulars.dateIn(client.cluster(), key);
        String id = particulars.print(client, key, rule, rule.alignUp(value));
        return new ImportService.Row(
            id, ref, Objects.toString(date, ""), state, transaction, "", "", null);
      });
    }
    boolean dryRun = dice.percent(5);
    return client ->
        client
            .cluster()
            .sequence(key)
            .map(rule -> rows.stream().map(row -> row.apply(client, rule)).toList())
            .ifPresent(made -> send(client, key, made, dryRun));
  }

  /** Imports an ID that the cluster has issued, or lost in a restore, for its owner or another. */
  static Step importKnown(Dice dice) {
    NamespaceKey key = dice.namespace();
    int choice = dice.below(1_000);
    boolean prefersLost = dice.percent(70);
    String otherRef = dice.percent(30) ? dice.ref() : null;
    return client -> {
      List<Ledger.Claim> claims = client.ledger().claims(key, Ledger.Status.LOST);
      if (claims.isEmpty() || !prefersLost) {
        claims = client.ledger().claims(key, Ledger.Status.ACKNOWLEDGED);
      }
      if (!claims.isEmpty()) {
        Ledger.Claim claim = claims.get(choice % claims.size());
        String ref = Objects.requireNonNullElse(otherRef, claim.owner().ref());
        ImportService.Row row =
            new ImportService.Row(
                claim.id(),
                ref,
                "",
                ImportRow.State.UNSTATED,
                claim.owner().transaction(),
                "",
                "",
                null);
        send(client, key, List.of(row), false);
      }
    };
  }

  /** Imports an issued ID again, with things that its document lacks or has otherwise. */
  static Step update(Dice dice) {
    NamespaceKey key = dice.namespace();
    int choice = dice.below(1_000);
    Particulars particulars = Particulars.of(dice);
    String ref = dice.percent(30) ? dice.ref() : "";
    String date = dice.pick("", "", "2025-12-31");
    String reason = dice.pick("", "returned", "sent twice");
    ImportService.Mode mode = dice.pick(ImportService.Mode.UPDATE, ImportService.Mode.OVERWRITE);
    ImportRow.State state = dice.pick(ImportRow.State.values());
    return client -> {
      List<Ledger.Claim> claims = client.ledger().claims(key, Ledger.Status.ACKNOWLEDGED);
      if (claims.isEmpty()) {
        return;
      }
      Ledger.Claim claim = claims.get(choice % claims.size());
      DocumentId corrects = particulars.correctsIn(client.cluster(), key);
      String transaction = claim.owner().transaction();
      // For the document of a transaction, a ref may be only a note.
      String given = transaction.isEmpty() ? ref : "";
      ImportService.Row row =
          new ImportService.Row(
              claim.id(),
              given,
              Objects.toString(particulars.dateIn(client.cluster(), key), date),
              state,
              transaction,
              reason,
              corrects == null ? "" : corrects.id(),
              corrects == null ? null : corrects.namespace());
      client
          .send(
              key.tenant(),
              "import with %s %s %s".formatted(mode, key.name(), row),
              context ->
                  client
                      .node()
                      .imports
                      .importDocuments(context, key.name(), List.of(row), false, mode))
          .ifPresent(result -> {
            // The early number of an undecided transaction becomes a new document.
            client.cluster().tenants.bill(key.tenant(), 0, result.imported(), 0);
            if (!given.isEmpty()) {
              client.ledger().named(client.cluster().issuing(key), claim.id(), given);
            }
          });
    };
  }

  /** Imports one document into a sequence of plain numbers. */
  static Step importOne(
      Dice dice, long value, String ref, String transaction, ImportRow.State state) {
    NamespaceKey key = dice.namespace();
    var row =
        new ImportService.Row(Long.toString(value), ref, "", state, transaction, "", "", null);
    return client -> send(client, key, List.of(row), false);
  }

  /** Overwrites one or two documents as issued, with dates around today. */
  static Step overwrite(Dice dice) {
    NamespaceKey key = dice.namespace();
    int choice = dice.below(1_000);
    List<Integer> days =
        Stream.generate(() -> dice.below(7) - 3).limit(dice.pick(1, 1, 2)).toList();
    return client -> {
      List<DocumentService.Document> documents =
          client
              .send(
                  key.tenant(),
                  "list " + key.name(),
                  context ->
                      client
                          .node()
                          .documents
                          .list(
                              context, key.name(), DocumentService.Filter.ALL, 10, Optional.empty())
                          .documents())
              .orElse(List.of());
      LocalDate today = LocalDate.ofInstant(client.cluster().clock.instant(), ZoneOffset.UTC);
      List<ImportService.Row> rows = new ArrayList<>();
      for (int i = 0; i < Math.min(days.size(), documents.size()); i++) {
        String id = documents.get((choice + i) % documents.size()).id();
        String date = today.plusDays(days.get(i)).toString();
        rows.add(new ImportService.Row(id, "", date, ImportRow.State.ISSUED, "", "", "", null));
      }
      if (!rows.isEmpty()) {
        client.send(
            key.tenant(),
            "overwrite %s %s".formatted(key.name(), rows),
            context ->
                client
                    .node()
                    .imports
                    .importDocuments(
                        context, key.name(), rows, false, ImportService.Mode.OVERWRITE));
      }
    };
  }

  /** Explains a gap of the current period, or its first number. */
  static Step explain(Dice dice) {
    NamespaceKey key = dice.namespace();
    int choice = dice.below(1_000);
    boolean whole = dice.percent(50);
    return client -> {
      GapService service = client.node().gaps;
      GapSelection all = new GapSelection(null, null, null, null);
      List<GapService.Gap> gaps =
          client
              .send(
                  key.tenant(),
                  "gaps " + key.name(),
                  context -> service.report(context, key.name(), all, 10, Optional.empty()).gaps())
              .orElse(List.of());
      if (!gaps.isEmpty()) {
        GapService.Gap gap = gaps.get(choice % gaps.size());
        GapService.Span span = new GapService.Span(gap.first(), whole ? gap.last() : gap.first());
        client.send(
            key.tenant(),
            "explain %s %s".formatted(key.name(), span),
            context -> service.explain(context, key.name(), span, "drafts", true));
      }
    };
  }

  private static void send(
      Client client, NamespaceKey key, List<ImportService.Row> rows, boolean dryRun) {
    long beforeMillis = client.cluster().replicatedMillis();
    ImportService.Imported result =
        client
            .send(
                key.tenant(),
                "import %s %s%s".formatted(key.name(), rows, dryRun ? " dry_run" : ""),
                context ->
                    client
                        .node()
                        .imports
                        .importDocuments(context, key.name(), rows, dryRun, ImportService.Mode.ADD))
            .orElse(null);
    if (result == null || dryRun || result.imported() == 0) {
      return;
    }
    client.cluster().tenants.bill(key.tenant(), 0, result.imported(), 0);
    NamespaceRecord namespace = client.cluster().namespace(key).orElseThrow();
    for (int i = 0; i < rows.size(); i++) {
      ImportService.Row row = rows.get(i);
      String id = result.places().get(i).id();
      // The response only counts the unchanged rows. They are those whose IDs have an owner.
      if (result.imported() < rows.size() && client.ledger().hasOwnerWithAnyPadding(key, id)) {
        continue;
      }
      client
          .ledger()
          .imported(
              namespace, id, new Ledger.Owner(row.ref(), row.transaction(), ""), beforeMillis);
    }
  }

  /** Ends a hold as an honest operator does: with the last lost ID of each line. */
  static Step resume(Dice dice) {
    NamespaceKey key = dice.namespace();
    return client -> {
      NamespaceRecord namespace = client.cluster().namespace(key).orElse(null);
      if (namespace == null) {
        return;
      }
      HoldService holds = client.node().holds;
      List<String> after =
          new ArrayList<>(
              namespace.isGapless() ? lastLostIds(client.ledger(), namespace) : List.of());
      after.removeIf(id ->
          Result.attempt(() ->
              holds.resume(client.context(key.tenant()), key.name(), List.of(id), true, true))
                  instanceof Result.Failure<?>(Problem problem)
              && problem.code() == Problem.Code.MARK_NOT_RAISED);
      client
          .send(
              key.tenant(),
              "resume %s after %s".formatted(key.name(), after),
              context -> holds.resume(context, key.name(), after, true, false))
          .ifPresent(_ -> {
            client.ledger().resumed(key::equals);
            if (namespace.isGapless()) {
              client.ledger().forgetLostUnderOtherRules(namespace);
            }
          });
    };
  }

  /** Ends holds by pattern. No lost ID may come again, although the operator names none. */
  static Step resumeMatching(Dice dice) {
    ResumeMatching command = new ResumeMatching(dice.pattern(), dice.percent(50));
    boolean dryRun = dice.percent(15);
    return client ->
        client
            .send(
                TenantId.DEFAULT,
                command + (dryRun ? " as a dry run" : ""),
                context -> client.node().holds.resumeMatching(context, command, dryRun))
            .filter(_ -> !dryRun)
            .ifPresent(_ -> client.ledger().resumed(command.pattern()::matches));
  }

  private static List<String> lastLostIds(Ledger ledger, NamespaceRecord namespace) {
    SequenceRule rule = Objects.requireNonNull(namespace.rule().sequence());
    Template template = rule.compiled();
    Map<String, TreeMap<Long, String>> lines = new TreeMap<>();
    for (Ledger.Claim claim : ledger.claims(namespace.key(), Ledger.Status.LOST)) {
      Optional<PrintedId> printed = template == null ? Optional.empty() : template.read(claim.id());
      // An imported ID may have a former template, and then counts as one of another rule.
      if (claim.isOfSameRule(namespace.rule()) && (template == null || printed.isPresent())) {
        long value = printed.map(PrintedId::number).orElseGet(() -> Long.parseLong(claim.id()));
        String line =
            printed.flatMap(PrintedId::period).map(Period::label).orElse("")
                + printed.flatMap(PrintedId::series).filter(_ -> rule.hasSeriesLines()).orElse("");
        if (value == rule.alignUp(value) || (template != null && template.isOpaque())) {
          lines.computeIfAbsent(line, _ -> new TreeMap<>()).put(value, claim.id());
        }
      }
    }
    return lines.values().stream().map(ids -> ids.lastEntry().getValue()).toList();
  }

  private static long value(Dice dice) {
    return dice.pick(0, 1, 1, 2, 2, 3, 3, 4, 5, 7, 8, 9, 10, 12, 20);
  }
}
