package io.github.raftns.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Ports that belong to one owner alone, also while nobody listens on them. A port that the kernel gave and got back may be
 * the near end of somebody's connection a moment later; these lie below that range. Owners in other JVMs on this machine
 * are kept away by a file lock, which ends with its process; foreign listeners by trying to bind.
 *
 * <p>Ports come round again after a hundred; an owner has fewer in use. Used by one thread at a time.
 */
public final class PortBlock implements AutoCloseable {
    private static final int BLOCKS = 80;
    private static final int FIRST = 20_000;
    private static final int SIZE = 100;

    /** The blocks of {@code bin/cluster}'s base ports, whose other ports lie around those above. */
    private static final int FIRST_BASE = 8_000;

    private static final int BASES = 20;
    private static final int RAFT_OFFSET = 10_000;
    private static final int HTTP_OFFSET = 20_000;

    /**
     * Numbers of the blocks that this JVM has. Their files must not be opened again: to close any channel to a file gives up
     * all locks that the process has on it ({@link java.nio.channels.FileLock}, "Platform dependencies").
     */
    private static final Set<Integer> OURS = ConcurrentHashMap.newKeySet();

    private final FileChannel lock; // held until it is closed
    private final int number;
    private final Ring ports;
    private final Ring bases;

    private PortBlock(FileChannel lock, int number) {
        this.lock = lock;
        this.number = number;
        this.ports = new Ring(FIRST + number * SIZE, SIZE);
        this.bases = new Ring(FIRST_BASE + number * BASES, BASES);
    }

    /** @throws IllegalStateException when so many owners live that none is left */
    public static PortBlock claim() {
        try {
            Path directory =
                    Files.createDirectories(Path.of(System.getProperty("java.io.tmpdir"), "raftns-test-ports"));
            for (int number = 0; number < BLOCKS; number++) {
                if (OURS.add(number)) {
                    FileChannel lock = FileChannel.open(
                            directory.resolve(number + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    if (lock.tryLock() != null) {
                        return new PortBlock(lock, number);
                    }
                    lock.close();
                    OURS.remove(number);
                }
            }
            throw new IllegalStateException("all " + BLOCKS + " blocks of ports are taken; see " + directory);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Below 80, and no other owner on this machine has the same now. */
    public int number() {
        return number;
    }

    /** A port nobody listens on. */
    public int one() {
        return run(1);
    }

    /** The first of so many neighbouring ports nobody listens on. */
    public int run(int length) {
        return ports.next(length, PortBlock::isFree);
    }

    /** A base port for {@code bin/cluster} with so many nodes; all their ports are free. */
    public int clusterBase(int nodes) {
        return bases.next(nodes, port -> isFree(port) && isFree(port + RAFT_OFFSET) && isFree(port + HTTP_OFFSET));
    }

    /** Both as a program on loopback and as one on all addresses would see it. */
    private static boolean isFree(int port) {
        return canBind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                && canBind(new InetSocketAddress(port));
    }

    private static boolean canBind(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
        OURS.remove(number);
    }

    /** Neighbouring ports that are given out in turn. */
    private static final class Ring {
        private final int begin;
        private final int size;
        private int next;

        Ring(int begin, int size) {
            this.begin = begin;
            this.size = size;
        }

        int next(int length, IntPredicate isFree) {
            for (int tried = 0; tried < size; tried++) {
                int first = next + length <= size ? next : 0;
                if (IntStream.range(begin + first, begin + first + length).allMatch(isFree)) {
                    next = first + length;
                    return begin + first;
                }
                next = first + 1;
            }
            throw new IllegalStateException(
                    "no " + length + " neighbouring ports are free from " + begin + " to " + (begin + size - 1));
        }
    }
}
