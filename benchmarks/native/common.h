// Time and sockets for the programs that benchmarks/delays.sh compiles. Times are in nanoseconds.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000LL
#define NEVER INT64_MAX

static inline int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec * SECOND + time.tv_nsec;
}

// By default, Linux lets a timer fire 50 microseconds late.
static inline void use_exact_timers(void) { prctl(PR_SET_TIMERSLACK, 1); }

static inline int poll_until(struct pollfd *fds, int count, int64_t deadline) {
  int64_t left = deadline - now();
  if (left < 0) left = 0;
  struct timespec timeout = {left / SECOND, left % SECOND};
  return ppoll(fds, count, deadline == NEVER ? NULL : &timeout, NULL);
}

static inline struct sockaddr_in loopback(int port) {
  return (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
}

static inline int tcp_socket(void) {
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
  return fd;
}

// Returns -1 if nothing listens.
static inline int connect_to(int port) {
  int fd = tcp_socket();
  struct sockaddr_in address = loopback(port);
  if (connect(fd, &address, sizeof address) == 0) return fd;
  close(fd);
  return -1;
}

// The delays as they turned out, in a file that several processes add to.
struct totals {
  _Atomic int64_t count, nanos;
};

static inline struct totals *map_totals(const char *file) {
  int fd = open(file, O_RDWR | O_CREAT, 0600);
  if (fd < 0 || ftruncate(fd, sizeof(struct totals))) err(1, "%s", file);
  struct totals *totals = mmap(NULL, sizeof *totals, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (totals == MAP_FAILED) err(1, "%s", file);
  close(fd);
  return totals;
}

static inline void record_delay(struct totals *totals, int64_t since) {
  totals->count++;
  totals->nanos += now() - since;
}
