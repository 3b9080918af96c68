package io.github.raftns.rpc.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.Native;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sets how many bytes must have arrived before an event loop is woken for a channel: {@code SO_RCVLOWAT} of Linux. A
 * large frame comes in dozens of pieces, and to be woken for each costs as much as to read them. Whoever ends in the
 * middle is noticed all the same (<a href="https://man7.org/linux/man-pages/man7/socket.7.html">socket(7)</a>). One
 * channel's event loop.
 *
 * <p>A kernel that has no buffer space for so many bytes must wake earlier. Linux does since 4.18, and without a known
 * case of waiting for ever since 5.12 (<a
 * href="https://github.com/torvalds/linux/commit/24adbc1676af">24adbc1676af</a>, <a
 * href="https://github.com/torvalds/linux/commit/f969dc5a8857">f969dc5a8857</a>); before that this does nothing.
 */
final class WakeMark {
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVLOWAT = 18;
    private static final ChannelOption<Integer> RECEIVE_LOW_WATER =
            new IntegerUnixChannelOption("SO_RCVLOWAT", SOL_SOCKET, SO_RCVLOWAT);
    /** So that the sender goes on while this side reads. */
    private static final int BYTES_MAX = 1 << 20;

    private static final Pattern RELEASE = Pattern.compile("(\\d+)\\.(\\d+)");

    private int mark = 1;

    /** Loaded with the first epoll channel: elsewhere Netty cannot tell. */
    private static final class Kernel {
        private static final boolean RELIABLE = isReliable(Native.KERNEL_VERSION);
    }

    /** @param expectedBytes that are sure to come; 1 when none are */
    void set(Channel channel, int expectedBytes) {
        int wanted = Math.min(expectedBytes, BYTES_MAX);
        if (wanted != mark && isOpenOnRecentLinux(channel)) {
            channel.config().setOption(RECEIVE_LOW_WATER, wanted);
            mark = wanted;
        }
    }

    /** Whether it has a socket of which more than reads and writes may be asked. */
    static boolean isOpenOnRecentLinux(Channel channel) {
        return channel instanceof EpollSocketChannel && Kernel.RELIABLE && channel.isOpen();
    }

    /** @param kernel its release, as {@code uname -r} has it */
    static boolean isReliable(String kernel) {
        Matcher release = RELEASE.matcher(kernel);
        if (!release.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(release.group(1));
        return major > 5 || (major == 5 && Integer.parseInt(release.group(2)) >= 12);
    }
}
