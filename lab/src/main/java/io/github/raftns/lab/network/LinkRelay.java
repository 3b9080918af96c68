package io.github.raftns.lab.network;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.github.raftns.lab.process.DueTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Runs as a child process that forwards Ethernet frames between two tap devices with a fixed delay. Few kernels have
 * the module that delays by itself (netem); taps are in most. Arguments: the two devices, milliseconds for each way.
 * Says {@code READY} once it carries, and goes on until it is killed.
 *
 * <p>Two threads for each way: one reads, the other waits and writes.
 */
final class DelayedLink {
    private static final int READ_WRITE = 2;
    /** {@code TUNSETIFF} of {@code linux/if_tun.h}. */
    private static final NativeLong ATTACH = new NativeLong(0x400454ca);
    /** {@code IFF_TAP | IFF_NO_PI}: whole frames and nothing else. */
    private static final short WHOLE_FRAMES = 0x1002;

    private static final int NAME_BYTES = 16;
    private static final int REQUEST_BYTES = 40;
    private static final int FRAME_BYTES_MAX = 1 << 16;
    /** What is above it is lost, as on any wire. */
    private static final int FRAMES_MAX = 20_000;

    static {
        Native.register("c");
    }

    @SuppressWarnings("ArrayRecordComponent") // frames are never compared
    private record Frame(byte[] bytes, long dueNanos) {}

    private DelayedLink() {}

    private static native int open(String path, int flags) throws LastErrorException;

    private static native int ioctl(int device, NativeLong request, byte[] argument) throws LastErrorException;

    private static native NativeLong read(int device, byte[] bytes, NativeLong length) throws LastErrorException;

    private static native NativeLong write(int device, byte[] bytes, NativeLong length) throws LastErrorException;

    public static void main(String[] args) {
        int near = attach(args[0]);
        int far = attach(args[1]);
        Duration delay = Duration.ofMillis(Long.parseLong(args[2]));
        carry(near, far, delay);
        carry(far, near, delay);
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

    private static void carry(int from, int to, Duration delay) {
        BlockingQueue<Frame> inFlight = new ArrayBlockingQueue<>(FRAMES_MAX);
        new Thread(() -> take(from, delay, inFlight), "take-" + from).start();
        new Thread(() -> give(to, inFlight), "give-" + to).start();
    }

    private static void take(int from, Duration delay, BlockingQueue<Frame> inFlight) {
        byte[] buffer = new byte[FRAME_BYTES_MAX];
        while (true) {
            int length = read(from, buffer, new NativeLong(buffer.length)).intValue();
            boolean queued =
                    inFlight.offer(new Frame(Arrays.copyOf(buffer, length), System.nanoTime() + delay.toNanos()));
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
                write(to, frame.bytes(), new NativeLong(frame.bytes().length));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
