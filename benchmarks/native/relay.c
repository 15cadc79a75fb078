// Forwards TCP connections between two loopback ports, and holds all data for half a round trip in each direction.
// Unlike netem, it needs neither root nor a kernel module.
#include "common.h"
#include <pthread.h>
#include <sys/queue.h>

struct chunk {
  STAILQ_ENTRY(chunk) link;
  int64_t arrived;
  ssize_t size;
  char data[];
};

struct direction {
  int from, to;
};

static int64_t delay;
static struct totals *totals;

static void *forward(void *argument) {
  struct direction *direction = argument;
  STAILQ_HEAD(, chunk) queue = STAILQ_HEAD_INITIALIZER(queue);
  struct pollfd input = {.fd = direction->from, .events = POLLIN};
  char buffer[65536];
  while (input.fd >= 0 || !STAILQ_EMPTY(&queue)) {
    struct chunk *first = STAILQ_FIRST(&queue);
    int64_t due = first ? first->arrived + delay : NEVER;
    if (due <= now()) {
      record_delay(totals, first->arrived);
      if (send(direction->to, first->data, first->size, MSG_NOSIGNAL) != first->size) input.fd = -1;
      STAILQ_REMOVE_HEAD(&queue, link);
      free(first);
    } else if (poll_until(&input, 1, due) > 0) {
      ssize_t size = read(input.fd, buffer, sizeof buffer);
      if (size <= 0) {
        input.fd = -1;
        continue;
      }
      struct chunk *chunk = malloc(sizeof *chunk + size);
      *chunk = (struct chunk){.arrived = now(), .size = size};
      memcpy(chunk->data, buffer, size);
      STAILQ_INSERT_TAIL(&queue, chunk, link);
    }
  }
  shutdown(direction->to, SHUT_WR);
  close(direction->from);
  close(direction->to);
  free(direction);
  return NULL;
}

static void start_forwarding(int from, int to) {
  struct direction *direction = malloc(sizeof *direction);
  *direction = (struct direction){dup(from), dup(to)};
  pthread_t thread;
  if (pthread_create(&thread, NULL, forward, direction)) errx(1, "cannot start a thread");
  pthread_detach(thread);
}

int main(int argc, char **argv) {
  if (argc != 5) errx(2, "usage: relay TOTALS_FILE ROUND_TRIP_MICROS PORT TARGET_PORT");
  totals = map_totals(argv[1]);
  delay = atoll(argv[2]) * 1000 / 2;
  use_exact_timers();
  int listener = tcp_socket();
  struct sockaddr_in address = loopback(atoi(argv[3]));
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(listener, &address, sizeof address) || listen(listener, 128)) err(1, "port %s", argv[3]);
  for (;;) {
    int client = accept(listener, NULL, NULL);
    if (client < 0) err(1, "accept");
    int server = connect_to(atoi(argv[4]));
    if (server >= 0) {
      start_forwarding(client, server);
      start_forwarding(server, client);
      close(server);
    }
    close(client);
  }
}
