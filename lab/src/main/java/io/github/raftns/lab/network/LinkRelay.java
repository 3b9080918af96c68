package io.github.raftns.lab.network;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.github.raftns.lab.process.DueTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs as a child process that forwards Ethernet frames between two tap devices with a {@link LinkQuality}. Few kernels
 * have the module that does this by itself (netem); taps are in most. Arguments: the two devices, then the quality.
 * Says {@code READY} once it carries, and goes on until it is killed.
 *
 * <p>Two threads for each way: one reads, the other waits and writes.
 */
final class LinkRelay {
    private static final int READ_WRITE = 2;
    /** {@code TUNSETIFF} of {@code linux/if_tun.h}. */
    private static final NativeLong ATTACH = new NativeLong(0x400454ca);
    /** {@code IFF_TAP | IFF_NO_PI}: whole frames and nothing else. */
    private static final short WHOLE_FRAMES = 0x1002;

    /** {@code EIO}. One end of a link comes up before the other. */
    private static final int DEVICE_IS_DOWN = 5;

    private static final int NAME_BYTES = 16;
    private static final int REQUEST_BYTES = 40;
    private static final int FRAME_BYTES_MAX = 1 << 16;
    /** What is above it is lost, as on any wire. */
    private static final int FRAMES_MAX = 20_000;

    private static final long BUFFER_NANOS = Duration.ofMillis(100).toNanos();

    static {
        Native.register("c");
    }

    @SuppressWarnings("ArrayRecordComponent") // frames are never compared
    private record Frame(byte[] bytes, long dueNanos) {}

    private LinkRelay() {}

    private static native int open(String path, int flags) throws LastErrorException;

    private static native int ioctl(int device, NativeLong request, byte[] argument) throws LastErrorException;

    private static native NativeLong read(int device, byte[] bytes, NativeLong length) throws LastErrorException;

    private static native NativeLong write(int device, byte[] bytes, NativeLong length) throws LastErrorException;

    public static void main(String[] args) {
        int near = attach(args[0]);
        int far = attach(args[1]);
        LinkQuality quality = LinkQuality.fromArguments(List.of(args).subList(2, args.length));
        carry(near, far, quality);
        carry(far, near, quality);
        System.out.println("READY");
    }

    private static int attach(String name) {
        int device = open("/dev/net/tun", READ_WRITE);
        byte[] request = Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), REQUEST_BYTES);
        request[NAME_BYTES] = (byte) WHOLE_FRAMES; // all machines we know of are little-endian
        request[NAME_BYTES + 1] = (byte) (WHOLE_FRAMES >> 8);
        ioctl(device, ATTACH, request);
        return device;
    }

    private static void carry(int from, int to, LinkQuality quality) {
        BlockingQueue<Frame> inFlight = new ArrayBlockingQueue<>(FRAMES_MAX);
        new Thread(() -> take(from, quality, inFlight), "take-" + from).start();
        new Thread(() -> give(to, inFlight), "give-" + to).start();
    }

    private static void take(int from, LinkQuality quality, BlockingQueue<Frame> inFlight) {
        byte[] buffer = new byte[FRAME_BYTES_MAX];
        Random losses = new Random(from);
        long delayNanos = quality.roundTrip().dividedBy(2).toNanos();
        long freeNanos = System.nanoTime(); // when the link will have sent all frames so far
        while (true) {
            int length = read(from, buffer, new NativeLong(buffer.length)).intValue();
            long now = System.nanoTime();
            long waitNanos = Math.max(0, freeNanos - now);
            if (waitNanos > BUFFER_NANOS || losses.nextDouble() < quality.loss()) {
                continue;
            }
            freeNanos = now + waitNanos + TimeUnit.SECONDS.toNanos(length) * Byte.SIZE / quality.bitsPerSecond();
            boolean queued = inFlight.offer(new Frame(Arrays.copyOf(buffer, length), freeNanos + delayNanos));
            if (!queued) {
                System.out.println("LOST a frame of " + length + " bytes");
            }
        }
    }

    private static void give(int to, BlockingQueue<Frame> inFlight) {
        try {
            while (true) {
                Frame frame = inFlight.take();
                DueTime.await(frame.dueNanos());
                writeUnlessDown(to, frame.bytes());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void writeUnlessDown(int device, byte[] frame) {
        try {
            write(device, frame, new NativeLong(frame.length));
        } catch (LastErrorException failure) {
            if (failure.getErrorCode() != DEVICE_IS_DOWN) {
                throw failure;
            }
        }
    }
}
