package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.OfferCheckpoint;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.ReadCheckpoint;
import io.tidemark.node.cluster.start.AddressBook;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.support.schedule.BlockingIo;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import io.tidemark.replica.transfer.CheckpointOffers;
import io.tidemark.replica.transfer.CheckpointSource;
import io.tidemark.replica.transfer.DownloadProgress;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;

/**
 * Carries checkpoint transfers over the peer exchange. It has its own connections, so that
 * proposals and reads don't queue behind file contents. Thread-safe.
 */
final class CheckpointExchange implements CheckpointOffers, AutoCloseable {
  private static final long OFFER_MILLIS_MAX = 3_000;
  private static final long READ_MILLIS_MAX = 10_000;

  /** Bounds the threads that a hung disk can hold, because peers retry after their deadlines. */
  private static final int TASKS_MAX = 32;

  private final Semaphore tasks = new Semaphore(TASKS_MAX);
  private final Division division;
  private final ReplicaStateMachine replica;
  private final AddressBook addresses;
  private final ExchangeClient client;

  /**
   * @param client is closed with this object
   */
  CheckpointExchange(
      Division division,
      ReplicaStateMachine replica,
      AddressBook addresses,
      ExchangeClient client) {
    this.division = division;
    this.replica = replica;
    this.addresses = addresses;
    this.client = client;
  }

  @Override
  public DownloadProgress offer(NodeName follower, String address, String manifestId, long index)
      throws IOException {
    HostPort own = division.voters().get(division.self());
    if (own == null) {
      throw new IOException("node %s is no longer a voter".formatted(division.self()));
    }
    OfferCheckpoint.Response response =
        await(
            client.call(
                follower,
                HostPort.parse(addresses.current(follower.value(), address)),
                PeerRpc.OFFER_CHECKPOINT,
                new OfferCheckpoint.Request(
                    division.clusterId(),
                    division.self().value(),
                    own.toString(),
                    manifestId,
                    index),
                OFFER_MILLIS_MAX));
    return new DownloadProgress(
        response.complete(), response.doneBytes(), response.mismatch(), response.problem());
  }

  /** Handles an offer, if it comes from the leader that this node follows. */
  CompletableFuture<OfferCheckpoint.Response> handle(OfferCheckpoint.Request request) {
    return inBackground(() -> {
      NodeName leader = new NodeName(request.leader());
      if (!leader.equals(division.leader())) {
        throw new IOException("node %s does not follow %s".formatted(division.self(), leader));
      }
      DownloadProgress progress =
          replica.applied().index() >= request.index()
              ? DownloadProgress.NOT_NEEDED
              : replica
                  .checkpointReceiver()
                  .offer(
                      leader,
                      request.manifestId(),
                      source(leader, HostPort.parse(request.address())));
      return new OfferCheckpoint.Response(
          progress.complete(), progress.doneBytes(), progress.mismatch(), progress.problem());
    });
  }

  /** Handles a follower's request for a part of a file. */
  CompletableFuture<ReadCheckpoint.Response> handle(ReadCheckpoint.Request request) {
    return inBackground(() ->
        new ReadCheckpoint.Response(
            replica
                .checkpointSender()
                .read(
                    new NodeName(request.node()),
                    request.manifestId(),
                    request.name(),
                    request.offset(),
                    request.length())));
  }

  @Override
  public void close() {
    client.close();
  }

  private CheckpointSource source(NodeName leader, HostPort address) {
    return (manifestId, name, offset, length) ->
        await(
                client.call(
                    leader,
                    address,
                    PeerRpc.READ_CHECKPOINT,
                    new ReadCheckpoint.Request(
                        division.clusterId(),
                        division.self().value(),
                        manifestId,
                        name,
                        offset,
                        length),
                    READ_MILLIS_MAX))
            .bytes();
  }

  private <T> CompletableFuture<T> inBackground(Callable<T> task) {
    if (!tasks.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new IOException("the disk of node %s does not respond".formatted(division.self())));
    }
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return task.call();
          } catch (Exception e) {
            throw new CompletionException(e);
          } finally {
            tasks.release();
          }
        },
        BlockingIo.THREADS);
  }

  private static <T> T await(CompletableFuture<T> response) throws IOException {
    try {
      return response.get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IOException(cause.getMessage(), cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node is closing", e);
    }
  }
}
