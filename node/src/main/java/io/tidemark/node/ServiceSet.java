package io.tidemark.node;

import io.tidemark.node.access.AccessControlService;
import io.tidemark.node.access.TokenIssuerService;
import io.tidemark.node.access.TokenService;
import io.tidemark.node.access.guard.GuardedCompensations;
import io.tidemark.node.access.guard.GuardedTransactions;
import io.tidemark.node.issue.lease.LeaseService;
import io.tidemark.node.log.DryRunService;
import io.tidemark.node.namespace.NamespaceReadService;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.namespace.PreviewService;
import io.tidemark.node.namespace.RedisKeyService;
import io.tidemark.node.namespace.decode.DecodingService;
import io.tidemark.node.namespace.mark.HoldService;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.operate.LimitService;
import io.tidemark.node.operate.MembershipService;
import io.tidemark.node.operate.OperationsService;
import io.tidemark.node.operate.TimeService;
import io.tidemark.node.operate.UpgradeService;
import io.tidemark.node.operate.encryption.EncryptionService;
import io.tidemark.node.operate.search.SearchService;
import io.tidemark.node.recovery.archive.admin.ArchiveService;
import io.tidemark.node.recovery.backup.BackupService;
import io.tidemark.node.register.compensation.DestinationService;
import io.tidemark.node.register.document.DocumentService;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.register.gap.GapService;
import io.tidemark.node.register.imports.ImportService;
import io.tidemark.node.register.line.LineService;
import io.tidemark.node.register.line.SeriesService;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.tenant.TenantService;

/**
 * The services of a serving node, one per subject. Their methods can block, so call them from a
 * virtual thread. They fail with a {@link ProblemException}.
 *
 * <p>The permissions for a transaction or a compensation depend on what is stored, so a route can't
 * check them. These two services are reachable only through their guards.
 */
public record ServiceSet(
    NamespaceService namespaces,
    NamespaceReadService namespaceReads,
    PreviewService previews,
    RedisKeyService redisKeys,
    MarkService marks,
    HoldService holds,
    LineService lines,
    SeriesService series,
    DecodingService decoding,
    DocumentService documents,
    ImportService imports,
    GuardedTransactions transactions,
    GapService gaps,
    LeaseService leases,
    EventService events,
    SearchService search,
    OperationsService operations,
    UpgradeService upgrades,
    MembershipService membership,
    LimitService limits,
    TimeService time,
    ArchiveService archive,
    EncryptionService encryption,
    BackupService backups,
    AccessControlService access,
    TenantService tenants,
    TokenService tokens,
    TokenIssuerService tokenIssuers,
    GuardedCompensations compensations,
    DestinationService destinations,
    DryRunService dryRuns) {}
