/* Preloaded into a server, this delays each sync by one millisecond for each byte of the file that SLOW_SYNC names. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>

#define STEP_MILLIS 500

static void *after_delay(const char *name) {
  const char *path = getenv("SLOW_SYNC");
  struct stat file;
  /* It looks at the file again while it waits, so that a test can end a long delay. */
  for (off_t waited = 0; path != NULL && stat(path, &file) == 0 && waited < file.st_size; waited += STEP_MILLIS) {
    poll(NULL, 0, (int)(file.st_size - waited < STEP_MILLIS ? file.st_size - waited : STEP_MILLIS));
  }
  return dlsym(RTLD_NEXT, name);
}

int fsync(int descriptor) { return ((int (*)(int))after_delay("fsync"))(descriptor); }

int fdatasync(int descriptor) { return ((int (*)(int))after_delay("fdatasync"))(descriptor); }

int msync(void *address, size_t length, int flags) {
  return ((int (*)(void *, size_t, int))after_delay("msync"))(address, length, flags);
}
