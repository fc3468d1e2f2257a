// SPDX-License-Identifier: Apache-2.0
//
// usage: relay MILLIS CABLE1 CABLE2...
//
// Passes frames between the cables of machines, each after MILLIS, until its standard input ends.
// The bridge must not pass them, too: isolate its ports. The last byte of a machine's MAC address
// is its number. Prints a line when it is ready.

#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/virtio_net.h>
#include <net/if.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { SECOND = 1000000000, RECEIVER = sizeof(struct virtio_net_hdr) + ETH_ALEN - 1 };

struct frame {
  struct frame *next;
  int64_t due;
  size_t length;
  unsigned char bytes[];
};

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * SECOND + time.tv_nsec;
}

// Frames on a veth have no checksum yet, and can exceed the MTU. The virtio header records both.
static int open_cable(const char *name) {
  int fd = socket(AF_PACKET, SOCK_RAW, 0), on = 1, buffer = 8 << 20;
  struct sockaddr_ll cable = {
      .sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_ALL), .sll_ifindex = if_nametoindex(name)};
  if (fd < 0 || !cable.sll_ifindex || setsockopt(fd, SOL_PACKET, PACKET_VNET_HDR, &on, sizeof on) ||
      setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &buffer, sizeof buffer) ||
      bind(fd, (struct sockaddr *)&cable, sizeof cable))
    err(1, "cannot open the cable %s", name);
  return fd;
}

int main(int argc, char **argv) {
  if (argc < 4) errx(2, "usage: relay MILLIS CABLE1 CABLE2...");
  int machines = argc - 2;
  int64_t delay = atoll(argv[1]) * (SECOND / 1000);
  struct pollfd inputs[machines + 1];
  for (int n = 0; n <= machines; n++)
    inputs[n] = (struct pollfd){.fd = n ? open_cable(argv[n + 1]) : 0, .events = POLLIN};
  puts("ready");
  fflush(stdout);

  static unsigned char bytes[1 << 17];
  struct frame *first = NULL, *last = NULL;
  while (!inputs[0].revents) {
    int64_t left = first ? first->due - now() : SECOND;
    if (left <= 0) {
      struct frame *frame = first;
      if (send(inputs[frame->bytes[RECEIVER]].fd, frame->bytes, frame->length, 0) < 0) warn("send");
      first = frame->next;
      free(frame);
      continue;
    }
    struct timespec timeout = {left / SECOND, left % SECOND};
    if (ppoll(inputs, machines + 1, &timeout, NULL) < 0) err(1, "poll");
    for (int n = 1; n <= machines; n++) {
      ssize_t length = inputs[n].revents ? recv(inputs[n].fd, bytes, sizeof bytes, 0) : 0;
      int to = length > RECEIVER ? bytes[RECEIVER] : 0;
      if (to < 1 || to > machines || to == n) continue;
      struct frame *frame = malloc(sizeof *frame + length);
      if (!frame) err(1, "malloc");
      *frame = (struct frame){.due = now() + delay, .length = length};
      memcpy(frame->bytes, bytes, length);
      *(first ? &last->next : &first) = frame;
      last = frame;
    }
  }
}
