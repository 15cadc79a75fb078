package io.tidemark.node.random;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.decode.Reading;
import io.tidemark.node.namespace.mark.HoldService;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.random.TenantLedger.Possession;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.event.EventFilter;
import io.tidemark.node.register.gap.GapSelection;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.tenant.TenantQuery;
import io.tidemark.node.tenant.TenantState;
import io.tidemark.node.tenant.TenantStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks that every read works, and agrees with the ledger. */
record Reads(Client client) {
  private static final String WORKS = "every read works";
  private static final int PAGE = 3;
  private static final String UUID7 = "[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f-]{21}";
  private static final int PAGES_MAX = 500;

  /** May read all of one tenant, and nothing of the cluster. */
  private static final Grants OF_TENANT =
      new Grants(List.of(new Grant(Role.ADMIN), new Grant(Role.AUDITOR)));

  void check() {
    ServedNode node = client.node();
    expect("limits", () -> node.limits.get());
    expect("access", () -> node.access.access());
    node.survey.report();
    for (TenantStatus tenant :
        expect(
            "tenants",
            () ->
                node.tenants.tenants(
                    new TenantQuery(EnumSet.allOf(TenantState.class), "", null, 10)))) {
      checkAccount(tenant);
      if (TenantState.LIVE.contains(tenant.state())) {
        checkTenant(client.context(tenant.name()));
      }
    }
    List<Ledger.Claim> claims =
        client.ledger().claims(Ledger.Status.ACKNOWLEDGED).stream()
            .filter(claim -> !tenants().isErased(claim.namespace().tenant()))
            .toList();
    claims.forEach(this::checkDecodes);
    if (!claims.isEmpty()) {
      // One search per step is enough, because each has to wait for the scan thread.
      long turn = client.cluster().log().read(View::cluster).applied().index();
      checkIsFound(claims.get(Math.floorMod(turn, claims.size())), turn);
    }
    client.ledger().refs().forEach(this::checkRef);
  }

  /** Searches for what any tenant may have. Each search has to wait for the scan thread. */
  void checkSearches(TenantId tenant, String... texts) {
    if (TenantState.LIVE.contains(tenants().state(tenant))) {
      Stream.of(texts).forEach(text -> checkSearch(tenant, text));
    }
  }

  private void checkSearch(TenantId tenant, String text) {
    SearchService.Found found =
        expect("search", () -> client.node().search.find(confined(tenant), text, Optional.empty()));
    found.events().forEach(event -> tenants().requireOwn(tenant, event));
    for (SearchService.Match match : found.matches()) {
      switch (match) {
        case SearchService.Match.OfDocument m -> requireOwn(tenant, m.namespace(), m.document());
        case SearchService.Match.OfTransaction m ->
            tenants().requireOwn(tenant, Possession.transaction(m.transaction().id()));
        default -> {}
      }
    }
  }

  private void requireOwn(TenantId tenant, NamespaceName name, DocumentService.Document document) {
    if (!document.transaction().isEmpty()) {
      tenants().requireOwn(tenant, Possession.transaction(document.transaction()));
    } else if (!document.ref().isEmpty()) {
      tenants().requireOwn(tenant, Possession.ref(name, document.ref()));
    }
  }

  private void checkAccount(TenantStatus tenant) {
    TenantId name = tenant.name();
    if (tenant.state() != tenants().state(name)) {
      throw new Violation(
          "a tenant keeps its state", "%s was %s".formatted(tenant, tenants().state(name)));
    }
    if (!tenants().isErased(name)) {
      List<DailyUsage> days =
          expect("usage", () -> client.node().tenants.usage(confined(name).caller(), name, true))
              .days();
      if (!days.equals(tenants().usage(name))) {
        throw new Violation(
            "the usage is what was acknowledged",
            "%s has %s, not %s".formatted(name, days, tenants().usage(name)));
      }
    }
  }

  private RequestContext confined(TenantId tenant) {
    return client.context(tenant, Client.PERSON, OF_TENANT);
  }

  private TenantLedger tenants() {
    return client.cluster().tenants;
  }

