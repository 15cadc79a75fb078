package io.tidemark.node;

import io.tidemark.node.service.AccessControl;
import io.tidemark.node.service.Backups;
import io.tidemark.node.service.ClusterLimits;
import io.tidemark.node.service.ClusterMembership;
import io.tidemark.node.service.ClusterOperations;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Decoding;
import io.tidemark.node.service.Destinations;
import io.tidemark.node.service.Documents;
import io.tidemark.node.service.Encryption;
import io.tidemark.node.service.Events;
import io.tidemark.node.service.Gaps;
import io.tidemark.node.service.Imports;
import io.tidemark.node.service.Leases;
import io.tidemark.node.service.Marks;
import io.tidemark.node.service.Namespaces;
import io.tidemark.node.service.Search;
import io.tidemark.node.service.ServingNode;
import io.tidemark.node.service.TokenIssuers;
import io.tidemark.node.service.Tokens;
import io.tidemark.node.service.Transactions;

/** The services of a serving node, one per subject. */
record ServiceSet(
    Namespaces namespaces,
    Marks marks,
    Decoding decoding,
    Documents documents,
    Imports imports,
    Transactions transactions,
    Gaps gaps,
    Leases leases,
    Events events,
    Search search,
    ClusterOperations operations,
    ClusterMembership membership,
    ClusterLimits limits,
    Encryption encryption,
    Backups backups,
    AccessControl access,
    Tokens tokens,
    TokenIssuers tokenIssuers,
    Compensations compensations,
    Destinations destinations)
    implements ServingNode {}
