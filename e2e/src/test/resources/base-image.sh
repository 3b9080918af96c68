#!/usr/bin/env bash
# Usage: base-image.sh DIRECTORY JAVA_HOME
# Writes the build context of a small base image from this machine's files, so that no registry is needed.
set -euo pipefail

root=$1/root
mkdir -p "$root"/{bin,usr/bin,etc,opt,var/lib}
mkdir -m 1777 "$root/tmp"
"$2/bin/jlink" --add-modules java.se,jdk.unsupported,jdk.management,jdk.crypto.ec --output "$root/opt/java"

programs=()
for name in sh bash env cat cksum dirname flock install ln mkdir mktemp mv readlink rm sort stat tail timeout; do
  programs+=("$(type -P "$name")")
done
cp -L "${programs[@]}" "$root/bin"
ln -s /bin/env "$root/usr/bin/env"

# RocksDB's native library needs the libraries in the second list.
{
  ldd "${programs[@]}" "$2/bin/java" "$2/lib/server/libjvm.so"
  /sbin/ldconfig -p | grep -E 'lib(stdc\+\+|gcc_s|pthread|rt|dl|m|z)\.so\.'
} | grep -oP '\s\K/(usr/)?lib(?!/jvm)\S+' | sort -u | xargs cp -L --parents -t "$root"

printf '%s\n' 'FROM scratch' 'COPY root /' 'ENV JAVA_HOME=/opt/java PATH=/bin' > "$1/Dockerfile"