  private void checkTenant(RequestContext context) {
    ServedNode node = client.node();
    TenantId tenant = context.tenant();
    Optional<String> first = Optional.empty();
    expect("keys", () -> node.access.keys(context, null, 10));
    expect("destinations", () -> node.destinations.all(context));
    expect("events", () -> node.events.before(confined(tenant), first, EventFilter.ALL, 10))
        .events()
        .forEach(event -> tenants().requireOwn(tenant, event));
    expect("lease", () -> node.leases.holder(context, AdminSteps.LEASE))
        .ifPresent(held -> tenants().requireOwn(tenant, Possession.lease(held.token())));
    pages(
            "transactions",
            token -> node.transactions.list(context, null, null, PAGE, token),
            TransactionService.Page::nextPageToken)
        .stream()
        .flatMap(page -> page.transactions().stream())
        .forEach(listed -> {
          tenants().requireOwn(tenant, Possession.transaction(listed.id()));
          client.ledger().cancellations().check(tenant, listed);
        });
    pages(
        "compensations",
        token -> node.compensations.list(context, null, null, false, PAGE, token),
        CompensationService.Page::nextPageToken);
    Map<DocumentId, DocumentService.Document> documents = new HashMap<>();
    pages(
            "namespaces",
            token -> node.namespaceReads.list(context, PAGE, token, Consistency.LOCAL, ""),
            NamespaceReadService.Page::nextPageToken)
        .stream()
        .flatMap(page -> page.namespaces().stream())
        .forEach(listed -> checkNamespace(context, listed.namespace(), documents));
    documents.forEach((id, document) -> requireOwn(tenant, id.namespace(), document));
    checkLinks(documents);
  }

  private static void checkLinks(Map<DocumentId, DocumentService.Document> documents) {
    Set<List<DocumentId>> forward = new HashSet<>();
    Set<List<DocumentId>> backward = new HashSet<>();
    documents.forEach((id, document) -> {
      DocumentService.Link target = document.corrects();
      if (target != null && documents.containsKey(idOf(target))) {
        forward.add(List.of(id, idOf(target)));
      }
      for (DocumentService.Correction note : document.correctedBy()) {
        backward.add(List.of(new DocumentId(note.namespace(), note.id()), id));
      }
    });
    if (!forward.equals(backward)) {
      throw new Violation("both documents show a correction", forward + " and " + backward);
    }
  }

  private static DocumentId idOf(DocumentService.Link link) {
    return new DocumentId(link.namespace(), link.id());
  }

