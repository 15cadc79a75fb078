package io.tidemark.redis;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.IdleStateEvent;
import io.tidemark.http.edge.AccessLog;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the commands of one connection.
 *
 * <ol>
 *   <li>One after the other, as Redis does; {@code INCR} commands in a row for one key count as
 *       one.
 *   <li>Nothing blocks. While something must be waited for, or the peer doesn't read, nothing more
 *       is read.
 *   <li>What one read brought is answered with one flush.
 * </ol>
 */
final class ConnectionHandler extends ChannelInboundHandlerAdapter {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  /** How many {@code INCR} commands in a row are answered together. */
  private static final int TOGETHER_MAX = 1_000;

  /** More is handed to the socket's queue, which says when it is full. */
  private static final int KEPT_BYTES_MAX = 32 << 10;

  private static final int ANSWERS_BYTES_AT_FIRST = 512;

  private final Session session;
  private final IncreaseCommands increaseCommands;
  private final KeyCommands keyCommands;
  private final ConnectionCommands connectionCommands;
  private final TransactionCommands transactions;
  private final CommandReader reader = new CommandReader();

  /** What was read and not answered. */
  private @Nullable ByteBuf received;

  private @Nullable ByteBuf answers;
  private @Nullable Increase increase;
  private boolean proceeding;
  private boolean waiting;
  private boolean ended;

  ConnectionHandler(
      Session session,
      IncreaseCommands increaseCommands,
      KeyCommands keyCommands,
      ConnectionCommands connectionCommands) {
    this.session = session;
    this.increaseCommands = increaseCommands;
    this.keyCommands = keyCommands;
    this.connectionCommands = connectionCommands;
    this.transactions = new TransactionCommands(session, keyCommands, connectionCommands);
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

  /** A client may be silent between commands, as those in a pool are, but not within one. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    boolean stuck = received != null || !context.channel().isWritable() || session.isShut();
    if (event instanceof IdleStateEvent && !waiting && stuck) {
      var _ = context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    forget();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    forget();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException || cause instanceof DecoderException) {
      LOG.debug("the connection to {} is broken", context.channel().remoteAddress(), cause);
    } else {
      LOG.error("a fault ends the connection to {}", context.channel().remoteAddress(), cause);
    }
    var _ = context.close();
  }

  private void forget() {
    ended = true;
    ByteBuf unread = received;
    received = null;
    if (unread != null) {
      unread.release();
    }
    ByteBuf unsent = answers;
    answers = null;
    if (unsent != null) {
      unsent.release();
    }
  }

  /** Answers what can be answered now. */
  private void proceed(ChannelHandlerContext context) {
    if (proceeding) {
      return; // What is sent may be gone at once, and the socket says so from within.
    }
    proceeding = true;
    answerAll(context);
    proceeding = false;
    ByteBuf unread = received;
    if (unread != null && !unread.isReadable()) {
      received = null;
      unread.release();
    } else if (unread != null) {
      unread.discardSomeReadBytes(); // Else it grows as long as each read ends within a command.
    }
    context
        .channel()
        .config()
        .setAutoRead(!waiting && !session.isLeaving() && context.channel().isWritable());
  }

  private void answerAll(ChannelHandlerContext context) {
    while (!waiting && !ended && !session.isLeaving() && context.channel().isWritable()) {
      Increase asked = increase;
      if (asked != null && asked.commands() > 0) {
        await(context, increaseCommands.answer(session, asked, out(context)));
      } else if (!takeCommand(context)) {
        break;
      }
      ByteBuf written = answers;
      if (written != null && written.readableBytes() >= KEPT_BYTES_MAX) {
        send(context);
      }
    }
  }

  private void send(ChannelHandlerContext context) {
    ByteBuf written = answers;
    if (written == null || !written.isReadable()) {
      return;
    }
    answers = null;
    if (session.isLeaving()) {
      ended = true;
      var _ = context.writeAndFlush(written).addListener(ChannelFutureListener.CLOSE);
    } else {
      var _ = context.writeAndFlush(written, context.voidPromise());
    }
  }

  private AnswerWriter out(ChannelHandlerContext context) {
    ByteBuf written = answers;
    if (written == null) {
      written = context.alloc().ioBuffer(ANSWERS_BYTES_AT_FIRST);
      answers = written;
    }
    return new AnswerWriter(written, session.isLatest());
  }

  /** Begins the next command; returns whether there was one. */
  private boolean takeCommand(ChannelHandlerContext context) {
    ByteBuf in = received;
    if (in == null) {
      return false;
    }
    int begin = in.readerIndex();
    Received command;
    try {
      command = reader.read(in);
    } catch (MalformedCommandException e) {
      out(context).error("ERR Protocol error: " + e.getMessage());
      session.leave();
      return true;
    }
    if (command == null) {
      return false;
    }
    Verb verb = Verb.named(command.name());
    if (verb == null) {
      transactions.refuse(null, Verb.unknown(command.name()), out(context));
      if (command.isInline()) {
        session.leave(); // It may be HTTP: what follows was not meant for us, and must do nothing.
      }
    } else if (!verb.takes(command.size())) {
      transactions.refuse(verb, verb.miscounted(), out(context));
    } else if (!verb.isForAnyone() && session.isShut() && !transactions.needsNoKey(verb)) {
      transactions.refuse(verb, connectionCommands.shut(session, verb), out(context));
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
      ChannelHandlerContext context, Verb verb, Received command, ByteBuf in, int begin)
      throws RefusedCommandException {
    if (transactions.handles(verb)) {
      await(context, transactions.answer(verb, command, in.readerIndex() - begin, out(context)));
    } else if (verb.isAboutKeys()) {
      KeyRequest request = KeyRequest.parse(verb, command);
      if (request.count() > 0) {
        int commands = verb == Verb.INCR ? 1 + skipSame(in, begin) : 1;
        increase = new Increase(request.name(), request.count(), commands);
      } else {
        await(context, keyCommands.answer(session, request));
      }
    } else {
      if (verb == Verb.RESET) {
        transactions.discard();
      }
      await(context, connectionCommands.answer(session, verb, command, out(context)));
    }
  }

  /** Passes over commands that are the last one again; returns how many. */
  private static int skipSame(ByteBuf in, int begin) {
    if (AccessLog.isOn()) {
      return 0; // Each gets a line of its own.
    }
    int length = in.readerIndex() - begin;
    int same = 0;
    while (same < TOGETHER_MAX - 1
        && in.readableBytes() >= length
        && ByteBufUtil.equals(in, begin, in, in.readerIndex(), length)) {
      in.skipBytes(length);
      same++;
    }
    return same;
  }

  /** Goes on with the next command only when this one is answered. */
  private void await(
      ChannelHandlerContext context, @Nullable CompletionStage<Consumer<AnswerWriter>> later) {
    if (later == null) {
      return;
    }
    waiting = true;
    var _ =
        later.whenComplete(
            (writing, failure) ->
                context
                    .executor()
                    .execute(
                        () -> {
                          if (failure == null) {
                            goOn(context, writing);
                          } else {
                            exceptionCaught(context, failure);
                          }
                        }));
  }

  private void goOn(ChannelHandlerContext context, Consumer<AnswerWriter> writing) {
    waiting = false;
    if (ended) {
      return;
    }
    boolean done = false;
    try {
      writing.accept(out(context));
      proceed(context);
      send(context);
      done = true;
    } finally {
      if (!done) {
        var _ = context.close(); // An answer is missing, and the next one would pass for it.
      }
    }
  }
}
