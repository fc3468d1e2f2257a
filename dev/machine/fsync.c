// SPDX-License-Identifier: Apache-2.0
//
// Delays fsync and fdatasync. dev/machine.sh preloads this into all programs of a machine.
// dev/bench.sh preloads it into servers without machines. FSYNC_DIR then names the folder with the
// delay, and with the file fsync-count, whose 8 bytes count the calls of all processes.

#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static char delay_file[PATH_MAX] = "/run/faults/fsync-millis";
static uint64_t *count = MAP_FAILED;

// The counter is mapped, because a write for each call would give the disk more to sync.
__attribute__((constructor)) static void start(void) {
  const char *dir = getenv("FSYNC_DIR");
  if (!dir) return;
  char count_file[PATH_MAX];
  snprintf(delay_file, sizeof delay_file, "%s/fsync-millis", dir);
  snprintf(count_file, sizeof count_file, "%s/fsync-count", dir);
  int fd = open(count_file, O_RDWR | O_CLOEXEC);
  if (fd < 0) return;
  count = mmap(NULL, sizeof *count, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  close(fd);
}

static long delay_millis(void) {
  long millis = 0;
  FILE *file = fopen(delay_file, "re");
  if (file) {
    if (fscanf(file, "%ld", &millis) != 1) millis = 0;
    fclose(file);
  }
  return millis;
}

// Reads the delay again at each step, so that a change also releases the calls that wait.
static int delayed(long call, int fd) {
  if (count != MAP_FAILED) __atomic_fetch_add(count, 1, __ATOMIC_RELAXED);
  for (long waited = 0, left; (left = delay_millis() - waited) > 0; waited += 20) {
    usleep(1000 * (left < 20 ? left : 20));
  }
  return syscall(call, fd);
}

int fsync(int fd) { return delayed(SYS_fsync, fd); }

int fdatasync(int fd) { return delayed(SYS_fdatasync, fd); }
