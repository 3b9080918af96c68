package io.github.raftns.rpc.transport;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.Native;
import io.netty.channel.unix.FileDescriptor;
import io.netty.util.concurrent.FastThreadLocal;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Throws away bytes that wait in a socket without copying them: their pages go through a pipe to {@code /dev/null} (<a
 * href="https://man7.org/linux/man-pages/man2/splice.2.html">splice(2)</a>). Each event loop has a pipe of its own, from its
 * first need of one to its end.
 */
final class SocketDrain {

    private static final Logger LOG = LoggerFactory.getLogger(SocketDrain.class);

    private static final long NO_OFFSET = -1;

    private static final FastThreadLocal<SocketDrain> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected SocketDrain initialValue() {
            return new SocketDrain();
        }

        @Override
        protected void onRemoval(SocketDrain drain) throws IOException {
            drain.close();
        }
    };

    private FileDescriptor nowhere; // null until opened
    private FileDescriptor[] pipe; // likewise; the end to read, then that to write

    private SocketDrain() {}

    /**
     * On the channel's event loop; never waits.
     *
     * @return how many bytes are gone; none where the platform cannot do it, and they must be read
     * @throws IOException what a read would have thrown, and now will not
     */
    static int discard(Channel channel, int bytesMax) throws IOException {
        if (!WakeMark.isOpenOnRecentLinux(channel)) {
            return 0;
        }
        SocketDrain drain = OF_LOOP.get();
        return drain.open() ? drain.take(((EpollSocketChannel) channel).fd(), bytesMax) : 0;
    }

    private boolean open() {
        try {
            if (nowhere == null) {
                nowhere = FileDescriptor.from("/dev/null");
            }
            if (pipe == null) {
                pipe = FileDescriptor.pipe();
            }
            return true;
        } catch (IOException noDescriptor) {
            LOG.debug("bytes that nobody needs are read for now", noDescriptor);
            return false;
        }
    }

    private int take(FileDescriptor socket, int bytesMax) throws IOException {
        int gone = 0;
        while (gone < bytesMax) {
            int moved = splice(socket, pipe[1], bytesMax - gone);
            if (moved == 0) {
                break;
            }
            splice(pipe[0], nowhere, moved);
            gone += moved;
        }
        return gone;
    }

    private static int splice(FileDescriptor from, FileDescriptor to, int bytesMax) throws IOException {
        return Native.splice(from.intValue(), NO_OFFSET, to.intValue(), NO_OFFSET, bytesMax);
    }

    private void close() throws IOException {
        if (nowhere != null) {
            nowhere.close();
        }
        if (pipe != null) {
            pipe[0].close();
            pipe[1].close();
        }
    }
}
