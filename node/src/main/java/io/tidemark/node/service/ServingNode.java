package io.tidemark.node.service;

/** The services that are available while a node is serving, one interface per subject. */
public interface ServingNode {

  /** Returns the service for namespaces and their rules. */
  Namespaces namespaces();

  /** Returns the service that moves high-water marks. */
  Marks marks();

  /** Returns the service that imports documents. */
  Imports imports();

  /** Returns the service that decodes IDs. */
  Decoding decoding();

  /** Returns the service that looks up document numbers. */
  Documents documents();

  /** Returns the transaction service, which checks namespace permissions. */
  Transactions transactions();

  /** Returns the service for gap reports. */
  Gaps gaps();

  /** Returns the service for leases and worker numbers. */
  Leases leases();

  /** Returns the audit log service. */
  Events events();

  Search search();

  /** Returns the service for administrative operations. */
  ClusterOperations operations();

  /** Returns the service for membership changes. */
  ClusterMembership membership();

  /** Returns the service for the limits of the history. */
  ClusterLimits limits();

  /** Returns the service for encryption at rest. */
  Encryption encryption();

  /** Returns the backup service. */
  Backups backups();

  /** Returns the service for the access mode, keys and tenants. */
  AccessControl access();

  /** Returns the service that creates tokens. */
  Tokens tokens();

  /** Returns the service for trusted external token issuers. */
  TokenIssuers tokenIssuers();

  /** Returns the compensation service, which checks namespace permissions. */
  Compensations compensations();

  /** Returns the service for the URLs that compensations may call. */
  Destinations destinations();
}
