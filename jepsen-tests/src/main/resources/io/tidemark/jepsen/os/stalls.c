/*
 * Delays the fsyncs, writes and reads of chosen files, like a slow or hung disk.
 *
 * Preloaded before libc. $STALLS_FILE holds a struct control, which DiskStalls.java changes while
 * the process runs. It is mapped, so a call costs no extra system call while there is no fault.
 */
#undef _FORTIFY_SOURCE /* It defines read and pread inline. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { FSYNC = 1, WRITE = 2, READ = 4 };
enum { STEP_MILLIS = 10 };

static struct control {
  _Atomic uint8_t calls;  /* The kinds of call to delay. Clearing it releases those that wait. */
  _Atomic uint8_t struck; /* Set here when a call is delayed. */
  int32_t delay_millis;
  char paths[PATH_MAX]; /* An extended pattern of fnmatch(3). */
} *control;

__attribute__((constructor)) static void map_control(void) {
  const char *file = getenv("STALLS_FILE");
  if (file == NULL) {
    return;
  }
  int fd = open(file, O_RDWR | O_CLOEXEC);
  void *mapped = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (mapped == MAP_FAILED) {
    perror(file);
    abort();
  }
  close(fd);
  control = mapped;
}

static int matches(int fd) {
  char link[32];
  char path[PATH_MAX];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t length = readlink(link, path, sizeof path - 1);
  if (length < 0) {
    return 0;
  }
  path[length] = '\0';
  return path[0] == '/' && fnmatch(control->paths, path, FNM_EXTMATCH) == 0;
}

static void stall(int call, int fd) {
  int saved = errno;
  if (control != NULL && (control->calls & call) && matches(fd)) {
    const struct timespec step = {0, STEP_MILLIS * 1000000L};
    control->struck = 1;
    for (int32_t left = control->delay_millis; left > 0 && (control->calls & call);
         left -= STEP_MILLIS) {
      syscall(SYS_nanosleep, &step, NULL); /* libfaketime intercepts libc's sleeps. */
    }
  }
  errno = saved;
}

/* Defines a function that waits, and then calls the next library's function of that name. */
#define STALLED(call, result, name, parameters, ...) \
  result name parameters {                           \
    static void *_Atomic next;                       \
    if (next == NULL) {                              \
      next = dlsym(RTLD_NEXT, #name);                \
    }                                                \
    stall(call, fd);                                 \
    return ((result(*) parameters)next)(__VA_ARGS__); \
  }

STALLED(FSYNC, int, fsync, (int fd), fd)
STALLED(FSYNC, int, fdatasync, (int fd), fd)
STALLED(WRITE, ssize_t, write, (int fd, const void *from, size_t n), fd, from, n)
STALLED(WRITE, ssize_t, writev, (int fd, const struct iovec *from, int n), fd, from, n)
STALLED(WRITE, ssize_t, pwrite, (int fd, const void *from, size_t n, off_t at), fd, from, n, at)
STALLED(WRITE, ssize_t, pwrite64, (int fd, const void *from, size_t n, off64_t at), fd, from, n, at)
STALLED(READ, ssize_t, read, (int fd, void *to, size_t n), fd, to, n)
STALLED(READ, ssize_t, readv, (int fd, const struct iovec *to, int n), fd, to, n)
STALLED(READ, ssize_t, pread, (int fd, void *to, size_t n, off_t at), fd, to, n, at)
STALLED(READ, ssize_t, pread64, (int fd, void *to, size_t n, off64_t at), fd, to, n, at)
