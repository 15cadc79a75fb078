package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.tidemark.http.capacity.BatchTurns;
import io.tidemark.http.capacity.ClientConnection;
import io.tidemark.http.edge.AccessLog;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the commands of one connection.
 *
 * <ol>
 *   <li>Commands run one at a time, as in Redis. Consecutive increments run together ({@link
 *       IncrementPipeline}), and so do consecutive reads or {@code SET}s ({@link CommandGroup}),
 *       and such commands about hashes ({@link HashGroup}).
 *   <li>Nothing blocks. Reading pauses while input queues behind a waiting command, or the client
 *       is not reading.
 *   <li>A large {@code INCRBY} may have to wait for its {@linkplain BatchTurns turn}.
 *   <li>The responses to one read are sent with one flush.
 *   <li>A client that closes only its sending side gets the responses to all that it has sent. With
 *       TLS its commands run too, but BoringSSL closes both directions.
 * </ol>
 */
final class ConnectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  /** The maximum number of {@code INCR} commands in a batch. */
  private static final int BATCH_MAX = 1_000;

  /** Beyond this, responses go to the socket's queue, which applies backpressure. */
  private static final int BUFFERED_BYTES_MAX = 32 << 10;

  private static final int INITIAL_BUFFER_BYTES = 512;

  private final Session session;
  private final IncrementCommands increaseCommands;
  private final RedisKeyCommands keyCommands;
  private final ConnectionCommands connectionCommands;
  private final TransactionCommands transactions;
  private final CommandReader reader = new CommandReader();

  /** Input that has not been processed yet. */
  private @Nullable ByteBuf received;

  private @Nullable ByteBuf responses;
  private @Nullable IncrementBatch increase;

  private @Nullable ClientConnection connection;
  private @Nullable BatchTurns turns;
  private BatchTurns.@Nullable Ticket ticket;
  private long chargedBytes;
  private boolean chargedRunning;
  private boolean proceeding;
  private boolean waiting;
  private boolean inputEnded;
  private boolean outputEnded;
  private boolean ended;

  ConnectionHandler(
      Session session,
      IncrementCommands increaseCommands,
      RedisKeyCommands keyCommands,
      ConnectionCommands connectionCommands) {
    this.session = session;
    this.increaseCommands = increaseCommands;
    this.keyCommands = keyCommands;
    this.connectionCommands = connectionCommands;
    this.transactions = new TransactionCommands(session, keyCommands, connectionCommands);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    connection = ClientConnection.of(context.channel());
    turns = increaseCommands.turns(context.executor());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (ended) {
      bytes.release();
      return;
    }
    ByteBuf before = received;
    received =
        before == null
            ? bytes
            : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), before, bytes);
    proceed(context);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    send(context);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      proceed(context);
      send(context);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    boolean tlsClosed = event instanceof SslCloseCompletionEvent close && close.isSuccess();
    if (tlsClosed || event instanceof ChannelInputShutdownEvent) {
      inputEnded = true;
      outputEnded |= tlsClosed;
      proceed(context);
      send(context);
    } else if (event instanceof IdleStateEvent && !waiting && isStuck(context)) {
      var _ = context.close();
    }
  }

  /**
   * Returns whether an idle client is in the middle of a command, not reading, or not
   * authenticated. Otherwise it may stay idle, as pooled connections do.
   */
  private boolean isStuck(ChannelHandlerContext context) {
    return received != null
        || ended
        || !context.channel().isWritable()
        || session.needsAuthentication();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    releaseBuffers();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    releaseBuffers();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause instanceof DecoderException) {
      LOG.debug("the connection to {} is broken", context.channel().remoteAddress(), cause);
    } else {
      LOG.error(
          "closing the connection to {} after an internal error",
          context.channel().remoteAddress(),
          cause);
    }
    var _ = context.close();
  }

  private void releaseBuffers() {
    ended = true;
    session.end();
    if (ticket != null) {
      ticket.abandon();
    }
    ByteBuf unread = received;
    received = null;
    if (unread != null) {
      unread.release();
    }
    ByteBuf unsent = responses;
    responses = null;
    if (unsent != null) {
      unsent.release();
    }
  }

  /** Processes all commands that can run now. */
  private void proceed(ChannelHandlerContext context) {
    if (proceeding) {
      return; // A write can re-enter here through a writability change.
    }
    proceeding = true;
    processCommands(context);
    proceeding = false;
    ByteBuf unread = received;
    if (unread != null && !unread.isReadable()) {
      received = null;
      unread.release();
    } else if (unread != null) {
      unread.discardSomeReadBytes(); // Otherwise it grows while reads end mid-command.
    }
    charge();
    // Pausing costs two system calls, so a client that awaits each response is never paused.
    boolean backlog = waiting && received != null;
    context
        .channel()
        .config()
        .setAutoRead(!backlog && !session.isClosing() && context.channel().isWritable());
  }

  /** Tells the port's limits whose connection this is, and what it holds. */
  private void charge() {
    if (connection == null) {
      return;
    }
    connection.identify(session.context().caller());
    long bytes = (received == null ? 0L : received.capacity()) + transactions.queuedBytes();
    connection.addReceived(bytes - chargedBytes);
    chargedBytes = bytes;
    if (waiting != chargedRunning) {
      connection.addRunning(waiting ? 1 : -1);
      chargedRunning = waiting;
    }
  }

  private void processCommands(ChannelHandlerContext context) {
    while (!waiting && !ended && !isFinished() && context.channel().isWritable()) {
      IncrementBatch batch = increase;
      if (batch != null && batch.commands() > 0) {
        increment(context, batch);
      } else if (!takeCommand(context)) {
        if (inputEnded) {
          finishInput(context);
        }
        break;
      }
      ByteBuf written = responses;
      if (written != null && written.readableBytes() >= BUFFERED_BYTES_MAX) {
        send(context);
      }
    }
  }

  /** A command that was cut off doesn't run: {@code SET key 48} may have been meant as 48211. */
  private void finishInput(ChannelHandlerContext context) {
    if (received != null && received.isReadable()) {
      out(context).error("ERR Protocol error: the last command is incomplete or has no line end");
    }
    session.closeAfterResponse();
  }

  private void increment(ChannelHandlerContext context, IncrementBatch batch) {
    if (turns == null || turns.mayRun(batch.by())) {
      if (!increaseCommands.fromMemory(session, batch, out(context))) {
        await(context, startIncrements(context, batch));
      }
      return;
    }
    waiting = true;
    increaseCommands.delay(session, batch);
    ticket =
        turns.await(
            session.context().caller(),
            inTime -> resume(context, out -> incrementInTurn(context, batch, inTime, out)));
  }

  /** Starts a batch that must wait, with the increments that directly follow it. */
  private CompletionStage<Consumer<RespWriter>> startIncrements(
      ChannelHandlerContext context, IncrementBatch batch) {
    ByteBuf in = received;
    if (in == null || !in.isReadable() || batch.by() > BatchTurns.SMALL_COUNT_MAX) {
      return increaseCommands.start(session, batch);
    }
    var pipeline = new IncrementPipeline(session, increaseCommands, context.executor(), batch);
    Lookahead.take(in, keyCommands.togetherMax() - 1, pipeline::add);
    return pipeline.run();
  }

  private void incrementInTurn(
      ChannelHandlerContext context, IncrementBatch batch, boolean inTime, RespWriter out) {
    ticket = null;
    if (inTime) {
      await(context, increaseCommands.handle(session, batch, out));
    } else {
      increaseCommands.refuseLate(session, batch, out);
    }
  }

  /** Returns whether the connection is closing, and every command that was started is answered. */
  private boolean isFinished() {
    return session.isClosing() && !waiting;
  }

  private void send(ChannelHandlerContext context) {
    ByteBuf written = responses;
    if (written != null && outputEnded) {
      written.clear();
    }
    // If the client has closed both sides, a write would reset the connection before the rest ran.
    int bytesMin = inputEnded ? BUFFERED_BYTES_MAX : 1;
    if (isFinished() && !ended) {
      ended = true;
      responses = null;
      var _ =
          context
              .writeAndFlush(written == null ? Unpooled.EMPTY_BUFFER : written)
              .addListener(ChannelFutureListener.CLOSE);
    } else if (written != null && written.readableBytes() >= bytesMin) {
      responses = null;
      var _ = context.writeAndFlush(written, context.voidPromise());
    }
  }

  private RespWriter out(ChannelHandlerContext context) {
    ByteBuf written = responses;
    if (written == null) {
      written = context.alloc().ioBuffer(INITIAL_BUFFER_BYTES);
      responses = written;
    }
    return new RespWriter(written, session.isResp3());
  }

  /** Starts the next command, and returns whether there was one. */
  private boolean takeCommand(ChannelHandlerContext context) {
    ByteBuf in = received;
    if (in == null) {
      return false;
    }
    int begin = in.readerIndex();
    RedisCommand command;
    try {
      command = reader.read(in);
    } catch (MalformedCommandException e) {
      out(context).error("ERR Protocol error: " + e.getMessage());
      session.closeAfterResponse();
      return true;
    }
    if (command == null) {
      return false;
    }
    Verb verb = Verb.named(command.name());
    if (verb == Verb.SELECT && !command.wordEquals(1, "0")) {
      session.setWantsOtherDatabase(true); // Whichever error it gets, the client may go on.
    }
    if (verb == null) {
      transactions.refuse(null, Verb.unknown(command.name()), out(context));
      if (Verb.isHttp(command.name())) {
        session.closeAfterResponse();
      } else if (command.name().equals("CLUSTER")) {
        connectionCommands.noteClusterClient(context.channel().remoteAddress());
      }
    } else if (!verb.takes(command.size())) {
      transactions.refuse(verb, verb.arityError(), out(context));
    } else if (!verb.isAllowedBeforeAuth()
        && session.needsAuthentication()
        && !transactions.needsNoKey(verb)) {
      transactions.refuse(
          verb, connectionCommands.authenticationError(session, verb), out(context));
    } else {
      try {
        dispatch(context, verb, command, in, begin);
      } catch (RefusedCommandException e) {
        transactions.refuse(verb, e.error(), out(context));
      }
    }
    return true;
  }

  private void dispatch(
      ChannelHandlerContext context, Verb verb, RedisCommand command, ByteBuf in, int begin)
      throws RefusedCommandException {
    ConnectionCommands.check(session, verb, command);
    if (transactions.handles(verb)) {
      await(context, transactions.handle(verb, command, in.readerIndex() - begin, out(context)));
    } else if (verb.runsKeyByKey(command.size())) {
      await(context, new KeyByKey(session, keyCommands, context.executor(), verb, command).run());
    } else if (verb.isHashCommand()) {
      HashGroup group = new HashGroup(HashRequest.parse(verb, command));
      Lookahead.takeOfHashes(in, keyCommands.togetherMax() - 1, group::add);
      await(context, keyCommands.hashes().run(session, group.requests()));
    } else if (verb.isKeyCommand()) {
      RedisKeyRequest request = RedisKeyRequest.parse(verb, command);
      if (request.count() > 0) {
        int commands = verb == Verb.INCR ? 1 + skipSame(in, begin) : 1;
        increase = new IncrementBatch(request.key(), request.count(), commands);
      } else {
        CommandGroup group = new CommandGroup(request);
        Lookahead.take(in, keyCommands.sizeMax(group) - 1, group::add);
        await(context, keyCommands.handle(session, group));
      }
    } else {
      if (verb == Verb.RESET) {
        transactions.discard();
      }
      await(context, connectionCommands.handle(session, verb, command, out(context)));
    }
  }

  /** Skips identical copies of the last command, and returns how many there were. */
  private static int skipSame(ByteBuf in, int begin) {
    if (AccessLog.isEnabled()) {
      return 0; // Each command needs its own log line.
    }
    int length = in.readerIndex() - begin;
    int same = 0;
    while (same < BATCH_MAX - 1
        && in.readableBytes() >= length
        && ByteBufUtil.equals(in, begin, in, in.readerIndex(), length)) {
      in.skipBytes(length);
      same++;
    }
    return same;
  }

  /** Suspends the processing of commands until this one has its response. */
  private void await(
      ChannelHandlerContext context, @Nullable CompletionStage<Consumer<RespWriter>> later) {
    if (later == null) {
      return;
    }
    waiting = true;
    var _ =
        later.whenComplete((writing, failure) ->
            context
                .executor()
                .execute(() -> {
                  if (failure == null) {
                    resume(context, writing);
                  } else {
                    exceptionCaught(context, failure);
                  }
                }));
  }

  private void resume(ChannelHandlerContext context, Consumer<RespWriter> writing) {
    waiting = false;
    if (ended) {
      return;
    }
    if (connection != null) {
      connection.commandFinished();
    }
    boolean done = false;
    try {
      writing.accept(out(context));
      proceed(context);
      send(context);
      done = true;
    } finally {
      if (!done) {
        var _ = context.close(); // The next response would be mistaken for the missing one.
      }
    }
  }
}
