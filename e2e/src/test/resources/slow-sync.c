/* Preloaded into a node, this delays each sync by one millisecond for each byte of the file that SLOW_SYNC names. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>

static int call_late(const char *name, int descriptor) {
  const char *path = getenv("SLOW_SYNC");
  struct stat file;
  if (path != NULL && stat(path, &file) == 0) {
    poll(NULL, 0, (int)file.st_size);
  }
  int (*original)(int) = (int (*)(int))dlsym(RTLD_NEXT, name);
  return original(descriptor);
}

int fsync(int descriptor) { return call_late("fsync", descriptor); }

int fdatasync(int descriptor) { return call_late("fdatasync", descriptor); }
