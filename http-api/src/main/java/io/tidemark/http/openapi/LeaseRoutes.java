package io.tidemark.http.openapi;

import io.tidemark.core.lease.LeaseCommand;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.node.service.request.Problem.Code;
import java.util.List;

/** The operations on leases and worker numbers. */
final class LeaseRoutes {

  private static final Field TOKEN =
      Field.value("token", "A fencing token, larger than that of any previous holder");

  private static final Model LEASE =
      Model.response(
          "Lease",
          Field.text("holder", "The current holder"),
          TOKEN,
          Field.number(
              "ttl_remaining_millis",
              "The remaining time; measure it from when the request was sent"));

  static final List<ApiOperation> ALL =
      List.of(
          ApiOperation.of("GET /v1/leases/{name}", "getLease", "Get the holder of a lease")
              .description("With `wait`, blocks until the holder of `token` has lost the lease.")
              .query(
                  Field.text("wait", "How long to wait, such as 30s"),
                  Field.value("token", "The fencing token to watch"))
              .returns(LEASE)
              .errors(Code.LEASE_NOT_FOUND),
          ApiOperation.of("PUT /v1/leases/{name}", "acquireLease", "Acquire or renew a lease")
              .requestBody(
                  Model.request(
                      "LeaseRequest",
                      Field.text("holder", "Identifies one run of the application")
                          .required()
                          .max(LeaseCommand.HOLDER_LENGTH_MAX),
                      Field.text("ttl", "The lease duration, such as 30s")))
              .returns(LEASE)
              .errors(Code.LEASE_HELD),
          ApiOperation.of("DELETE /v1/leases/{name}", "releaseLease", "Release a lease")
              .query(Field.value("token", "The holder's fencing token").required())
              .returns(
                  Model.response(
                      "ReleasedLease",
                      Field.flag("released", "False if the lease was free or had another holder"))),
          ApiOperation.of(
                  "PUT /v1/worker-pools/{name}/leases/{holder}",
                  "leaseWorkerNumber",
                  "Lease a worker number and a timestamp range to an external generator")
              .requestBody(
                  Model.request(
                      "WorkerRequest",
                      Field.number("bits", 1, PoolRecord.BITS_MAX, "Width of the worker number"),
                      Field.text("ttl", "The lease duration, such as 60s")))
              .returns(
                  Model.response(
                      "WorkerNumber",
                      Field.number("worker", "The worker number"),
                      Field.time("not_before", "The earliest timestamp that the generator may use"),
                      Field.time(
                          "not_after",
                          "Use only timestamps before this, regardless of the local clock"),
                      TOKEN))
              .errors(Code.WORKERS_EXHAUSTED));

  private LeaseRoutes() {}
}
