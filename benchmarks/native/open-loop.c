// Sends new refs to Tidemark over HTTPS, or puts of new keys to etcd over gRPC with TLS. As with "pgbench --rate",
// arrivals are a Poisson process, a connection has one request at a time, and latency counts from the scheduled time.
// Prints "MICROS FAILED" for each request. One without a response two seconds after the end has failed.
#include "common.h"
#include <math.h>
#include <openssl/ssl.h>
#include <sys/epoll.h>

#define REF_LENGTH 36

enum outcome { PENDING, SUCCEEDED, FAILED };
enum { DATA = 0, HEADERS = 1, RST_STREAM = 3, SETTINGS = 4, PING = 6, WINDOW_UPDATE = 8 }; // HTTP/2 frame types
enum { END_STREAM = 1, ACK = 1, END_HEADERS = 4 };                                         // and flags
enum { FRAME_HEADER = 9 };

struct connection {
  SSL *tls;
  int64_t scheduled; // 0 while idle
  int requests, size;
  bool has_message;
  char input[8192];
};

static bool grpc;
static const char *api_key;

static int put_frame(char *to, int type, int flags, int stream, const void *payload, int size) {
  memcpy(to, &(uint32_t){htonl(size << 8 | type)}, 4);
  to[4] = flags;
  memcpy(to + 5, &(uint32_t){htonl(stream)}, 4);
  memcpy(to + FRAME_HEADER, payload, size);
  return FRAME_HEADER + size;
}

static void send_control_frame(struct connection *c, int type, int flags, const void *payload, int size) {
  char frame[32];
  SSL_write(c->tls, frame, put_frame(frame, type, flags, 0, payload, size));
}

static int etcd_request(char *to, int stream, const char *ref) {
  // HPACK: POST, https, and then the path, authority and content type, each after its index and length.
  static const char headers[] = "\203\207" "\4\24/etcdserverpb.KV/Put" "\1\11localhost" "\17\20\20application/grpc";
  char message[128] = {0}; // Five bytes of length, then a PutRequest with the ref as key and "1" as value.
  message[4] = sprintf(message + 5, "\12%c%s\22\1" "1", REF_LENGTH, ref);
  int size = put_frame(to, HEADERS, END_HEADERS, stream, headers, sizeof headers - 1);
  return size + put_frame(to + size, DATA, END_STREAM, stream, message, 5 + message[4]);
}

// A failed gRPC call ends without a message.
static enum outcome etcd_response(struct connection *c) {
  enum outcome outcome = PENDING;
  unsigned char *frame = (unsigned char *)c->input;
  while (c->size >= FRAME_HEADER) {
    int size = FRAME_HEADER + (frame[0] << 16 | frame[1] << 8 | frame[2]), type = frame[3], flags = frame[4];
    if (c->size < size) break;
    if (type == SETTINGS && !(flags & ACK)) send_control_frame(c, SETTINGS, ACK, "", 0);
    if (type == PING) send_control_frame(c, PING, ACK, frame + FRAME_HEADER, 8);
    if (type == DATA && size > FRAME_HEADER) c->has_message = true;
    if (type == HEADERS && (flags & END_STREAM)) outcome = c->has_message ? SUCCEEDED : FAILED;
    if (type == RST_STREAM) outcome = FAILED;
    c->size -= size;
    memmove(frame, frame + size, c->size);
  }
  return outcome;
}

static int tidemark_request(char *to, const char *ref) {
  char body[128];
  int size = sprintf(body, "{\"namespace\":\"invoices\",\"ref\":\"%s\"}", ref);
  return sprintf(to,
                 "POST /generate HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %.200s\r\n"
                 "Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
                 api_key, size, body);
}

static enum outcome tidemark_response(struct connection *c) {
  c->input[c->size] = 0;
  char *end = strstr(c->input, "\r\n\r\n"), *length = strcasestr(c->input, "content-length:");
  if (!end || !length || c->size < end + 4 - c->input + atoi(strchr(length, ':') + 1)) return PENDING;
  c->size = 0;
  return atoi(c->input + strlen("HTTP/1.1")) == 200 ? SUCCEEDED : FAILED;
}

