// Runs a command whose fsync and fdatasync calls wait for a fixed time INSTEAD of flushing, so that results don't
// depend on the machine's disk. Unlike LD_PRELOAD, a seccomp filter also covers Go programs, and unlike strace, it
// stops no other call or signal. Needs Linux 5.19.
#include "common.h"
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>

#define CALLS_MAX 1024

static int intercept_fsyncs(void) {
  struct sock_filter filter[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  // As with a real fsync, a signal doesn't restart the wait.
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  int listener = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &program);
  if (listener < 0) err(1, "seccomp");
  return listener;
}

// Concurrent calls wait side by side. Returns when the command has exited.
static void complete_fsyncs(int listener, int command, int64_t delay, struct totals *totals) {
  struct call {
    uint64_t id;
    int64_t arrived;
  } calls[CALLS_MAX];
  uint64_t received = 0, completed = 0;
  struct pollfd fds[] = {{.fd = listener, .events = POLLIN}, {.fd = command, .events = POLLIN}};
  use_exact_timers();
  while (!fds[1].revents) {
    struct call *first = &calls[completed % CALLS_MAX];
    int64_t due = completed < received ? first->arrived + delay : NEVER;
    if (due <= now()) {
      record_delay(totals, first->arrived);
      ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &(struct seccomp_notif_resp){.id = first->id});
      completed++;
    } else if (poll_until(fds, 2, due) > 0 && (fds[0].revents & POLLIN) && received - completed < CALLS_MAX) {
      struct seccomp_notif call = {0};
      if (ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
        calls[received++ % CALLS_MAX] = (struct call){call.id, now()};
      }
    }
  }
}

int main(int argc, char **argv) {
  if (argc < 4) errx(2, "usage: fixed-fsync TOTALS_FILE MICROS COMMAND...");
  struct totals *totals = map_totals(argv[1]);
  int command = syscall(SYS_pidfd_open, getpid(), 0);
  if (command < 0) err(1, "pidfd_open");
  int listener = intercept_fsyncs();
  pid_t child = fork();
  if (child < 0) err(1, "fork");
  if (child == 0) {
    complete_fsyncs(listener, command, atoll(argv[2]) * 1000, totals);
    return 0;
  }
  execvp(argv[3], argv + 3); // The command keeps this process ID.
  err(1, "%s", argv[3]);
}
