// SPDX-License-Identifier: Apache-2.0
//
// Delays fsync and fdatasync. dev/machine.sh preloads this into all programs of a machine.

#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

static long delay_millis(void) {
  long millis = 0;
  FILE *file = fopen("/run/faults/fsync-millis", "re");
  if (file) {
    if (fscanf(file, "%ld", &millis) != 1) millis = 0;
    fclose(file);
  }
  return millis;
}

// Reads the delay again at each step, so that a change also releases the calls that wait.
static int delayed(long call, int fd) {
  for (long waited = 0, left; (left = delay_millis() - waited) > 0; waited += 20) {
    usleep(1000 * (left < 20 ? left : 20));
  }
  return syscall(call, fd);
}

int fsync(int fd) { return delayed(SYS_fsync, fd); }

int fdatasync(int fd) { return delayed(SYS_fdatasync, fd); }