static void send_request(struct connection *c, int64_t scheduled) {
  char ref[80], request[512];
  sprintf(ref, "%08lx-%08lx-%08lx-%09lx", lrand48(), lrand48(), lrand48(), lrand48());
  c->scheduled = scheduled;
  c->has_message = false;
  SSL_write(c->tls, request, grpc ? etcd_request(request, 2 * c->requests++ + 1, ref) : tidemark_request(request, ref));
}

static enum outcome receive(struct connection *c) {
  int size = SSL_read(c->tls, c->input + c->size, sizeof c->input - 1 - c->size);
  if (size <= 0) {
    if (SSL_get_error(c->tls, size) != SSL_ERROR_WANT_READ) errx(1, "the server closed a connection");
    return PENDING;
  }
  c->size += size;
  return grpc ? etcd_response(c) : tidemark_response(c);
}

static void open_connection(struct connection *c, SSL_CTX *context, int port, int epoll) {
  int fd = connect_to(port);
  if (fd < 0) err(1, "port %d", port);
  setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){.tv_sec = 30}, sizeof(struct timeval));
  c->tls = SSL_new(context);
  SSL_set_fd(c->tls, fd);
  if (grpc) SSL_set_alpn_protos(c->tls, (const unsigned char *)"\2h2", 3);
  if (SSL_connect(c->tls) != 1) errx(1, "the TLS handshake failed");
  if (grpc) {
    SSL_write(c->tls, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 24);
    send_control_frame(c, SETTINGS, 0, "", 0);
    send_control_frame(c, WINDOW_UPDATE, 0, &(uint32_t){htonl(1 << 30)}, 4);
  }
  fcntl(fd, F_SETFL, O_NONBLOCK);
  epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLIN, {.ptr = c}});
}

static int64_t interval(int rate) { return -log(1 - drand48()) * SECOND / rate; }

static void report(int64_t scheduled, enum outcome outcome) {
  printf("%lld %d\n", (now() - scheduled) / 1000LL, outcome == FAILED);
}

int main(int argc, char **argv) {
  if (argc != 7) errx(2, "usage: open-loop tidemark|etcd PORT RATE SECONDS CONNECTIONS API_KEY");
  grpc = strcmp(argv[1], "etcd") == 0;
  api_key = argv[6];
  int rate = atoi(argv[3]), count = atoi(argv[5]), idle_count = count, epoll = epoll_create1(0);
  struct connection *connections = calloc(count, sizeof *connections), *idle[count];
  SSL_CTX *context = SSL_CTX_new(TLS_client_method());
  use_exact_timers();
  srand48(now());
  for (int i = 0; i < count; i++) {
    idle[i] = &connections[i];
    open_connection(idle[i], context, atoi(argv[2]), epoll);
  }

  int64_t next = now() + SECOND / 10, end = next + atoi(argv[4]) * SECOND, deadline = end + 2 * SECOND;
  while ((next < end || idle_count < count) && now() < deadline) {
    for (; idle_count && next < end && next <= now(); next += interval(rate)) send_request(idle[--idle_count], next);
    struct pollfd input = {.fd = epoll, .events = POLLIN};
    // Linux may extend a timeout by a thousandth, so long waits are split.
    int64_t wake = idle_count && next < end ? next : deadline, soon = now() + SECOND / 100;
    if (poll_until(&input, 1, wake < soon ? wake : soon) <= 0) continue;
    struct epoll_event events[64];
    for (int i = 0, ready = epoll_wait(epoll, events, 64, 0); i < ready; i++) {
      struct connection *c = events[i].data.ptr;
      enum outcome outcome = receive(c);
      if (outcome == PENDING || !c->scheduled) continue;
      report(c->scheduled, outcome);
      c->scheduled = 0;
      idle[idle_count++] = c;
    }
  }
  for (int i = 0; i < count; i++) {
    if (connections[i].scheduled) report(connections[i].scheduled, FAILED);
  }
  for (; next < end; next += interval(rate)) report(next, FAILED);
}