  private void checkNamespace(
      RequestContext context,
      NamespaceRecord namespace,
      Map<DocumentId, DocumentService.Document> found) {
    ServedNode node = client.node();
    NamespaceName name = namespace.name();
    expect("namespace", () -> node.namespaceReads.get(context, name, Consistency.LOCAL));
    attempt(() -> node.previews.preview(context, name, Optional.empty(), false, null, null));
    pages(
        "hold",
        token -> node.holds.hold(context, name, PAGE, token),
        HoldService.Hold::nextPageToken);
    List<DocumentService.Document> documents = list(context, name, false);
    if (!documents.reversed().equals(list(context, name, true))) {
      throw new Violation("both orders list the same documents", name.value());
    }
    documents.forEach(document -> found.put(new DocumentId(name, document.id()), document));
    documents.forEach(document -> client.ledger().cancellations().check(namespace.key(), document));
    client.cluster().chronology.check(namespace, documents);
    checkDistinct("a text has one document", documents.stream().map(DocumentService.Document::id));
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null) {
      checkGaps(context, name, rule, documents);
    }
  }

  private List<DocumentService.Document> list(
      RequestContext context, NamespaceName name, boolean newestFirst) {
    var filter = new DocumentService.Filter(null, null, null, null, null, newestFirst);
    return pages(
            "documents",
            token -> client.node().documents.list(context, name, filter, PAGE, token),
            DocumentService.Page::nextPageToken)
        .stream()
        .flatMap(page -> page.documents().stream())
        .toList();
  }

  private void checkGaps(
      RequestContext context,
      NamespaceName name,
      SequenceRule rule,
      List<DocumentService.Document> documents) {
    Set<String> periods = new TreeSet<>(Set.of(""));
    documents.forEach(document -> periods.add(document.period()));
    Set<String> used = new TreeSet<>(Set.of(""));
    documents.forEach(document -> used.add(document.series()));
    for (String period : periods) {
      for (String series : used) {
        GapSelection selection =
            new GapSelection(ifAny(period).orElse(null), ifAny(series).orElse(null), null, null);
        GapService.Report report =
            pages(
                    "gaps",
                    token -> client.node().gaps.report(context, name, selection, PAGE, token),
                    GapService.Report::nextPageToken)
                .getFirst();
        long listed =
            documents.stream()
                .filter(document -> document.state() == DocumentService.State.ISSUED)
                .filter(document -> document.period().equals(report.period().orElse("")))
                .filter(document ->
                    !rule.hasSeriesLines() || series.isEmpty() || document.series().equals(series))
                .count();
        if (report.issued() < listed) {
          throw new Violation(
              "the gap report counts every document",
              "%d are listed: %s".formatted(listed, report));
        }
      }
    }
  }

  private void checkDecodes(Ledger.Claim claim) {
    RequestContext context = client.context(claim.namespace().tenant());
    // A tenant's default issues UUIDs until it gets a rule, which may be of any kind. The claim
    // of a concurrent request can have that later rule, so only its ID tells.
    Optional<NamespaceName> name =
        Optional.of(claim.namespace().name())
            .filter(own -> !own.equals(NamespaceName.DEFAULT) || !claim.id().matches(UUID7));
    Result<List<Reading>> result =
        attempt(() -> client.node().decoding.decode(context, claim.id(), name));
    if (!(result instanceof Result.Success<List<Reading>>(List<Reading> readings))
        || readings.getFirst() instanceof Reading.Respelled) {
      throw new Violation("every acknowledged ID decodes", claim.id() + " gives " + result);
    }
    if (readings.getFirst() instanceof Reading.Owned(Reading.Owner owner, _)
        && owner.transaction().isEmpty()
        && !owner.ref().isEmpty()
        && !owner.ref().equals(claim.owner().ref())) {
      throw new Violation("an ID decodes to its owner", "%s gives %s".formatted(claim, owner));
    }
  }

  private void checkIsFound(Ledger.Claim claim, long turn) {
    RequestContext context = client.context(claim.namespace().tenant());
    expect("decode", () -> client.node().decoding.decode(context, claim.id(), Optional.empty()));
    List<String> texts =
        Stream.of(claim.id(), claim.owner().ref(), claim.owner().transaction())
            .filter(text -> !text.isEmpty())
            .toList();
    String text = texts.get(Math.floorMod(turn / 2, texts.size()));
    checkSearch(context.tenant(), text);
  }

  private void checkRef(Ledger.Ref ref, Ledger.Binding binding) {
    if (tenants().isErased(ref.namespace().tenant())) {
      return;
    }
    RequestContext context = client.context(ref.namespace().tenant());
    Result<DocumentService.Document> result =
        attempt(() -> client.node().documents.find(context, ref.namespace().name(), ref.name()));
    boolean isDeleted = client.cluster().namespace(ref.namespace()).orElseThrow().deleted();
    boolean isKept =
        result
                instanceof
                Result.Success<DocumentService.Document>(DocumentService.Document document)
            && document.id().equals(binding.id());
    if (!isKept && !isDeleted && !binding.mayHaveExpired()) {
      throw new Violation(
          "a ref keeps its number", "%s had %s, and gives %s".formatted(ref, binding.id(), result));
    }
  }

  private static void checkDistinct(String guarantee, Stream<String> texts) {
    List<String> all = texts.toList();
    if (new HashSet<>(all).size() < all.size()) {
      throw new Violation(guarantee, all.toString());
    }
  }

  private <P> List<P> pages(
      String what, Function<Optional<String>, P> read, Function<P, Optional<String>> next) {
    List<P> pages = new ArrayList<>();
    do {
      if (pages.size() == PAGES_MAX) {
        throw new Violation("a listing ends", what);
      }
      Optional<String> token = pages.isEmpty() ? Optional.empty() : next.apply(pages.getLast());
      pages.add(expect(what, () -> read.apply(token)));
    } while (next.apply(pages.getLast()).isPresent());
    return pages;
  }

  private <T> T expect(String what, Supplier<T> read) {
    return switch (attempt(read)) {
      case Result.Success<T>(T value) -> value;
      case Result.Failure<T>(Problem problem) ->
          throw new Violation(
              "%s (%s, %s)".formatted(WORKS, what, problem.code()), problem.detail());
    };
  }

  private <T> Result<T> attempt(Supplier<T> read) {
    client.cluster().clock.requestBegins();
    return Result.attempt(read);
  }

  private static Optional<String> ifAny(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
