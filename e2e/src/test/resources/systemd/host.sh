#!/usr/bin/env bash
# Usage: host.sh CGROUP JAVA_HOME
#
# Imitates a host with systemd, until its standard input ends. Run it as the first process of new mount, PID, network and
# cgroup namespaces. What is written to /etc, /opt and /var stays in memory. The service manager is a user instance of
# root, which has the directories of the system instance, but starts nothing and changes no setting of the kernel.
set -euo pipefail
(($$ == 1))

ip link set lo up
mount -t tmpfs tmpfs /run
for directory in etc opt var; do
  mkdir -p /run/overlay/$directory/{upper,work}
  mount -t overlay overlay /$directory \
    -o "lowerdir=/$directory,upperdir=/run/overlay/$directory/upper,workdir=/run/overlay/$directory/work"
done
mount -t tmpfs -o mode=755 tmpfs /etc/systemd/system
mount -t tmpfs -o mode=755 tmpfs /usr/local/bin
ln -s "$2/bin/java" /usr/local/bin/java
mkdir -p /run/systemd/system /var/lib/systemd
ln -s /etc/systemd/system /var/lib/systemd/user
printf '[Unit]\nDefaultDependencies=no\n' | tee /etc/systemd/system/{default,basic}.target > /dev/null

# systemd rearranges all processes of the cgroup that it starts in, so it gets an empty one.
umount --recursive /sys/fs/cgroup
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mkdir "/sys/fs/cgroup/$1"
(
  echo 0 > "/sys/fs/cgroup/$1/cgroup.procs"
  umask 0 # The unit's user must be able to write to the socket for notifications.
  exec unshare --cgroup --mount bash -ec 'umount /sys/fs/cgroup; mount -t cgroup2 cgroup2 /sys/fs/cgroup; exec "$@"' bash \
    env -i HOME=/root XDG_RUNTIME_DIR=/run XDG_CONFIG_HOME=/var/lib XDG_STATE_HOME=/var/lib XDG_CACHE_HOME=/var/cache \
    /lib/systemd/systemd --user --log-target=console --log-level=info
) &
echo 'the host is set up'
cat
